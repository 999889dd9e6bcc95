/** Demo with fifty sample services, which use a node's registry in the same way as real clients. */
@NullMarked
package io.rollcall.server.cli.demo;

import org.jspecify.annotations.NullMarked;
