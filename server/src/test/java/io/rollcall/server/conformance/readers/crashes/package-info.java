/** The ways in which clients fail, and what their homes must find out. */
@NullMarked
package io.rollcall.server.conformance.readers.crashes;

import org.jspecify.annotations.NullMarked;
