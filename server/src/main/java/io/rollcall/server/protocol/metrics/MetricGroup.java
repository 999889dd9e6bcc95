package io.rollcall.server.protocol.metrics;

/** The metrics of one part of the node. */
interface MetricGroup {
    /**
     * Adds the current values. Each call must add the same metrics; one that does not apply to this node has no samples.
     * Any thread may call this, and it must not wait.
     */
    void read(MetricPage page);
}
