/** Measures what a Kubernetes remote costs a node. */
@NullMarked
package io.rollcall.benchmarks.kubernetes;

import org.jspecify.annotations.NullMarked;
