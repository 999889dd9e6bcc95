/** Measures a node beside a running Nacos server, with one light generator of gRPC clients. */
@NullMarked
package io.rollcall.benchmarks.nacos;

import org.jspecify.annotations.NullMarked;
