package io.rollcall.server.protocol.remotes;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceUpdate;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.Feature;
import io.rollcall.server.protocol.NodeContext;
import io.rollcall.server.protocol.RemoteReport;
import io.rollcall.server.protocol.ServerReader;
import io.rollcall.server.registry.compose.RemoteNamespace;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The remotes of one node. Each has an equal part of the heap for copies, so that a huge one displaces no other. */
record Remotes(List<RemoteLink> links) implements Feature.Part {
    private static final Logger log = LoggerFactory.getLogger(Remotes.class);

    static Remotes of(NodeContext node, ServerReader.Factory nacos) {
        List<Remote> remotes = node.config().get(RemotesFeature.REMOTES);
        var limits = new RemoteLink.Limits(
                node.config().get(RemotesFeature.POLL),
                node.config().get(RemotesFeature.KEEP),
                () -> node.budget().capacity(Share.COPIES) / remotes.size());
        List<RemoteLink> links = new ArrayList<>();
        for (Remote remote : remotes) {
            RemoteAccess access = RemoteAccess.open(remote, nacos)
                    .relaying(() ->
                            node.core().watches().pollers().answerLifetime().plus(limits.poll()));
            RemoteNamespace namespace = node.core().views().remote(remote.name());
            Loop loop = node.environment().loop("remote-" + remote.name());
            Copy copy = new Copy(loop, updates -> updates.forEach(each -> show(namespace, each)));
            node.budget().report(Share.COPIES, copy::bytes);
            links.add(new RemoteLink(access, limits, node.environment(), loop, copy, namespace));
        }
        return new Remotes(List.copyOf(links));
    }

    private static void show(RemoteNamespace namespace, InstanceUpdate update) {
        try {
            if (update instanceof InstanceUpdate.Shown shown) {
                namespace.put(shown.instance());
            } else {
                namespace.remove(update.key());
            }
        } catch (InvalidInstanceException unusable) {
            log.warn("instance {} of a remote is left out: {}", update.key(), unusable.getMessage());
        }
    }

    @Override
    public void start() {
        links.forEach(RemoteLink::start);
    }

    private List<RemoteReport> reports() {
        return links.stream().map(RemoteLink::report).toList();
    }

    @Override
    public ClusterReport addTo(ClusterReport report) {
        return report.withRemotes(reports());
    }

    @Override
    public void metrics(MetricPage page) {
        Metric up = page.gauge("registry_remote_up", "1 if the copy of a remote is current", "remote");
        Metric age = page.gauge("registry_remote_age_seconds", "Time since a remote was last read", "remote");
        Metric instances = page.gauge("registry_remote_instances", "Instances in the copy of a remote", "remote");
        Metric used = page.gauge("registry_remote_heap_used_bytes", "Heap that the copy of a remote takes", "remote");
        Metric capacity = page.gauge(
                "registry_remote_heap_capacity_bytes", "Heap that the copy of a remote may take now", "remote");
        for (RemoteReport remote : reports()) {
            Long read = remote.readMillisAgo();
            up.add(remote.failure() == null && read != null ? 1 : 0, remote.name());
            instances.add(remote.instances(), remote.name());
            used.add(remote.usedBytes(), remote.name());
            capacity.add(remote.capacityBytes(), remote.name());
            if (read != null) {
                age.add(read / 1_000.0, remote.name());
            }
        }
    }

    @Override
    public void close() {
        links.forEach(RemoteLink::close);
    }
}
