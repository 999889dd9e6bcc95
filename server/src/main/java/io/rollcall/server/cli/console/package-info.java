/** What commands share: their output streams and clocks, and the exception that ends a command with a message. */
@NullMarked
package io.rollcall.server.cli.console;

import org.jspecify.annotations.NullMarked;
