package io.rollcall.replication.sim.rules;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.FleetClient;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.NodeLife;
import io.rollcall.replication.wire.RecordName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the rules, after each event or on request. */
public final class Referee {
    private final Kernel kernel;
    private final Cluster cluster;
    private final List<FleetClient> fleet;
    private final WriteLog log;
    private final long tombstoneTtl;
    /** Cancelled instances that all nodes know to be gone. Each must stay hidden while its client is silent. */
    private final List<FleetClient> goneForGood = new ArrayList<>();

    public Referee(Cluster cluster, List<FleetClient> fleet, WriteLog log) {
        this.kernel = cluster.kernel();
        this.cluster = cluster;
        this.fleet = fleet;
        this.log = log;
        this.tombstoneTtl = cluster.settings().replica().tombstoneTtl().toNanos();
    }

    // After each event

    public void after(Kernel.@Nullable Host host) {
        if (host instanceof Machine machine) {
            check(machine);
        } else {
            cluster.machines().forEach(this::check);
        }
    }

    private void check(Machine machine) {
        NodeLife life = machine.life();
        if (life == null || machine.isStandingStill()) {
            return;
        }
        log.observe(life.replica(), kernel.now());
        for (FleetClient client : fleet) {
            if (client.isOwedBy(life)
                    && life.replica().get(client.key()) == null
                    && !client.seemsToPrecede(log.newestCancel(client.key()))) {
                throw broken(
                        Rule.SHOWN_WHERE_IT_RENEWS,
                        client,
                        life + " does not show it, and holds " + stored(life, client));
            }
        }
        for (FleetClient client : goneForGood) {
            if (client.isCancelled() && life.replica().get(client.key()) != null) {
                throw broken(Rule.CANCELLED_STAYS_GONE, client, life + " shows it again: " + stored(life, client));
            }
        }
    }

