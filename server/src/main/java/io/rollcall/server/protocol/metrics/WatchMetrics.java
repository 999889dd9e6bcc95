package io.rollcall.server.protocol.metrics;

import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.watch.WatchHub;

/** The clients that watch the registry. */
record WatchMetrics(WatchHub watches) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        int polls = watches.polls();
        page.gauge("registry_watchers", "Clients that watch, by stream (sse) or long poll (poll)", "kind")
                .add(Math.max(0, watches.watchers() - polls), "sse")
                .add(polls, "poll");
        page.gauge("registry_watchers_lagging", "Watchers that do not read what was sent to them", "kind")
                .add(watches.lagging(false), "sse")
                .add(watches.lagging(true), "poll");
        page.histogram("registry_watch_delivery_seconds", "Time from a change until it was written to a watcher")
                .add(watches.deliveries());
        page.histogram(
                        "registry_propagation_seconds",
                        "Time from a change here until a peer acknowledged it (peer_acked) or a watcher of this node was sent it"
                                + " (watcher_sent)",
                        "stage")
                .add(watches.deliveries(), "watcher_sent");
    }
}
