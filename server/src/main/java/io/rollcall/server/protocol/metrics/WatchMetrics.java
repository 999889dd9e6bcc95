package io.rollcall.server.protocol.metrics;

import io.rollcall.client.model.internal.Standing;
import io.rollcall.server.cluster.OwnStanding;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.watch.WatchHub;
import java.util.Locale;

/** The clients that watch the registry. */
record WatchMetrics(WatchHub watches, OwnStanding standing) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric standings = page.gauge(
                "registry_standing", "1 for the standing of this node: current, old_entries or cut_off", "standing");
        Standing announced = standing.announced();
        for (Standing each : Standing.values()) {
            standings.add(each == announced ? 1 : 0, each.name().toLowerCase(Locale.ROOT));
        }
        int polls = watches.polls();
        page.gauge("registry_watchers", "Watchers, by stream (sse) or long poll (poll)", "kind")
                .add(Math.max(0, watches.watchers() - polls), "sse")
                .add(polls, "poll");
        page.gauge("registry_watchers_lagging", "Watchers that do not read what was sent to them", "kind")
                .add(watches.lagging(false), "sse")
                .add(watches.lagging(true), "poll");
        page.histogram("registry_watch_delivery_seconds", "Time from a change until it was written to a watcher")
                .add(watches.deliveries());
        page.histogram(
                        "registry_propagation_seconds",
                        "Time until a local change reached a peer (peer_acked) or a local watcher (watcher_sent)",
                        "stage")
                .add(watches.deliveries(), "watcher_sent");
    }
}
