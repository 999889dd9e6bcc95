/** Runs the commands that the documentation prints. */
@NullMarked
package io.rollcall.server.conformance.guides;

import org.jspecify.annotations.NullMarked;
