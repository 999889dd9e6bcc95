package io.rollcall.server.registry.watch;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.wire.PeerAnswer.Watching;
import io.rollcall.replication.wire.PeerRequest.DeliveryQuery;
import io.rollcall.server.registry.watch.Audience.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether all watchers of all nodes have received a change.
 *
 * <p>The node that drains an instance sends the same numbered query to each node repeatedly. A queried node starts its
 * check once it has the change itself. Thread-safe.
 */
public final class DeliveryTracker {
    /** Longest check on a queried node. The querying node gives up earlier. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration QUERY_INTERVAL = Duration.ofMillis(20);
    private static final int MAX_CHECKS = 10_000;

    private final WatchHub hub;
    private final WatchSource source;
    private final Cluster others;
    private final Loop loop;
    private final AtomicLong numbers;
    private final List<Audience> audiences = new CopyOnWriteArrayList<>();
    /** Running and finished checks by the number of their query. */
    private final Cache<Long, Check> checks = Caffeine.newBuilder()
            .expireAfterWrite(CHECK_TIMEOUT.multipliedBy(2))
            .maximumSize(MAX_CHECKS)
            .build();

    @FunctionalInterface
    public interface Others {
        /** Queries all other nodes. {@code whenAll} receives an answer by node name, empty if a node gave none. */
        void ask(DeliveryQuery query, Consumer<Map<String, Optional<Watching>>> whenAll);
    }

    /** What a drain needs to know of the other nodes. */
    public interface Cluster extends Others {
        /** The nodes that are known to be dead, by name, and for how long. */
        Map<String, Duration> dead();

        /** The dead nodes that are known to have had no polling clients. */
        Set<String> deadWithoutPollers();

        /** Asks each node for {@link DeliveryTracker#confirmed}. */
        void askConfirmed(long number, Consumer<Map<String, Integer>> whenAll);
    }

    /**
     * The last answer of each node, and whether every node that is ready has delivered the change to all watchers.
     *
     * @param confirmed the number of watchers that have confirmed the change, by node
     * @param dead see {@link Cluster#dead}
     * @param deadWithoutPollers see {@link Cluster#deadWithoutPollers}
     * @param assumedPoll how long a drain should wait for the polling clients of a node that gave no answer
     */
    public record Report(
            boolean complete,
            SortedMap<String, Optional<Watching>> nodes,
            Map<String, Integer> confirmed,
            Map<String, Duration> dead,
            Set<String> deadWithoutPollers,
            Duration assumedPoll) {
        /** Returns the nodes whose answer fails a test, and those without an answer that may be alive. */
        public List<String> unfinished(Predicate<Watching> isFinished) {
            return failing(isFinished, nodes, dead);
        }
    }

    /** The delivery of one change to all audiences of this node. */
    private record Check(List<Audience.Progress> parts) {
        Delivery latest() {
            return parts.stream().map(Audience.Progress::latest).reduce(Delivery.NONE, Delivery::plus);
        }

        CompletableFuture<Void> complete() {
            return CompletableFuture.allOf(
                    parts.stream().map(part -> part.complete).toArray(CompletableFuture<?>[]::new));
        }
    }

    /** @param firstNumber number before the first query; two nodes should not start with the same one */
    public DeliveryTracker(WatchHub hub, WatchSource source, Cluster others, Loop loop, long firstNumber) {
        this.hub = hub;
        this.source = source;
        this.others = others;
        this.loop = loop;
        this.numbers = new AtomicLong(firstNumber);
        audiences.add(hub);
    }

    /**
     * Completes once all watchers of a namespace have received everything that this node has written so far, or after {@code atMost}.
     *
     * @param applications the stored names of the changed applications; empty for all
     * @param raft log position of the change to a persistent entry that has to be delivered too; 0 if none
     */
    public CompletableFuture<Report> begin(Namespace namespace, Set<String> applications, long raft, Duration atMost) {
        return begin(namespace, applications, raft, atMost, List.of());
    }

    /** The same without waiting for some nodes. */
    public CompletableFuture<Report> begin(
            Namespace namespace, Set<String> applications, long raft, Duration atMost, List<String> ignored) {
        DeliveryQuery query =
                new DeliveryQuery(numbers.incrementAndGet(), source.ownWrites(), raft, namespace, applications);
        CompletableFuture<Report> report = new CompletableFuture<>();
        long until = loop.nanos() + atMost.toNanos();
        loop.execute(() -> afterOwnCheck(query, () -> ask(query, until, ignored, report)));
        return report;
    }

