/** Explains the state of an instance from the documents of several nodes, for {@code rollcall why} and the page. */
@NullMarked
package io.rollcall.server.diagnosis.why;

import org.jspecify.annotations.NullMarked;