    /** Returns the live clients whose instances every node shows. */
    public List<FleetClient> shownEverywhere() {
        return fleet.stream()
                .filter(FleetClient::isAlive)
                .filter(client ->
                        lives().stream().allMatch(life -> life.replica().get(client.key()) != null))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Whether the node on this machine is the home of the client's instance. */
    public boolean isHome(Machine machine, FleetClient client) {
        NodeLife life = machine.life();
        InstanceRecord stored = life == null ? null : life.record(client.key());
        return life != null
                && stored != null
                && stored.version().home().equals(life.replica().self());
    }

    /** Requires that a node shows these instances once it reports that it is ready. */
    public void knowsIfReady(NodeLife life, List<FleetClient> clients) {
        if (life.answersReads() && life.replicator().view().replicatorReady()) {
            requireShown(Rule.READY_KNOWS, life, clients);
        }
    }

    /** Requires that every node that has completed its first sync lists these instances. */
    public void listed(List<FleetClient> clients) {
        for (NodeLife life : lives()) {
            if (life.answersReads()) {
                requireShown(Rule.LISTED_WHILE_SILENT, life, clients);
            }
        }
    }

    /** Requires that each node holds these instances for their home. */
    public void held(List<FleetClient> dead) {
        for (NodeLife life : lives()) {
            requireShown(Rule.LISTED_WHILE_SILENT, life, dead);
            for (FleetClient client : dead) {
                if (!life.replica().expiry().untilHeldForSilence(client.key()).equals(Optional.of(Duration.ZERO))) {
                    throw broken(
                            Rule.GONE_AFTER_ITS_LEASE, client, life + " does not hold it: " + stored(life, client));
                }
            }
        }
    }

    private void requireShown(Rule rule, NodeLife life, List<FleetClient> clients) {
        for (FleetClient client : clients) {
            if (life.replica().get(client.key()) == null) {
                throw broken(rule, client, life + " does not show it: " + stored(life, client));
            }
        }
    }

    // At intervals

    /** Requires that each node knows all writes that its vector covers. */
    public void vectorsAreSound() {
        for (NodeLife life : lives()) {
            Dot dot = log.unsound(life.replica(), kernel.now() - tombstoneTtl);
            if (dot != null) {
                throw new RuleBroken(
                        Rule.SOUND_VECTORS,
                        life + " covers " + dot + " and neither holds it nor a newer one:" + log.historyOf(dot));
            }
        }
    }

    public void feedsTellAll() {
        for (NodeLife life : lives()) {
            for (FleetClient client : fleet) {
                LiveInstance shown = life.replica().own(client.key());
                LiveInstance told = life.told().get(client.key());
                boolean same = shown == null
                        ? told == null
                        : told != null
                                && told.encoded().equals(shown.encoded())
                                && told.status() == shown.status()
                                && told.overriddenStatus() == shown.overriddenStatus();
                if (!same) {
                    throw broken(Rule.FEED_TELLS_ALL, client, life + " shows " + shown + " and reported " + told);
                }
            }
        }
    }

    /** Requires that no node shows an instance for long after its client fell silent. */
    public void silentAreGone(long afterNanos) {
        silentAreGone(afterNanos, Duration.ZERO);
    }

    /** The same, but a node may show it for {@code heldFor} longer while its home is silent or has stopped. */
    public void silentAreGone(long afterNanos, Duration heldFor) {
        for (FleetClient client : fleet) {
            if (!client.isAlive() && kernel.now() - client.heardAt() > afterNanos) {
                for (NodeLife life : lives()) {
                    // A node that has just started, and received no answer yet, gives an unknown home one lease.
                    boolean settled = life.age().compareTo(FleetClient.LEASE.plusSeconds(10)) > 0;
                    LiveInstance shown = life.replica().get(client.key());
                    boolean mayBeHeld = kernel.now() - client.heardAt() <= afterNanos + heldFor.toNanos()
                            && isHeldForSilence(life, client);
                    if (settled
                            && shown != null
                            && !mayBeHeld
                            && !(shown.isRemembered() && mayBeRemembered(life, client))) {
                        throw broken(
                                Rule.GONE_AFTER_ITS_LEASE,
                                client,
                                life + " shows it " + (kernel.now() - client.heardAt()) / 1_000_000_000
                                        + " s after it was last heard: " + stored(life, client));
                    }
                }
            }
        }
    }

    public boolean isAnyDeadHeld() {
        return fleet.stream()
                .filter(client -> !client.isAlive())
                .anyMatch(client -> lives().stream()
                        .anyMatch(life -> isHeldForSilence(life, client)
                                || life.replica().expiry().heldHere().contains(client.key())));
    }

    private static boolean isHeldForSilence(NodeLife life, FleetClient client) {
        return life.replica().expiry().untilHeldForSilence(client.key()).isPresent();
    }

    /** No node knows whether an instance died during the downtime, so neither its stay nor its hold counts that time. */
    private boolean mayBeRemembered(NodeLife life, FleetClient client) {
        Duration limit =
                isHeldForSilence(life, client) ? cluster.settings().replica().silentHome() : FleetClient.LEASE;
        long paused =
                cluster.machines().stream().mapToLong(Machine::stoodStillNanos).sum();
        return lives().stream().anyMatch(each -> !each.answersReads())
                || cluster.sinceLastSettled().minusNanos(paused).compareTo(limit.plusSeconds(10)) < 0;
    }

    // After the faults

    /** Requires that cancelled instances are gone, unless the cancel was lost, or was older than the registration. */
    public void cancelledAreGone() {
        for (FleetClient client : fleet) {
            InstanceRecord cancel = log.newestCancel(client.key());
            if (!client.isCancelled() || cancel == null) {
                continue;
            }
            boolean lost = log.wasLostInCrash(cancel)
                    || lives().stream()
                            .noneMatch(life -> life.replica().peering().vector().covers(cancel.dot()));
            boolean beaten = lives().stream()
                    .map(life -> life.record(client.key()))
                    .anyMatch(stored -> stored != null && stored.isNewerThan(cancel) && stored.isLive());
            boolean apart = lives().stream()
                    .map(life -> life.record(client.key()))
                    .anyMatch(stored -> stored != null && log.hadNotMet(cancel, stored, kernel.now() - tombstoneTtl));
            if (lost || beaten || apart) {
                continue;
            }
            for (NodeLife life : lives()) {
                if (life.replica().get(client.key()) != null) {
                    throw broken(
                            Rule.CANCELLED_STAYS_GONE,
                            client,
                            life + " shows it after all met: " + stored(life, client));
                }
            }
            goneForGood.add(client);
        }
    }

    /** Whether all nodes hold the same live records at this moment. */
    public boolean isSameEverywhere() {
        return difference() == null;
    }

    public void sameEverywhere() {
        String difference = difference();
        if (difference != null) {
            throw new RuleBroken(Rule.SAME_RECORDS, difference);
        }
    }

    private @Nullable String difference() {
        Map<RecordName, RegistryRecord> first = new TreeMap<>();
        NodeLife firstLife = null;
        for (NodeLife life : lives()) {
            Map<RecordName, RegistryRecord> live = new TreeMap<>();
            for (RegistryRecord record : life.replica().records()) {
                if (record.isLive()) {
                    live.put(RecordName.of(record), record);
                }
            }
            if (firstLife == null) {
                firstLife = life;
                first = live;
                continue;
            }
            Map<RecordName, RegistryRecord> all = new HashMap<>(first);
            all.putAll(live);
            for (RecordName name : all.keySet()) {
                RegistryRecord one = first.get(name);
                RegistryRecord other = live.get(name);
                if (one == null || other == null || !one.dot().equals(other.dot())) {
                    return name + " is at " + firstLife + " " + WriteLog.describe(one) + " and at " + life + " "
                            + WriteLog.describe(other) + log.history(name.key());
                }
            }
        }
        return null;
    }

    /** Requires that every node shows exactly the instances that renew, with their latest content. */
    public void shownAsSaid() {
        for (NodeLife life : lives()) {
            int alive = 0;
            for (FleetClient client : fleet) {
                LiveInstance shown = life.replica().get(client.key());
                alive += client.isAlive() ? 1 : 0;
                if ((shown != null) != client.isAlive()) {
                    throw broken(
                            Rule.SHOWN_AS_SAID,
                            client,
                            life + (shown == null ? " does not show it" : " shows it") + ": " + stored(life, client));
                }
                // Without a timestamp, no node can know that the newest statement was lost with the node that accepted
                // it.
                if (shown != null
                        && client.tellsNewest()
                        && !client.looksOlderThan(life.record(client.key()))
                        && !client.says().equals(said(shown))) {
                    throw broken(
                            Rule.SHOWN_AS_SAID,
                            client,
                            life + " shows " + said(shown) + " and not " + client.says() + ": " + stored(life, client));
                }
            }
            if (life.replica().size() != alive) {
                throw new RuleBroken(
                        Rule.SHOWN_AS_SAID, life + " shows " + life.replica().size() + " and not " + alive);
            }
        }
    }

    private static @Nullable String said(LiveInstance shown) {
        return shown.encoded().instance().metadata().get("says");
    }

    /** Requires that nodes hold only live instances and their overrides. */
    public void nothingIsLeftBehind() {
        for (NodeLife life : lives()) {
            for (RegistryRecord record : life.replica().records()) {
                boolean lives = fleet.stream()
                                .anyMatch(client ->
                                        client.isAlive() && client.key().equals(record.key()))
                        || (record.isLive()
                                && record instanceof OverrideRecord
                                && life.machine().keeps(record.key()));
                if (!lives || (!record.isLive() && record instanceof InstanceRecord)) {
                    throw new RuleBroken(
                            Rule.NOTHING_LEFT_BEHIND,
                            life + " still holds " + WriteLog.describe(record) + log.history(record.key()));
                }
            }
        }
    }

    /**
     * Requires that no instance is left for keys that are kept elsewhere, and that all nodes have the same note and
     * have reported it.
     */
    public void keptElsewhere(List<InstanceKey> keys) {
        for (InstanceKey key : keys) {
            InstanceStatus first = lives().get(0).replica().entryKeys().noted(key);
            keptElsewhere(List.of(key), first);
        }
    }

    /** As above, and requires this note. */
    public void keptElsewhere(List<InstanceKey> keys, @Nullable InstanceStatus note) {
        for (InstanceKey key : keys) {
            for (NodeLife life : lives()) {
                InstanceRecord stored = life.record(key);
                InstanceStatus noted = life.replica().entryKeys().noted(key);
                if ((stored != null && stored.isLive())
                        || noted != note
                        || life.notes().get(key) != note) {
                    throw new RuleBroken(
                            Rule.KEPT_ELSEWHERE,
                            life + " holds " + WriteLog.describe(stored) + ", and " + noted + " is noted and "
                                    + life.notes().get(key) + " was reported, not " + note + log.history(key));
                }
            }
        }
    }

    /** Requires that every node shows the instance as expected. */
    public void everywhere(FleetClient client, String what, Predicate<LiveInstance> expected) {
        for (NodeLife life : lives()) {
            LiveInstance shown = life.replica().get(client.key());
            if (shown == null || !expected.test(shown)) {
                throw broken(Rule.OPERATORS_WORD, client, life + " does not show " + what + " but " + shown);
            }
        }
    }

    /** Requires that all nodes that show an instance have the same override. */
    public void overridesAgree() {
        for (FleetClient client : fleet) {
            NodeLife first = lives().get(0);
            LiveInstance one = first.replica().get(client.key());
            for (NodeLife life : lives()) {
                LiveInstance other = life.replica().get(client.key());
                if (one != null
                        && other != null
                        && (one.status() != other.status() || one.overriddenStatus() != other.overriddenStatus())) {
                    throw broken(Rule.OPERATORS_WORD, client, first + " shows " + one + ", and " + life + " " + other);
                }
            }
        }
    }

    public List<NodeLife> lives() {
        return cluster.machines().stream()
                .filter(machine -> machine.life() != null)
                .map(Machine::running)
                .toList();
    }

    private static String stored(NodeLife life, FleetClient client) {
        return WriteLog.describe(life.record(client.key()));
    }

    private RuleBroken broken(Rule rule, FleetClient client, String what) {
        return new RuleBroken(rule, client + ": " + what + log.history(client.key()));
    }
}
