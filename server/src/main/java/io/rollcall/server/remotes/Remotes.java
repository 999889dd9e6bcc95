package io.rollcall.server.remotes;

import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.platform.memory.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The remotes of one node. Each has an equal part of the heap for copies, so that a huge one displaces no other. */
record Remotes(NodeContext node, List<Mirror> mirrors) implements Feature.Part {

    static Remotes of(NodeContext node, ServerReader.Factory nacos) {
        List<Remote> remotes = node.config().get(RemotesFeature.REMOTES);
        List<Mirror> mirrors = new ArrayList<>();
        for (Remote remote : remotes) {
            var limits = new RemoteLink.Limits(
                    node.config().get(RemotesFeature.POLL),
                    RemotesFeature.keep(node.config(), remote),
                    () -> node.budget().capacity(Share.COPIES) / remotes.size());
            RemoteAccess access = RemoteAccess.open(remote, nacos)
                    .relaying(() ->
                            node.core().watches().pollers().answerLifetime().plus(limits.poll()));
            mirrors.add(new Mirror(node, access, limits));
        }
        return new Remotes(node, List.copyOf(mirrors));
    }

    @Override
    public void start() {
        node.peers()
                .questions()
                .answer(
                        CopyQuestion.TYPE,
                        asked -> mirrors.stream()
                                .flatMap(mirror -> mirror.answer(asked).stream())
                                .findFirst());
        mirrors.forEach(Mirror::start);
    }

    @Override
    public boolean mayBeRead() {
        for (int i = 0; i < mirrors.size(); i++) {
            if (mirrors.get(i).isAwaited()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<NotReadyReason> notReadyBecause() {
        return mirrors.stream()
                .filter(Mirror::isAwaited)
                .map(mirror -> new NotReadyReason(
                        NotReadyReason.Cause.STARTING,
                        "this node waits for its first copy of remote "
                                + mirror.report().name(),
                        "its peers, if that lasts more than " + Mirror.START_WAIT.toSeconds() + " s",
                        Map.of()))
                .toList();
    }

    private List<RemoteReport> reports() {
        return mirrors.stream().map(Mirror::report).toList();
    }

    @Override
    public ClusterReport addTo(ClusterReport report) {
        return report.withRemotes(reports());
    }

    @Override
    public List<IneffectiveSetting> notInEffect() {
        return node.config().get(RemotesFeature.REMOTES).stream()
                .map(Remote::name)
                .filter(name -> !node.reader().isRemote(name))
                .map(name -> new IneffectiveSetting(
                        IneffectiveSetting.Cause.HIDDEN_REMOTE,
                        RemotesFeature.REMOTES,
                        "Callers get no instances of remote " + name
                                + ", because a namespace with instances has its name.",
                        "Rename the remote in 'remotes' and 'fallback', or remove those instances: rollcall ls --namespace "
                                + name))
                .toList();
    }

    @Override
    public void metrics(MetricPage page) {
        Metric up = page.gauge("registry_remote_up", "1 if the cache of a remote is up to date", "remote");
        Metric age = page.gauge("registry_remote_age_seconds", "Time since a remote was last read", "remote");
        Metric instances = page.gauge("registry_remote_instances", "Cached instances of a remote", "remote");
        Metric used = page.gauge("registry_remote_heap_used_bytes", "Heap used by the cache of a remote", "remote");
        Metric capacity =
                page.gauge("registry_remote_heap_capacity_bytes", "Heap available to the cache of a remote", "remote");
        Metric keep = page.gauge(
                "registry_remote_joined_keep_seconds",
                "Age at which the cache of a joined remote is dropped",
                "remote");
        for (Remote remote : node.config().get(RemotesFeature.REMOTES)) {
            if (node.config().get(Keys.FALLBACK).isJoined(remote.name())) {
                keep.add(
                        RemotesFeature.keep(node.config(), remote).toSeconds(),
                        remote.name().name());
            }
        }
        for (RemoteReport remote : reports()) {
            Long read = remote.readMillisAgo();
            up.add(
                    remote.failure() == null && !remote.state().equals(RemoteReport.State.NEW.name()) ? 1 : 0,
                    remote.name());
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
        mirrors.forEach(Mirror::close);
    }
}
