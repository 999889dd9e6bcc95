/** The command {@code maintenance}. The node makes all decisions, and the command repeats its request. */
@NullMarked
package io.rollcall.server.cli.maintenance;

import org.jspecify.annotations.NullMarked;
