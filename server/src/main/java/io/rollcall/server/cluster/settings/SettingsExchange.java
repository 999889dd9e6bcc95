package io.rollcall.server.cluster.settings;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Knows the shared settings of this node and of the peers that it hears. The question carries the asker's settings, so
 * one working direction informs both nodes. A node asks when a peer appears, and when its access file changes. Thread-safe.
 */
public final class SettingsExchange {
    private static final PeerQuestion<NodeSettings, NodeSettings> QUESTION =
            new PeerQuestion<>("settings", NodeSettings.CODEC, NodeSettings.CODEC);

    private static final Duration RETRY = Duration.ofSeconds(10);

    /** Corrects what a delayed message has overwritten. */
    private static final Duration REFRESH = Duration.ofMinutes(5);

    private final Config config;
    private final Peers peers;
    private final Supplier<Map<String, String>> accessDigests;
    private final LongSupplier nanos;
    private final Map<String, NodeSettings> ofPeers = new ConcurrentHashMap<>();

    /** Computed at the first use, because a single node rarely needs it. */
    private volatile @Nullable Map<String, SharedValue> fromConfig;

    private volatile Set<String> heard = Set.of();
    private volatile long dueAtNanos;

    /** Only {@link #check} uses these two. */
    private Set<NodeId> asked = Set.of();

    private Map<String, String> sentDigests = Map.of();

    /** @param accessDigests the HMACs of the access file in use; empty without one */
    public SettingsExchange(
            Config config, Peers peers, Supplier<Map<String, String>> accessDigests, LongSupplier nanos) {
        this.config = config;
        this.peers = peers;
        this.accessDigests = accessDigests;
        this.nanos = nanos;
    }

    public void answerPeers() {
        peers.questions().answer(QUESTION, theirs -> {
            ofPeers.put(theirs.node(), theirs);
            return Optional.of(message());
        });
    }

    /** The values of this node, by the names of their keys. */
    public Map<String, SharedValue> own() {
        Map<String, SharedValue> fixed = fromConfig;
        if (fixed == null) {
            fixed = SharedValue.allOf(config);
            String checks = config.get(Keys.HEALTH_CHECKS).withSecrets();
            fixed.computeIfPresent(Keys.HEALTH_CHECKS.name(), (key, value) -> value.with(peers.digests(key, checks)));
            fromConfig = fixed;
        }
        Map<String, SharedValue> values = new TreeMap<>(fixed);
        values.computeIfPresent(Keys.ACCESS_FILE.name(), (key, value) -> value.with(accessDigests.get()));
        return values;
    }

    private NodeSettings message() {
        return new NodeSettings(config.get(Keys.NAME), own());
    }

    public List<IneffectiveSetting> differences() {
        Map<String, Map<String, SharedValue>> byNode = new TreeMap<>();
        ofPeers.forEach((node, settings) -> byNode.put(node, settings.values()));
        byNode.keySet().retainAll(heard);
        if (byNode.isEmpty()) {
            return List.of();
        }
        byNode.put(config.get(Keys.NAME), own());
        return SettingDifferences.of(byNode);
    }

    /** Asks the peers if that is due. One thread must call it once a second. */
    public void check(ClusterView view) {
        Set<NodeId> running = new HashSet<>();
        Set<String> answering = new HashSet<>();
        for (ClusterView.Peer peer : view.peers()) {
            boolean answers = peer.link() == ClusterView.Link.UP || peer.link() == ClusterView.Link.ONE_WAY;
            NodeId node = peer.node().orElse(null);
            if (node != null && answers) {
                answering.add(node.name());
            }
            if (node != null && (answers || peer.life() == ClusterView.Life.CALLING)) {
                running.add(node);
            }
        }
        boolean hasNewPeer = !asked.containsAll(running);
        if (!running.equals(asked)) {
            heard = running.stream().map(NodeId::name).collect(Collectors.toUnmodifiableSet());
            ofPeers.keySet()
                    .removeIf(name -> view.nodes().stream()
                            .noneMatch(known -> known.id().name().equals(name)));
            asked = running;
        }
        Map<String, String> digests = accessDigests.get();
        if (!answering.isEmpty()
                && (hasNewPeer || !digests.equals(sentDigests) || nanos.getAsLong() - dueAtNanos >= 0)) {
            sentDigests = digests;
            ask(answering);
        }
    }

    private void ask(Set<String> answering) {
        long now = nanos.getAsLong();
        dueAtNanos = now + REFRESH.toNanos();
        peers.questions().ask(QUESTION, message(), Runnable::run, answers -> {
            ofPeers.putAll(answers.byNode());
            // After a rollback, the peer's release lacks the question.
            answers.withoutAnswer().forEach(ofPeers::remove);
            if (!answering.stream()
                    .allMatch(node -> answers.byNode().containsKey(node)
                            || answers.withoutAnswer().contains(node))) {
                dueAtNanos = now + RETRY.toNanos();
            }
        });
    }
}
