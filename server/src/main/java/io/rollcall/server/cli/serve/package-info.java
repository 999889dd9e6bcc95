/** Commands that run a node, or show its configuration. */
@NullMarked
package io.rollcall.server.cli.serve;

import org.jspecify.annotations.NullMarked;
