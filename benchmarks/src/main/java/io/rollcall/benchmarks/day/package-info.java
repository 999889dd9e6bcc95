/** The ordinary day of a fleet: a slow mix of requests over thousands of TLS connections. */
@NullMarked
package io.rollcall.benchmarks.day;

import org.jspecify.annotations.NullMarked;
