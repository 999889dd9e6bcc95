package io.rollcall.server.platform.measurement;

/** The metrics of one part of the node. */
public interface MetricGroup {
    /**
     * Adds the current values. Each call must add the same metrics; one that does not apply to this node has no samples.
     * Any thread may call this, and it must not wait.
     */
    void read(MetricPage page);
}
