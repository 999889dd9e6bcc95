/** Finds the clients that depend on an application. */
@NullMarked
package io.rollcall.server.diagnosis.callers;

import org.jspecify.annotations.NullMarked;
