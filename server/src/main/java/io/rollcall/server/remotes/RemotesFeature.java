package io.rollcall.server.remotes;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Other registries as read-only namespaces. Each node reads them by itself, and asks its peers only while it cannot.
 *
 * @param nacos creates the readers of Nacos servers
 */
public record RemotesFeature(ServerReader.Factory nacos) implements Feature {
    static final Key<List<Remote>> REMOTES = Key.parts(
                    "remotes",
                    "",
                    RemoteSyntax.FORM,
                    "Other registries that the node shows as read-only namespaces. See docs/regions.md and docs/kubernetes-services.md.",
                    Key.Kind.ENTRIES,
                    RemoteSyntax::parse)
            .shared(Key.eachOf(Remote::sharedForm));

    private static final Key<Optional<Duration>> KEEP = Key.duration(
                    "remotes-keep",
                    "15m",
                    "30s",
                    "168h",
                    "How long the node keeps its cache of a remote that it cannot read. `auto` means 24h for Kubernetes, and 15m for others.")
            .orAuto()
            .shared(keep -> keep.map(Duration::toString).orElse("auto"));
    static final Key<Duration> POLL = Key.duration(
            "remotes-poll", "5s", "100ms", "1m", "Time between two polls of a remote that the node cannot watch.");

    @Override
    public List<Key<?>> keys() {
        return List.of(REMOTES, KEEP, POLL);
    }

    @Override
    public boolean isOn(Config config) {
        return hasRemotes(config);
    }

    /** Pods keep running while their API server fails, and a repair of that server can take hours. */
    static Duration keep(Config config, Remote remote) {
        return config.get(KEEP)
                .orElse(remote.kind() == Remote.Kind.KUBERNETES ? Duration.ofHours(24) : Duration.ofMinutes(15));
    }

    public static boolean hasRemotes(Config config) {
        return !config.get(REMOTES).isEmpty();
    }

    @Override
    public List<Finding> examine(Config config) {
        RemoteCheck check = new RemoteCheck(config.get(REMOTES), nacos);
        return Stream.concat(check.run().stream(), check.otherFallbacks(config.fallbacks()).stream())
                .toList();
    }

    @Override
    public Part open(NodeContext node) {
        return Remotes.of(node, nacos);
    }
}
