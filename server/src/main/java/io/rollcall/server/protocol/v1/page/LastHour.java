package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.ReplicationCounters;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Liveness;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Samples the node every five seconds, and keeps one hour. That is less than 400 KB whatever callers do, so it belongs to
 * the part of the heap that the budget leaves to the node itself. Thread-safe.
 */
final class LastHour {
    static final Duration STEP = Duration.ofSeconds(5);
    private static final int MOST_SAMPLES = 721;

    /** Most clients renew every 30 s, so a rate over a shorter time would swing. */
    private static final int STEPS_OF_A_RATE = 6;

    private final NodeContext node;
    private final Loop loop;
    private final LongAdder changes = new LongAdder();
    private final Deque<Totals> samples = new ArrayDeque<>();

    private final AtomicBoolean hasChangedOutsidePublic = new AtomicBoolean();

    /** {@code renewals} and {@code changes} count since the node's start. */
    private record Totals(
            long at,
            long nanos,
            Map<String, Integer> statuses,
            long renewals,
            long changes,
            long lagMillis,
            boolean isOnlyPublic) {}

    LastHour(NodeContext node) {
        this.node = node;
        this.loop = node.environment().loop("last-hour");
    }

    void start() {
        node.reader().changes().subscribe(key -> {
            changes.increment();
            if (!Namespace.PUBLIC.contains(key)) {
                hasChangedOutsidePublic.set(true);
            }
        });
        sample();
    }

    private void sample() {
        loop.after(STEP, this::sample);
        ReplicationCounters counters = node.core().replica().counters();
        Map<Namespace, StatusCounts> namespaces = node.reader().own().namespaces();
        Totals now = new Totals(
                node.environment().wall().millis(),
                loop.nanos(),
                groups(namespaces.values()),
                counters.of(ReplicationCounter.RENEWED_HOME) + counters.of(ReplicationCounter.RENEWED_FORWARDED),
                changes.sum(),
                node.peers().view().peers().stream()
                        .mapToLong(peer -> peer.backlog().age().toMillis())
                        .max()
                        .orElse(0),
                !hasChangedOutsidePublic.getAndSet(false) && namespaces.size() == 1);
        synchronized (this) {
            // A plot needs rising times, also after the clock was set back.
            while (!samples.isEmpty() && samples.getLast().at >= now.at) {
                samples.removeLast();
            }
            if (samples.size() == MOST_SAMPLES) {
                samples.removeFirst();
            }
            samples.addLast(now);
        }
    }

    /** Counts each instance once, as the view of the applications does. */
    private Map<String, Integer> groups(Collection<StatusCounts> namespaces) {
        Map<String, Integer> groups = new HashMap<>();
        for (InstanceStatus status : InstanceStatus.values()) {
            groups.put(
                    status.name(),
                    namespaces.stream().mapToInt(each -> each.of(status)).sum());
        }
        Holds holds = node.reader().holds();
        Set<InstanceKey> unchecked = node.core().entries().checkProblems().keySet();
        Stream.of(holds.keys(), node.core().replica().lastList().rememberedKeys(), unchecked.stream())
                .flatMap(keys -> keys)
                .distinct()
                .flatMap(key -> Stream.ofNullable(node.registry().own(key)))
                .filter(instance -> instance.status() == InstanceStatus.UP)
                .forEach(instance -> {
                    Liveness liveness = holds.liveness(instance);
                    String confirmed = unchecked.contains(instance.key()) ? "UNCHECKED" : "UP";
                    groups.merge("UP", -1, Integer::sum);
                    groups.merge(liveness == Liveness.CONFIRMED ? confirmed : liveness.name(), 1, Integer::sum);
                });
        groups.values().removeIf(count -> count <= 0);
        return Map.copyOf(groups);
    }

    /**
     * The samples add up all namespaces, so a caller gets them only if it may read all that they contain.
     *
     * @param caller null if the node admits the request without a login
     */
    synchronized PageDocuments.Series series(@Nullable Identity caller) {
        boolean mayRead = caller == null
                || caller.mayReadAll()
                || (caller.mayRead(Namespace.PUBLIC) && samples.stream().allMatch(Totals::isOnlyPublic));
        if (!mayRead) {
            throw new ProblemException(
                    ProblemCode.NOT_ALLOWED, "the plots add up all namespaces; they need the role operate or read@*");
        }
        List<Totals> all = List.copyOf(samples);
        return new PageDocuments.Series(IntStream.range(1, all.size())
                .mapToObj(i -> point(all.get(Math.max(0, i - STEPS_OF_A_RATE)), all.get(i)))
                .toList());
    }

    private static PageDocuments.Point point(Totals before, Totals now) {
        double minutes = Math.max(1, now.nanos - before.nanos) / 60e9;
        return new PageDocuments.Point(
                now.at,
                now.statuses,
                Math.round((now.renewals - before.renewals) / minutes),
                Math.round((now.changes - before.changes) / minutes),
                now.lagMillis);
    }
}