    /**
     * Returns the applications for {@link #begin} after a drain of these instances. In a namespace with fallbacks, all
     * count, because a rule for a host also hides borrowed instances.
     */
    public Set<String> applicationsOfHost(Namespace namespace, Stream<InstanceKey> drained) {
        return source.reader().origins(namespace).size() > 1
                ? Set.of()
                : drained.filter(namespace::contains).map(InstanceKey::app).collect(Collectors.toSet());
    }

    /** Runs the task once this node's check has ended, or after one interval. A single node then needs only one query. */
    private void afterOwnCheck(DeliveryQuery query, Runnable task) {
        AtomicBoolean begun = new AtomicBoolean();
        Runnable once = () -> {
            if (!begun.getAndSet(true)) {
                task.run();
            }
        };
        loop.after(QUERY_INTERVAL, once);
        Check check = check(query);
        if (check != null) {
            var _ = check.complete().thenRun(() -> loop.execute(once));
        }
    }

    private void ask(DeliveryQuery query, long until, List<String> ignored, CompletableFuture<Report> report) {
        Watching here = watching(query);
        others.ask(query, said -> {
            TreeMap<String, Optional<Watching>> all = new TreeMap<>(said);
            all.put(source.node(), Optional.of(here));
            Map<String, Duration> dead = others.dead();
            boolean done = ignored.containsAll(failing(DeliveryTracker::isDone, all, dead));
            if (done || loop.nanos() >= until) {
                countConfirmed(
                        query,
                        said,
                        confirmed -> report.complete(new Report(
                                done,
                                all,
                                confirmed,
                                dead,
                                others.deadWithoutPollers(),
                                hub.pollers().delay())));
            } else {
                loop.after(QUERY_INTERVAL, () -> ask(query, until, ignored, report));
            }
        });
    }

    private static List<String> failing(
            Predicate<Watching> test, Map<String, Optional<Watching>> answers, Map<String, Duration> dead) {
        return answers.entrySet().stream()
                .filter(node -> !node.getValue().map(test::test).orElse(dead.containsKey(node.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    public static boolean isDone(Watching node) {
        return node.state() == Watching.State.TOLD || node.state() == Watching.State.NOT_READY;
    }

    /**
     * Counts the watchers that have confirmed the change, by node. A {@link Watching} lacks that number.
     */
    private void countConfirmed(
            DeliveryQuery query, Map<String, Optional<Watching>> peers, Consumer<Map<String, Integer>> whenCounted) {
        Consumer<Map<String, Integer>> addOwn = ofPeers -> {
            Map<String, Integer> all = new TreeMap<>(ofPeers);
            all.put(source.node(), confirmed(query.number()));
            whenCounted.accept(all);
        };
        if (peers.values().stream().flatMap(Optional::stream).anyMatch(peer -> peer.watchers() > 0)) {
            others.askConfirmed(query.number(), addOwn);
        } else {
            addOwn.accept(Map.of());
        }
    }

    /** Returns how many of this node's watchers have confirmed the change, for the drain query with this number. */
    public int confirmed(long number) {
        Check check = checks.getIfPresent(number);
        return check == null ? 0 : check.latest().confirmed();
    }

    /** Makes later checks wait for the subscribers of another protocol too. */
    public void include(Audience audience) {
        audiences.add(audience);
    }

    private Check deliver(DeliveryQuery query) {
        return new Check(audiences.stream()
                .map(audience -> audience.deliver(query.namespace(), query.applications(), CHECK_TIMEOUT))
                .toList());
    }

    /** Answers a query: whether the watchers of this node have received the change. */
    public Watching watching(DeliveryQuery query) {
        Pollers.Polling polling =
                source.mayBeRead() ? hub.pollers().count() : hub.pollers().countWhileRefusing();
        Check check = check(query);
        Watching.State state = source.mayBeRead() ? Watching.State.BEHIND : Watching.State.NOT_READY;
        int watchers = 0;
        int behind = audiences.stream().mapToInt(Audience::watchers).sum();
        if (check != null) {
            Delivery result = check.latest();
            state = result.behind() > 0 ? Watching.State.TELLING : Watching.State.TOLD;
            watchers = result.watchers();
            behind = result.behind();
        }
        return new Watching(state, watchers, behind, polling.addresses(), polling.slowest());
    }

    /** Returns the check for a query, and starts it if necessary; null while this node lacks the change. */
    private @Nullable Check check(DeliveryQuery query) {
        return source.mayBeRead() && source.includes(query.upTo(), query.raft())
                ? checks.get(query.number(), _ -> deliver(query))
                : checks.getIfPresent(query.number());
    }
}
