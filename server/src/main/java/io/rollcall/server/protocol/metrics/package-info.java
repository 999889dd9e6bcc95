/**
 * The metrics of a node for Prometheus, in a registry of Micrometer. Each {@link io.rollcall.server.platform.measurement.MetricGroup}
 * reads the counters of one part of the node when a request arrives.
 */
@NullMarked
package io.rollcall.server.protocol.metrics;

import org.jspecify.annotations.NullMarked;
