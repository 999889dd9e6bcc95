/** Measures what a client and its node save if the client follows only the applications that it calls. */
@NullMarked
package io.rollcall.benchmarks.clients;

import org.jspecify.annotations.NullMarked;
