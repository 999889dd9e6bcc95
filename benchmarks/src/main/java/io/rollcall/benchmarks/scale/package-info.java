/** Measures how cost grows with instances, watchers and nodes. benchmarks/README.md explains the results. */
@NullMarked
package io.rollcall.benchmarks.scale;

import org.jspecify.annotations.NullMarked;
