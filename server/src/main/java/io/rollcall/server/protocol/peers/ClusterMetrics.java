package io.rollcall.server.protocol.peers;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.ClusterView.Link;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;
import java.time.Duration;
import java.util.List;

/** The links to the other nodes, and what is known of these nodes. */
public record ClusterMetrics(ClusterView view) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        readNodes(page);
        List<ClusterView.Peer> peers = view.peers().stream()
                .filter(peer -> peer.link() != Link.SELF && peer.link() != Link.DUPLICATE)
                .toList();
        Metric up = page.gauge(
                "registry_replication_link_up",
                "1 if messages pass in both directions between this node and a peer",
                "peer");
        Metric queue = page.gauge("registry_replication_queue", "Writes that wait to be sent to a peer", "peer");
        Metric behind = page.gauge(
                "registry_replication_behind", "Writes of this node that a peer has not acknowledged", "peer");
        Metric lag = page.gauge(
                "registry_replication_lag_seconds",
                "Age of the oldest write that a peer has not acknowledged, 0 if there is none",
                "peer");
        Metric messages = page.counter(
                "registry_replication_messages_total",
                "Requests that this node sent to a peer",
                "peer",
                "kind",
                "direction");
        Metric bytes = page.counter(
                "registry_replication_bytes_total",
                "Body bytes of requests to a peer (sent) and of their responses (received)",
                "peer",
                "kind",
                "direction");
        Metric failures = page.counter(
                "registry_replication_failures_total", "Requests to a peer without a response", "peer", "kind");
        for (ClusterView.Peer peer : peers) {
            String address = peer.address().address();
            up.add(peer.link() == Link.UP ? 1 : 0, address);
            queue.add(peer.queued(), address);
            behind.add(peer.backlog().writes(), address);
            lag.add(peer.backlog().age().toMillis() / 1e3, address);
            peer.traffic().forEach((kind, traffic) -> {
                messages.add(traffic.messages(), address, kind, "sent");
                bytes.add(traffic.bytesSent(), address, kind, "sent");
                bytes.add(traffic.bytesReceived(), address, kind, "received");
                failures.add(traffic.failures(), address, kind);
            });
        }
    }

    private void readNodes(MetricPage page) {
        Metric age = page.gauge(
                "registry_vouch_age_seconds",
                "Time since a node last renewed the leases of its instances here",
                "home");
        Metric missing = page.gauge(
                "registry_replication_missing", "Writes of a node that are known to exist and not merged here", "home");
        for (KnownNode node : view.nodes()) {
            if (!node.id().equals(view.self())) {
                node.sinceVouched()
                        .map(Duration::toMillis)
                        .ifPresent(millis -> age.add(millis / 1e3, node.id().name()));
                missing.add(node.behind(), node.id().name());
            }
        }
    }
}
