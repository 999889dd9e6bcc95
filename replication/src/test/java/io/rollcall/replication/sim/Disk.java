package io.rollcall.replication.sim;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.LastList;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.restart.KeyRecords;
import io.rollcall.replication.replica.state.GrowthLimits;
import java.time.Duration;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The disk of a machine. It saves and loads the last lists of the machine's nodes at the same moments as the server. */
public final class Disk {
    public static final Duration LEAST_STAY = Duration.ofSeconds(45);

    private static final Duration DELAY = Duration.ofMillis(500);
    private static final Duration HEARTBEAT = Duration.ofMinutes(1);
    private static final Duration STEP = Duration.ofMillis(20);
    private static final Duration POLL = Duration.ofMillis(200);

    private final Kernel kernel;
    private final Machine machine;
    private final Chance chance;

    private @Nullable ListCopy file;
    private @Nullable ListCopy backup;
    private boolean isTooLarge;

    /** The faults of a list while its node is down. */
    public enum Fault {
        MISSING,
        TORN,
        /** An earlier list of the machine. */
        OLD,
        /** The list of another machine. */
        COPIED,
        /** The next node has no heap for the list at its start, and must import it. */
        TOO_LARGE
    }

    Disk(Kernel kernel, Machine machine, Chance chance) {
        this.kernel = kernel;
        this.machine = machine;
        this.chance = chance;
    }

    public void suffer(Fault fault, Disk other) {
        isTooLarge = fault == Fault.TOO_LARGE;
        file = switch (fault) {
            case MISSING -> null;
            case TORN ->
                file == null ? null : file.tornAfter(chance.below(file.keys().size() + 1));
            case OLD -> backup;
            case COPIED -> other.file;
            case TOO_LARGE -> file;
        };
    }

    void load(NodeLife life, Duration longestDowntime) {
        Replica replica = life.replica();
        replica.lastList().expect();
        if (file != null && file.downtime(machine.millis()).compareTo(longestDowntime) > 0) {
            file = null;
        }
        if (file != null) {
            replica.limitBy(new GrowthLimits() {
                @Override
                public boolean admitsFromPeer(long bytes) {
                    return !isTooLarge;
                }
            });
            file.loadInto(replica.lastList(), machine.millis(), LEAST_STAY);
            replica.limitBy(GrowthLimits.UNLIMITED);
        }
        later(life, POLL, () -> settle(life));
    }

    private void settle(NodeLife life) {
        LastList list = life.replica().lastList();
        if (!life.replica().isSynced()) {
            later(life, POLL, () -> settle(life));
            return;
        }
        if (isTooLarge
                && file != null
                && (life.replicator().copiedFrom().isEmpty()
                        || list.mayCompletePeers(file.downtime(machine.millis())))) {
            file.importInto(list, machine.millis(), LEAST_STAY);
        }
        isTooLarge = false;
        list.settle(Set.of());
        life.settled();
        replace(life, list.takeAll().iterator(), new TreeMap<>());
    }

    /** Writes one key at a time, while the table changes. A crash meanwhile leaves the old file. */
    private void replace(NodeLife life, Iterator<KeyRecords> left, SortedMap<InstanceKey, ListCopy.Written> written) {
        if (left.hasNext()) {
            ListCopy.put(written, life.replica(), left.next(), machine.millis());
            later(life, STEP, () -> replace(life, left, written));
        } else {
            file = ListCopy.completed(written, life.replica(), machine.millis());
            life.replica().lastList().onChange(() -> later(life, DELAY, () -> append(life)));
            heartbeat(life);
        }
    }

    private void heartbeat(NodeLife life) {
        life.replica().lastList().noteRenewedLongLeases(HEARTBEAT);
        append(life);
        if (chance.of(0.3)) {
            backup = file;
        }
        later(life, HEARTBEAT, () -> heartbeat(life));
    }

    private void append(NodeLife life) {
        file = ListCopy.completed(Objects.requireNonNull(file).keys(), life.replica(), machine.millis());
    }

    private void later(NodeLife life, Duration delay, Runnable task) {
        kernel.after(delay, machine, () -> life.run(task));
    }
}
