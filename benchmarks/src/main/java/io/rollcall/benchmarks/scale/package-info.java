/** Measures how cost grows with the number of instances. benchmarks/README.md explains the results. */
@NullMarked
package io.rollcall.benchmarks.scale;

import org.jspecify.annotations.NullMarked;
