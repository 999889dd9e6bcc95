package io.rollcall.replication.sim.scenario;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.Bias;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.Doors;
import io.rollcall.replication.sim.FleetClient;
import io.rollcall.replication.sim.HoldWrites;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.Network;
import io.rollcall.replication.sim.NodeLife;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.sim.Trace;
import io.rollcall.replication.sim.rules.Referee;
import io.rollcall.replication.sim.rules.Rule;
import io.rollcall.replication.sim.rules.RuleBroken;
import io.rollcall.replication.sim.rules.TrafficRules;
import io.rollcall.replication.sim.rules.WriteLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * One run: a cluster and a fleet of clients, some minutes of faults, and then calm, in which all rules must hold again.
 * The seed determines everything.
 */
final class Scenario {
    private static final String APP = "ORDERS";
    /** About fifty times the number of events in a run. */
    private static final long MOST_EVENTS = 2_000_000;

    private final Plan plan;
    private final Trace trace;
    private final Kernel kernel = new Kernel();
    private final Cluster cluster;
    private final TrafficRules traffic;
    private final WriteLog log = new WriteLog();
    private final Doors doors;
    private final List<FleetClient> fleet = new ArrayList<>();
    private final Referee referee;
    private final Faults faults;
    private final MovingEntries moving;
    private final HoldWrites holds;
    private final Chance chance;
    private final Map<String, Long> counters = new TreeMap<>();

    /**
     * The result of a run.
     *
     * @param counters the counters of all nodes and all their runs, added up
     */
    record Report(Plan plan, long events, double seconds, Map<String, Long> counters) {}

    private Scenario(long seed, Bias bias, Trace trace) {
        kernel.limit(MOST_EVENTS);
        this.chance = new Chance(seed);
        this.plan = Plan.of(chance.fork(), bias);
        this.trace = trace;
        trace.clock(kernel::now);
        trace.line(() -> "seed " + seed + ", " + plan);
        Network network = new Network(kernel, chance.fork(), trace);
        this.traffic = new TrafficRules(!plan.aliases() && !plan.broken() && chance.of(0.1));
        network.tap(traffic);
        this.cluster = new Cluster(
                kernel, SimSettings.of(bias, plan.selfPreservation(), plan.partBytes(), plan.silentHome()), network);
        for (int number = 0; number < plan.nodes(); number++) {
            cluster.add("n" + number, chance.fork());
        }
        if (plan.disks()) {
            cluster.machines().forEach(Machine::addDisk);
        }
        if (plan.aliases()) {
            cluster.alias(new PeerAddress("n0-too"), cluster.machines().get(0));
        }
        this.doors = new Doors(cluster, chance.fork());
        for (int number = 0; number < plan.clients(); number++) {
            fleet.add(client("i" + number));
        }
        this.referee = new Referee(cluster, fleet, log);
        this.faults = new Faults(cluster, network, doors, fleet, plan, chance.fork(), trace);
        this.moving = new MovingEntries(cluster, plan, chance.fork(), trace);
        this.holds =
                new HoldWrites(cluster, fleet.stream().map(FleetClient::key).toList(), seed);
        cluster.onEnd(life -> add(life.replica().counters().byLabel()));
    }

    private FleetClient client(String id) {
        long ahead = chance.oneOf(0, 0, 0, -50_000, 20_000, 1_000_000);
        FleetClient.Stamps stamps = FleetClient.Stamps.RISING;
        if (ahead > 100_000 && chance.of(0.5)) {
            stamps = FleetClient.Stamps.SET_RIGHT;
        } else if (chance.of(0.08)) {
            stamps = FleetClient.Stamps.STANDING;
        }
        boolean balanced = chance.of(0.2);
        FleetClient.Nature nature = new FleetClient.Nature(
                ahead, balanced, chance.of(0.7), stamps, plan.silentHosts() && !balanced && chance.of(0.7));
        return new FleetClient(kernel, doors, trace, new InstanceKey(APP, id), nature, chance.fork());
    }

    /** Runs one seed to its end, or to the first broken rule. */
    static Report run(long seed, Trace trace) {
        return run(seed, Bias.NONE, trace);
    }

