/** Measures crash detection, with instances that listen on their ports and keep their connections. */
@NullMarked
package io.rollcall.benchmarks.crashes;

import org.jspecify.annotations.NullMarked;
