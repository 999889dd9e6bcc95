package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state that this node keeps between the requests for one rule. Losing it only lengthens a wait. Times are nanoseconds of
 * the loop, to which the object is confined.
 */
final class RuleTimers {
    /** After a longer pause, an {@code off} counts as a new command. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final Map<String, List<Long>> activations = new HashMap<>();

    /** The activation of each rule that this node has created, until a request succeeds. */
    final Map<RuleTarget, Optional<Long>> created = new HashMap<>();

    private final Map<Set<String>, Countdown> countdowns = new HashMap<>();

    private long offStart;
    private @Nullable Long lastOff;

    /** A hash of the processes that were ready in the last round of {@code off}; null if that round had to wait. */
    private @Nullable Integer readyProcesses;

    private long readySince;

    /** The hashes of the processes that were last ready, under the rules with these stamps. */
    private Set<Integer> lastReady = Set.of();

    private List<Long> ruleStamps = List.of();
    private boolean hasRestarted;

    /** For each of these processes, the latest time at or after which it has given a sign of life. */
    private final Map<InstanceKey, Long> aliveAt = new HashMap<>();

    /** The waits of {@code on} after the nodes have confirmed the rule. */
    static final class Countdown {
        /** Completes with the nodes whose watchers may lack the rule; null before the check. */
        @Nullable
        CompletableFuture<List<String>> delivery;

        /** When all watchers had the rule; null before that. */
        @Nullable
        Long delayStart;

        private long longestWait;

        /** Returns the rest of a delay that has run for some time without a stall. A later stall cannot undo a finished delay. */
        Duration left(Duration delay, long waited) {
            longestWait = Math.max(longestWait, waited);
            return longestWait >= delay.toNanos() ? Duration.ZERO : delay.minusNanos(waited);
        }
    }

    /** A wait that ignored a node must not count for a request that does not. */
    Countdown countdown(List<String> ignoredNodes) {
        return countdowns.computeIfAbsent(Set.copyOf(ignoredNodes), first -> new Countdown());
    }

    /** Restarts the waits if a node may have offered the instances since it last answered. */
    void note(String node, List<Long> present) {
        List<Long> known = activations.put(node, present);
        if (!present.equals(known) && present.stream().anyMatch(number -> number != 0)) {
            countdowns.clear();
        }
    }

    /** Returns how long the present {@code off} has been running. The old process had ended before that. */
    Duration offRunsFor(long now) {
        if (lastOff == null || now - lastOff > LONGEST_PAUSE.toNanos()) {
            offStart = now;
        }
        lastOff = now;
        return Duration.ofNanos(now - offStart);
    }

    /** Returns since when the present {@code off} has seen exactly these processes ready. */
    long readySince(List<Match> ready, long now) {
        Integer processes = ready.stream().map(Match::identity).toList().hashCode();
        if (!processes.equals(readyProcesses)) {
            readyProcesses = processes;
            readySince = now;
            aliveAt.clear();
            Set<Integer> present =
                    ready.stream().map(each -> each.identity().hashCode()).collect(Collectors.toSet());
            hasRestarted |= !present.containsAll(lastReady) && !lastReady.containsAll(present);
            lastReady = present;
        }
        return now - Math.min(now - readySince, offRunsFor(now).toNanos());
    }

    /** Forgets the restarts of an earlier maintenance. */
    void noteRules(List<Long> stamps) {
        if (!stamps.equals(ruleStamps)) {
            ruleStamps = stamps;
            lastReady = Set.of();
            hasRestarted = false;
        }
    }

    /** Whether a process that was ready has been replaced by another one. */
    boolean hasRestarted() {
        return hasRestarted;
    }

    void noteAlive(InstanceKey key, long since) {
        aliveAt.merge(key, since, (known, told) -> told - known > 0 ? told : known);
    }

    boolean isAliveSince(InstanceKey key, long time) {
        return aliveAt.getOrDefault(key, time - 1) - time >= 0;
    }

    void noteUnready() {
        readyProcesses = null;
    }
}