    static Report run(long seed, Bias bias, Trace trace) {
        return new Scenario(seed, bias, trace).run();
    }

    private Report run() {
        try {
            kernel.observe(referee::after);
            start();
            runChaos();
            runCalm();
            if (plan.longRun()) {
                // Twice the time of an orphan: the retention time of its override starts only when the orphan is
                // removed.
                kernel.runFor(plan.bias()
                        .orphanTtl()
                        .multipliedBy(2)
                        .plus(plan.bias().tombstoneTtl())
                        .plusSeconds(60));
                referee.nothingIsLeftBehind();
                referee.keptElsewhere(moving.keys(), InstanceStatus.DOWN);
                moving.end();
                // A former incarnation is retired after it has been silent for both retention times, and no record
                // refers to it.
                kernel.runFor(plan.bias().orphanTtl().plus(plan.bias().tombstoneTtl()));
                referee.keptElsewhere(moving.keys(), null);
                referee.shownAsSaid();
            }
        } catch (RuleBroken broken) {
            throw broken;
        } catch (RuntimeException | AssertionError thrown) {
            RuleBroken broken = new RuleBroken(Rule.NO_EXCEPTION, thrown.toString());
            broken.initCause(thrown);
            throw broken;
        }
        referee.lives().forEach(life -> add(life.replica().counters().byLabel()));
        return new Report(plan, kernel.handled(), kernel.now() / 1e9, counters);
    }

    private void add(Map<String, Long> fired) {
        fired.forEach((name, times) -> counters.merge(name, times, Long::sum));
    }

    private void start() {
        cluster.machines().forEach(machine -> machine.start(cluster));
        fleet.forEach(client ->
                kernel.after((long) (chance.between(0, 1) * FleetClient.BEAT.toNanos()), null, () -> beat(client)));
        faults.start();
        moving.start();
        holds.start();
    }

    private void beat(FleetClient client) {
        client.beat();
        long interval = (long) (FleetClient.BEAT.toNanos() * chance.between(0.95, 1.05));
        kernel.after(interval, null, () -> beat(client));
    }

    private void runChaos() {
        for (int second = 0; second < plan.chaosSeconds(); second += 10) {
            kernel.runFor(Duration.ofSeconds(10));
            nowAndThen();
            if (!plan.selfPreservation()) {
                referee.silentAreGone(longestSilence());
            }
        }
        faults.stop();
        kernel.runUntil(Math.max(
                kernel.now(),
                cluster.machines().stream()
                        .mapToLong(Machine::latestPauseEnd)
                        .max()
                        .orElse(0)));
        faults.end();
        moving.settle();
        holds.end();
    }

    private void nowAndThen() {
        if (!plan.broken()) {
            referee.vectorsAreSound();
        }
        referee.feedsTellAll();
    }

    /**
     * Returns how long a silent instance may be shown during faults. It consists of one lease at its home, one after a
     * node refuted its eviction because it had heard the instance last, and one at a node that learned of neither. The
     * pauses of machines and the holding time of silent homes are added.
     */
    private long longestSilence() {
        return FleetClient.LEASE
                        .multipliedBy(3)
                        .plusSeconds(90)
                        .plus(plan.silentHome())
                        .toNanos()
                + cluster.machines().stream()
                        .mapToLong(Machine::stoodStillNanos)
                        .sum();
    }

