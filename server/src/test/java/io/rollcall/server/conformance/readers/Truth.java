package io.rollcall.server.conformance.readers;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.node.VirtualNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the writers and the operator did, and the lists that follow from it. It never asks a node.
 *
 * <p>Each change has a deadline. Until then, a reader may have the state before or after it. A fault postpones the
 * deadlines that have not passed, and none that have.
 */
final class Truth {
    /** Seconds in which a change reaches every reader while there is no fault. A reader looks once a second. */
    static final int LAG = 3;

    /** Seconds in which the other nodes learn which instances a node holds. */
    private static final int HELD_REPORT = 3;

    private static final long OPEN = Long.MAX_VALUE;

    private final LongSupplier second;
    private final Map<String, Facts> byAddress = new LinkedHashMap<>();
    private final List<Deadline> deadlines = new ArrayList<>();
    private boolean isDisturbed;
    private boolean allHaveRestarted;
    private long lastFaultAt = -1;

    /** The history of one instance. */
    private static final class Facts {
        private final InstanceWriter writer;
        private Deadline listed;
        private @Nullable Drain drain;
        private @Nullable End end;

        Facts(InstanceWriter writer, Deadline listed) {
            this.writer = writer;
            this.listed = listed;
        }
    }

    /** A drain that {@code node} has confirmed in the second {@code at}. */
    private record Drain(VirtualNode node, long at, Deadline everywhere) {}

    /** The end of an instance. If it {@code isHeld}, self-preservation keeps it after the deadline. */
    private record End(ListRule rule, Deadline gone, boolean isHeld) {}

    private final class Deadline {
        private long at;
        private int secondsAfterFault;

        Deadline(int seconds, int secondsAfterFault) {
            this.at = isDisturbed ? OPEN : second.getAsLong() + seconds;
            this.secondsAfterFault = secondsAfterFault;
            deadlines.add(this);
        }

        boolean hasPassed() {
            return second.getAsLong() >= at;
        }
    }

    Truth(LongSupplier second) {
        this.second = second;
    }

    private Facts of(InstanceWriter writer) {
        return Objects.requireNonNull(byAddress.get(writer.address));
    }

    void started(InstanceWriter writer) {
        byAddress.put(writer.address, new Facts(writer, new Deadline(LAG, 0)));
    }

    /**
     * In a split, the instance renews at a side that it did not use before. Its old side cannot tell this from a death,
     * and may leave it out until the split is over.
     */
    void changedSides(InstanceWriter writer) {
        of(writer).listed = new Deadline(LAG, 0);
    }

    void drained(InstanceWriter writer, VirtualNode node) {
        of(writer).drain = new Drain(node, second.getAsLong(), new Deadline(LAG, 0));
    }

    boolean isDrained(InstanceWriter writer) {
        return of(writer).drain != null;
    }

    /** A node has confirmed the cancel. In a fault, that node may not have received a new instance yet. */
    void cancelled(InstanceWriter writer) {
        int afterFault = of(writer).listed.hasPassed() ? 0 : writer.staysSeconds();
        of(writer).end = new End(ListRule.TRUE_LIST_SOON, new Deadline(LAG, afterFault), false);
    }

    /** The instance has ended without a cancel. After a fault, it may stay for a whole lease. */
    void died(InstanceWriter writer, int staysSeconds) {
        of(writer).end =
                new End(ListRule.DRAINED_AND_DEAD_GO, new Deadline(staysSeconds + LAG, writer.staysSeconds()), false);
    }

    /** The instance has died with more than five others, so self-preservation holds it. */
    void diedWithMany(InstanceWriter writer) {
        of(writer).end =
                new End(ListRule.DRAINED_AND_DEAD_GO, new Deadline(writer.staysSeconds() + HELD_REPORT + LAG, 0), true);
    }

    void faultBegins() {
        isDisturbed = true;
        lastFaultAt = second.getAsLong();
        deadlines.stream().filter(deadline -> !deadline.hasPassed()).forEach(deadline -> deadline.at = OPEN);
    }

    /** Nodes may now remember instances that have ended lately, for a lease and at least for the restart grace. */
    void allRestart() {
        allHaveRestarted = true;
    }

    /** The fault has ended, and clients have had their time to recover. */
    void faultIsOver() {
        for (Facts facts : byAddress.values()) {
            if (allHaveRestarted && facts.end != null) {
                facts.end.gone.secondsAfterFault =
                        Math.max(facts.writer.staysSeconds(), FaultRun.RESTART_GRACE_SECONDS);
            }
        }
        deadlines.stream()
                .filter(deadline -> deadline.at == OPEN)
                .forEach(deadline -> deadline.at = second.getAsLong() + deadline.secondsAfterFault);
        isDisturbed = false;
        allHaveRestarted = false;
    }

    /**
     * Fails if a reader must not have this list now.
     *
     * @param isNew whether the list has arrived in this second
     */
    void check(ListReader reader, ListReader.Listing list, boolean isNew) {
        Set<String> usable = list.addresses();
        if (!byAddress.keySet().containsAll(usable)) {
            throw ListRule.TRUE_LIST_SOON.broken(describe(reader, list, isNew) + " with an unknown address");
        }
        for (Facts facts : byAddress.values()) {
            boolean isListed = usable.contains(facts.writer.address);
            Optional<ListRule> broken = isListed ? forbids(facts, reader, list.node(), isNew) : demands(facts);
            if (broken.isPresent()) {
                throw broken.get()
                        .broken(describe(reader, list, isNew) + (isListed ? " with " : " without ") + facts.writer);
            }
        }
    }

    private Optional<ListRule> demands(Facts facts) {
        if (facts.end != null || facts.drain != null || !facts.listed.hasPassed()) {
            return Optional.empty();
        }
        return Optional.of(facts.listed.at <= lastFaultAt ? ListRule.LIVING_STAY : ListRule.TRUE_LIST_SOON);
    }

    private Optional<ListRule> forbids(Facts facts, ListReader reader, VirtualNode node, boolean isNew) {
        End end = facts.end;
        if (end != null && end.gone.hasPassed() && !(end.isHeld && !reader.isNacos())) {
            return Optional.of(end.rule);
        }
        Drain drain = facts.drain;
        // A cancel ends the override, and a late registration may bring the instance back without it.
        if (drain == null || end != null) {
            return Optional.empty();
        }
        // A push or a long poll that arrives in the next second may be older than the drain.
        boolean nodeHasIt = isNew && node.equals(drain.node) && second.getAsLong() > drain.at + 1;
        if (nodeHasIt || drain.everywhere.hasPassed()) {
            return Optional.of(isNew ? ListRule.DRAINED_AND_DEAD_GO : ListRule.TRUE_LIST_SOON);
        }
        return Optional.empty();
    }

    private String describe(ListReader reader, ListReader.Listing list, boolean isNew) {
        return "in second %d, %s %s from %s a list of %d"
                .formatted(
                        second.getAsLong(),
                        reader.getClass().getSimpleName(),
                        isNew ? "got" : "still has",
                        list.node(),
                        list.addresses().size());
    }
}
