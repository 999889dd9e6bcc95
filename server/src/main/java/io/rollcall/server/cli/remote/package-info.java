/** The client with which commands ask a running node. */
@NullMarked
package io.rollcall.server.cli.remote;

import org.jspecify.annotations.NullMarked;
