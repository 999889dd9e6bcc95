/** The command that explains the state of an instance. */
@NullMarked
package io.rollcall.server.cli.why;

import org.jspecify.annotations.NullMarked;
