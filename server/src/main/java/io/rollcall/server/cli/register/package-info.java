/** The command {@code register}, which also runs beside a program and renews for it. */
@NullMarked
package io.rollcall.server.cli.register;

import org.jspecify.annotations.NullMarked;
