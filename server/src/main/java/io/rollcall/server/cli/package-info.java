/**
 * The commands. Each is one class; {@link io.rollcall.server.cli.Commands} lists them and runs the one that the
 * user names.
 */
@NullMarked
package io.rollcall.server.cli;

import org.jspecify.annotations.NullMarked;