    private void runCalm() {
        long calm = kernel.now();
        kernel.runFor(Duration.ofSeconds(12));
        referee.cancelledAreGone();
        becomesSame(9);
        referee.overridesAgree();
        referee.keptElsewhere(moving.keys());
        moving.allGoDown();
        // By then, all instances have renewed since the faults, at a node that their home knows of.
        kernel.runUntil(calm + Duration.ofSeconds(60).toNanos());
        startAnew();
        kernel.runUntil(calm + Duration.ofSeconds(100).toNanos());
        nowAndThen();
        FleetClient dying = chance.oneOf(fleet);
        if (!plan.selfPreservation()) {
            dying.die();
        }
        fleet.stream().filter(FleetClient::isAlive).findFirst().ifPresent(this::operate);
        // An earlier statement of such a client may have arrived late, at a node whose own clock was ahead.
        kernel.runUntil(calm + Duration.ofSeconds(170).toNanos());
        fleet.stream().filter(FleetClient::isSetRight).forEach(FleetClient::update);
        kernel.runUntil(calm + Duration.ofSeconds(200).toNanos());
        if (!plan.selfPreservation()) {
            // A home that spares a lease for a silent node may fall silent itself, and a client may wait for both.
            referee.silentAreGone(Duration.ofSeconds(98).plus(plan.silentHome()).toNanos(), plan.silentHome());
        } else {
            // Self-preservation prefers a stale instance to a missing one, but this test knows that the instances are
            // gone.
            referee.lives().forEach(Scenario::releaseProtection);
        }
        kernel.runUntil(calm + Duration.ofSeconds(Plan.CALM_SECONDS).toNanos());
        if (plan.selfPreservation()) {
            referee.lives().forEach(Scenario::releaseProtection);
            kernel.runFor(Duration.ofSeconds(100));
        }
        long holdsEnd = calm + plan.silentHome().plusSeconds(60 + 8).toNanos();
        // The restart in calm has begun a hold.
        // A node cannot trust its clock about its own downtime, so a silence may count from its start.
        while (referee.isAnyDeadHeld()
                && (kernel.now() < holdsEnd || cluster.sinceLastSettled().compareTo(plan.silentHome()) < 0)) {
            kernel.runFor(Duration.ofSeconds(1));
        }
        becomesSame(5);
        holds.requireEnded(fleet.stream()
                .filter(FleetClient::isAlive)
                .map(FleetClient::key)
                .toList());
        referee.shownAsSaid();
        referee.overridesAgree();
        referee.keptElsewhere(moving.keys(), InstanceStatus.DOWN);
        nowAndThen();
        if (plan.silentHosts()) {
            fallSilent();
            failCalls();
        } else if (!plan.selfPreservation() && chance.of(0.2)) {
            new NamesakeVisit(cluster, fleet, moving, chance.fork(), trace).run();
            becomesSame(9);
            referee.shownAsSaid();
        }
    }

    /**
     * A host loses power. At every moment, the other nodes list the instances whose clients wait for it, and so does a
     * node that starts meanwhile. Instances that died with the host disappear when the time for silent homes has
     * passed. Instances that died with an ended process are held after their lease, until the same time has passed.
     */
    private void fallSilent() {
        // Restarts that were planned during the faults have happened by then.
        kernel.runFor(Duration.ofSeconds(45));
        Machine silent = cluster.machines().stream()
                .max(Comparator.comparingLong(machine ->
                        fleet.stream().filter(client -> client.waitsAt(machine)).count()))
                .orElseThrow();
        dieWith(silent);
        List<FleetClient> waiting = referee.shownEverywhere();
        long began = kernel.now();
        trace.line(() -> silent + " loses power, in calm");
        silent.goDark();
        List<FleetClient> lostTheirNode = new ArrayList<>();
        kernel.observe(host -> {
            // No node can know that a client has moved from a crashed node to the silent host.
            waiting.removeIf(client -> lostTheirNode.contains(client) && client.isWaiting());
            referee.after(host);
            referee.listed(waiting);
        });
        kernel.runFor(Duration.ofSeconds(100));
        if (plan.nodes() > 2) {
            Machine another = cluster.machines().stream()
                    .filter(machine -> machine != silent)
                    .findFirst()
                    .orElseThrow();
            List<FleetClient> dead = dieWith(another);
            waiting.removeAll(dead);
            fleet.stream().filter(client -> client.waitsAt(another)).forEach(lostTheirNode::add);
            another.crash();
            kernel.runFor(Duration.ofSeconds(1));
            another.start(cluster);
            kernel.runFor(FleetClient.LEASE.plusSeconds(8));
            referee.held(dead);
        }
        kernel.runUntil(began + plan.silentHome().minusSeconds(2).toNanos());
        kernel.observe(referee::after);
        kernel.runFor(Duration.ofSeconds(15));
        referee.silentAreGone(plan.silentHome().plusSeconds(10).toNanos());
        silent.start(cluster);
        // The other process ended 100 s after the host.
        kernel.runUntil(began + plan.silentHome().plusSeconds(108).toNanos());
        becomesSame(9);
        referee.shownAsSaid();
    }

