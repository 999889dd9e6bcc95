/** Compares all readers with a model of docs/internals/status.md, after each step of a sequence. */
@NullMarked
package io.rollcall.server.conformance.readers.sequences;

import org.jspecify.annotations.NullMarked;
