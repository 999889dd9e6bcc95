package io.rollcall.server.protocol.eureka.servers;

import io.rollcall.replication.eureka.EurekaPeerView;
import io.rollcall.server.cluster.EurekaReport;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricGroup;
import io.rollcall.server.platform.measurement.MetricPage;

/** The replication with Eureka servers. */
public record EurekaMetrics(EurekaReport report) implements MetricGroup {
    @Override
    public void read(MetricPage page) {
        Metric up = page.gauge("registry_eureka_link_up", "1 if a Eureka server accepts batches", "peer");
        Metric queue = page.gauge("registry_eureka_queue", "Changes that wait to be sent to a Eureka server", "peer");
        Metric batches = page.counter("registry_eureka_batches_total", "Batches sent to a Eureka server", "peer");
        Metric refused = page.counter(
                "registry_eureka_items_refused_total",
                "Batch items that a Eureka server rejected; 404 and 409 for a heartbeat are fixed automatically",
                "peer",
                "action",
                "status");
        for (EurekaPeerView peer : report.peers()) {
            if (peer.link() != EurekaPeerView.Link.SELF) {
                String address = peer.address().address();
                up.add(peer.link() == EurekaPeerView.Link.UP ? 1 : 0, address);
                queue.add(peer.queued(), address);
                batches.add(peer.batches(), address);
                peer.itemFailures().forEach((failure, count) -> {
                    String[] actionAndStatus = failure.split(" ", 2);
                    refused.add(count, address, actionAndStatus[0], actionAndStatus[1]);
                });
            }
        }
        page.counter("registry_eureka_items_received_total", "Items in the batches of Eureka servers")
                .add(report.received().items());
    }
}
