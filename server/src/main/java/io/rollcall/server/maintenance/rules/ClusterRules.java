package io.rollcall.server.maintenance.rules;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.cluster.PeerCensus;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.registry.Registry;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Saves and replicates both tables of the {@link Rulebook}. A healthy cluster without rows sends nothing after its
 * start. Thread-safe.
 */
public final class ClusterRules {
    private static final int CHECKS_PER_COMPARISON = 5;

    private final Registry registry;
    private final Rulebook rules;
    private final Supplier<Peers> peers;
    private final InstantSource wall;
    private final Loop loop;
    private final Loop disk;
    private final RuleExchange hosts;
    private final RuleExchange others;
    private final Stalls stalls;

    private volatile BooleanSupplier hasStarted = () -> false;

    /** Confined to the thread that calls {@link #check}. */
    private long checks;

    /**
     * How far a change has come.
     *
     * @param unconfirmed the peers that may run without the change
     */
    public record Spread(boolean isUnsaved, List<String> unconfirmed) {}

    public ClusterRules(
            Registry registry,
            Rulebook rules,
            Config config,
            Environment environment,
            Supplier<Peers> peers,
            UnsavedFiles unsaved) {
        this.registry = registry;
        this.peers = peers;
        this.rules = rules;
        wall = environment.wall();
        loop = environment.loop("host-drains");
        disk = environment.loop("host-drains-file");
        stalls = new Stalls(loop::nanos);
        var shared = new RuleExchange.Shared(rules, peers, wall, loop, disk);
        hosts = new RuleExchange(RuleTable.HOSTS, "host-drains", shared, config, unsaved);
        others = new RuleExchange(RuleTable.MAINTENANCE, "maintenance", shared, config, unsaved);
    }

    /** Loads the files. Call it before the node listens, so that it can answer its peers. */
    public void load() {
        hosts.load();
        others.load();
        rules.precedeReads();
    }

    /** Without these steps, a starting node would offer the instances whose maintenance began in its absence. */
    public void addTo(StartSequence start) {
        start.beforeReads(hosts.startStep("which hosts are drained"));
        start.beforeReads(others.startStep("which instances are in maintenance"));
        hasStarted = start::hasAnswers;
    }

    /** One thread must call this once a second. */
    public void check(ClusterView view) {
        stalls.check(view);
        boolean hasRows = rules.bytes() > 0;
        if (hasRows) {
            loop.execute(() -> rules.refresh(wall.millis()));
            hosts.saveSoon();
            others.saveSoon();
        }
        // A peer that cannot call this node cannot send its first row.
        if (++checks % CHECKS_PER_COMPARISON == 0
                && (hasRows || view.peers().stream().anyMatch(peer -> peer.link() == ClusterView.Link.ONE_WAY))) {
            loop.execute(this::compare);
        }
    }

    private void compare() {
        var _ = catchUp().thenAccept(missing -> {
            if (missing.isEmpty() && hasStarted.getAsBoolean()) {
                rules.endUnused(key -> registry.own(key) != null, wall.millis());
            }
        });
    }

    /** Fetches the peers' rows, so that a write gets a later stamp. Completes with the peers that gave no answer. */
    public CompletableFuture<List<String>> catchUp() {
        return exchange(List.of());
    }

    /** Always exchanges both tables, so that of two concurrent writers at least one sees the other's rule. */
    private CompletableFuture<List<String>> exchange(List<MaintenanceRule> changed) {
        return hosts.exchange(changed).thenCombine(others.exchange(changed), (ofHosts, ofOthers) -> {
            Set<String> missing = new TreeSet<>(ofOthers.missing());
            missing.addAll(ofHosts.missing());
            return List.copyOf(missing);
        });
    }

    /** Saves the tables, and sends their changed rows once. */
    public CompletableFuture<Spread> spread(List<MaintenanceRule> changed) {
        return exchange(changed)
                .thenCombine(
                        CompletableFuture.runAsync(hosts::save, disk::execute)
                                .thenRunAsync(others::save, disk::execute),
                        (missing, saved) -> new Spread(isUnsaved(), withoutDead(missing)));
    }

    /** A dead node needs no confirmation, because it asks for the rules before its next read. */
    public List<String> withoutDead(List<String> nodes) {
        List<String> dead = PeerCensus.of(peers.get().view()).with(PeerCensus.Contact.DEAD);
        return nodes.stream().filter(node -> !dead.contains(node)).toList();
    }

    public Stalls stalls() {
        return stalls;
    }

    /** Whether the last write of a file has failed. */
    public boolean isUnsaved() {
        return hosts.isUnsaved() || others.isUnsaved();
    }
}