    /** Calls between running nodes fail for two leases. At every moment, each node lists all living instances. */
    private void failCalls() {
        List<FleetClient> living = referee.shownEverywhere();
        // A home cannot know that a client may renew at another node, if the load balancer has never sent it there.
        living.removeIf(client -> client.isBalanced() && !client.hasUsedAllOf(referee.lives()));
        faults.failCalls();
        kernel.observe(host -> {
            referee.after(host);
            referee.listed(living);
        });
        kernel.runFor(FleetClient.LEASE.multipliedBy(2));
        faults.heal();
        kernel.runFor(Duration.ofSeconds(30));
        kernel.observe(referee::after);
        becomesSame(9);
    }

    /** Ends one client, if this node is the home of several. */
    private List<FleetClient> dieWith(Machine home) {
        List<FleetClient> dead = fleet.stream()
                .filter(client -> client.isAlive() && referee.isHome(home, client))
                .skip(1)
                .limit(1)
                .toList();
        dead.forEach(FleetClient::die);
        return dead;
    }

    /** Starts a node in calm. It may report that it is ready only when it shows what the others show. */
    private void startAnew() {
        if (plan.selfPreservation()) {
            // Self-preservation would hold its instances for ever.
            return;
        }
        List<FleetClient> shown = referee.shownEverywhere();
        Machine machine = chance.oneOf(cluster.machines());
        machine.crash();
        kernel.runFor(Duration.ofSeconds(1));
        // A restart that was planned during the faults may have happened first.
        NodeLife early = machine.life();
        NodeLife started = early == null ? machine.start(cluster) : early;
        kernel.observe(host -> {
            referee.after(host);
            referee.knowsIfReady(started, shown);
        });
        kernel.runFor(Duration.ofSeconds(15));
        kernel.observe(referee::after);
    }

    /**
     * Waits until all nodes hold the same records. Renewals continue and homes move, so this need not be so at a fixed
     * time.
     */
    private void becomesSame(int seconds) {
        for (int second = 0; second < seconds && !referee.isSameEverywhere(); second++) {
            kernel.runFor(Duration.ofSeconds(1));
        }
        referee.sameEverywhere();
    }

    /** Checks that every node receives an operator's changes in calm, and their removal. */
    private void operate(FleetClient client) {
        Machine here = chance.oneOf(cluster.machines());
        Machine there = chance.oneOf(cluster.machines());
        here.replica().clearStatus(client.key(), InstanceStatus.UP, OptionalLong.empty(), RequestOrigin.CLIENT);
        kernel.runFor(Duration.ofSeconds(3));
        here.replica()
                .setStatus(client.key(), InstanceStatus.OUT_OF_SERVICE, OptionalLong.empty(), RequestOrigin.CLIENT);
        there.replica().putMetadata(client.key(), Map.of("note", "calm"), RequestOrigin.CLIENT);
        kernel.runFor(Duration.ofSeconds(3));
        referee.everywhere(
                client,
                "the override",
                shown -> shown.status() == InstanceStatus.OUT_OF_SERVICE
                        && shown.overriddenStatus() == InstanceStatus.OUT_OF_SERVICE);
        referee.everywhere(
                client,
                "the metadata",
                shown -> "calm".equals(shown.encoded().instance().metadata().get("note")));
        there.replica().clearStatus(client.key(), InstanceStatus.UP, OptionalLong.empty(), RequestOrigin.CLIENT);
        kernel.runFor(Duration.ofSeconds(3));
        referee.everywhere(
                client,
                "the override's end",
                shown -> shown.status() == InstanceStatus.UP && shown.overriddenStatus() == InstanceStatus.UNKNOWN);
    }

    private static void releaseProtection(NodeLife life) {
        life.replica().expiry().releaseProtection(Namespace.PUBLIC);
        life.replica().expiry().releaseSilentHomes();
    }
}
