package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.DirectWriter;
import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.clients.NodeChoice;
import io.rollcall.server.conformance.readers.crashes.Crash;
import io.rollcall.server.conformance.readers.sequences.RegionModel.State;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.node.VirtualNode.Link;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Two regions that fall back on each other, or join each other. The west has one node. Instances 1 and 2 are in the east, and 3 and 4 in the west;
 * 4 has the address of 1. Each step lasts until the docs say that its result shows. All times are seconds.
 */
final class RegionRun implements Run {
    /** A poll in each direction, the reports of the peers, and the readers' own lag. */
    private static final int LAG = 7;

    private static final int LEASE = 30;

    /** The time for which a copy keeps its rank. */
    private static final int PATIENCE = 10;

    /** A new instance can replace one that dies within this time. */
    private static final int COUNTS_AS_NEW = 43;

    /** This long after a restart, each client has renewed at its new home for a lease. */
    private static final int SETTLING = LEASE + 2 * InstanceWriter.RENEWAL_SECONDS;

    /** Readers read in each of the first and last seconds of a wait, and at this interval between them. */
    private static final int READ_INTERVAL = 4;

    private final List<Step> taken = new ArrayList<>();
    private final VirtualTime time = new VirtualTime();
    private final Region east;
    private final Region west;
    private final List<Region> both;
    private long lastArrival;
    private long lastStart = -SETTLING;

    RegionRun(Sequence sequence, Path folder) {
        boolean joins = sequence.namespaces().contains("joined");
        east = new Region("east", sequence.nodes(), new RegionModel(joins), folder, time);
        west = new Region("west", 1, new RegionModel(joins), folder, time);
        both = List.of(east, west);
    }

    @Override
    public void start() {
        both.forEach(region -> region.startWithFallback(other(region)));
        both.forEach(region -> region.cluster.start());
        both.forEach(Region::addFixedEntries);
        settle(east, 2);
    }

    private Region other(Region region) {
        return region.equals(east) ? west : east;
    }

    @Override
    public List<Step> taken() {
        return taken;
    }

    @Override
    public boolean take(Step step) {
        Region region = step.has("west") || step.instance() > 2 ? west : east;
        String ip = "10.0.1." + (step.instance() == 4 ? 1 : step.instance());
        if (!allows(step, region, region.model.own.get(ip))) {
            return false;
        }
        taken.add(step);
        // Puts the step between the log lines of the nodes.
        System.out.printf("%4d s  %s%n", east.cluster.second(), step);
        List<VirtualNode> nodes = region.cluster.members();
        VirtualNode node = nodes.get((step.text("at", "a").charAt(0) - 'a') % nodes.size());
        int seconds = switch (step.verb()) {
            case CRASH -> crash(region, ip, step);
            case CUT -> cut(region, step.has("at") ? List.of(node) : nodes, step);
            case HEAL -> {
                nodes.forEach(each -> region.link(each, Link.OPEN));
                yield 0;
            }
            case SPLIT -> {
                region.cluster.isolate(node);
                pass(LEASE / 2);
                region.cluster.heal();
                yield 0;
            }
            case RESTART -> restart(region, node, step);
            case RESTART_ALL -> restartAll(region, step);
            default -> {
                change(region, ip, node, step);
                yield 0;
            }
        };
        settle(region, seconds + LAG);
        return true;
    }

    /** The docs leave open which held instance a new one replaces, and which region borrows if both hold the service. */
    private boolean allows(Step step, Region region, @Nullable State state) {
        int nodes = region.cluster.members().size();
        boolean isHeld = state == State.HELD || state == State.DEAD;
        return switch (step.verb()) {
            case REGISTER -> isHeld || (state == null && !region.hasHeld());
            case CRASH ->
                state == State.LIVING
                        && ((region.holding.isEmpty() && !step.has("how"))
                                || !other(region).hasHeld());
            case CANCEL, DRAIN -> state == State.LIVING;
            case REMOVE_OVERRIDE -> state == State.DRAINED || isHeld;
            case EUREKA_METADATA -> isHeld;
            case SPLIT -> nodes > 1 && region.model.linked.size() == nodes;
            case MANY_DIE -> region.holding.size() < nodes;
            case EVICT_HELD -> !region.holding.isEmpty() || region.hasHeld();
            case CUT -> !region.model.linked.isEmpty();
            case HEAL -> region.model.linked.size() < nodes;
            case RESTART -> nodes > 1;
            case RESTART_ALL -> true;
            default -> false;
        };
    }

    private void change(Region region, String ip, VirtualNode node, Step step) {
        Map<String, State> own = region.model.own;
        String override = " /api/v1/instances/ORDERS/" + ip + ":8080/override";
        switch (step.verb()) {
            case REGISTER -> {
                InstanceWriter process = new DirectWriter(
                        "ORDERS",
                        ip,
                        NodeChoice.sticky(
                                region.cluster, region.cluster.members().indexOf(node)),
                        true);
                region.ports.set(ip, Result.ACCEPTED);
                region.hung.remove(ip);
                process.register();
                region.processes.put(ip, process);
                own.put(ip, State.LIVING);
                lastArrival = east.cluster.second();
            }
            case CANCEL -> {
                Objects.requireNonNull(region.processes.remove(ip)).cancel();
                own.remove(ip);
            }
            case DRAIN -> {
                node.send("PUT" + override + "?status=OUT_OF_SERVICE");
                own.put(ip, State.DRAINED);
            }
            case REMOVE_OVERRIDE -> {
                node.send("DELETE" + override);
                own.replace(ip, State.DRAINED, State.LIVING);
            }
            case EUREKA_METADATA ->
                node.send("PUT /eureka/apps/ORDERS/" + ip + ":8080/metadata?owner=" + taken.size())
                        .expect(200);
            case MANY_DIE -> region.killMany();
            default -> {
                region.cluster.members().forEach(VirtualNode::evictHeld);
                region.holding.clear();
                own.keySet().removeAll(region.model.with(State.HELD, State.DEAD));
            }
        }
    }

    private int crash(Region region, String ip, Step step) {
        pass((int) (lastStart + SETTLING - east.cluster.second()));
        if (region.model.own.size() > 1 && !region.holding.isEmpty()) {
            pass((int) (lastArrival + COUNTS_AS_NEW - east.cluster.second()));
        }
        InstanceWriter process = Objects.requireNonNull(region.processes.remove(ip));
        // The result of a connect must show before the lease ends.
        process.resume();
        long leaseEnd = east.cluster.second() + LEASE;
        Crash how = Crash.valueOf(step.text("how", "HUNG"));
        State state = how == Crash.KILLED ? State.DEAD : State.HELD;
        region.ports.set(ip, how.port);
        if (how.closesConnection) {
            process.crash();
        }
        if (how.port == Result.ACCEPTED) {
            region.hung.add(ip);
        } else if (how.closesConnection) {
            region.model.own.put(ip, state);
            settle(region, LAG + (how.port == Result.UNANSWERED ? 2 : 0));
        }
        region.model.own.compute(ip, (same, before) -> region.holding.contains(process.lastNode()) ? state : null);
        return (int) (leaseEnd - east.cluster.second());
    }

    private int cut(Region region, List<VirtualNode> nodes, Step step) {
        List<VirtualNode> linked = nodes.stream()
                .filter(node -> region.model.linked.contains(node.toString()))
                .toList();
        linked.forEach(node -> region.link(node, Link.CUT));
        if (!step.has("short")) {
            return PATIENCE + LAG;
        }
        pass(3);
        linked.forEach(node -> region.link(node, Link.OPEN));
        return 0;
    }

    /** The instances that the node has held keep their holds and skips for longer than a lease. */
    private int restart(Region region, VirtualNode node, Step step) {
        end(node, step);
        if (step.has("new-disk")) {
            node.replaceDisk();
        }
        pass(1);
        node.start();
        lastArrival = east.cluster.second();
        lastStart = east.cluster.second();
        // Only the files of the last home say that a port has accepted.
        region.hung.forEach(ip -> region.ports.set(ip, Result.REFUSED));
        region.hung.clear();
        region.holding.remove(node);
        region.hasHeldThroughRestart = region.hasHeld();
        return region.hasHeld() ? LEASE : PATIENCE;
    }

    private int restartAll(Region region, Step step) {
        region.cluster.members().forEach(node -> end(node, step));
        region.holding.clear();
        if (step.has("long")) {
            region.model.isDown = true;
            settle(region, PATIENCE + LAG);
            region.model.isDown = false;
        }
        pass(1);
        region.cluster.members().forEach(VirtualNode::start);
        lastArrival = east.cluster.second() + PATIENCE;
        lastStart = east.cluster.second();
        boolean mayConnectAtOnce = region.hasHeldThroughRestart;
        region.hasHeldThroughRestart = false;
        if (!region.hasHeld()) {
            return PATIENCE;
        }

        if (mayConnectAtOnce) {
            follow(region);
        } else {
            settle(region, PATIENCE + LAG);
        }
        region.model.own.replaceAll(
                (ip, state) -> state == State.HELD && !region.hung.contains(ip) ? State.DEAD : state);
        return mayConnectAtOnce ? LEASE + LAG : LEASE - PATIENCE;
    }

    private static void end(VirtualNode node, Step step) {
        if (step.has("kill")) {
            node.kill();
        } else {
            node.stop();
        }
    }

    /** Gives the nodes that time to follow a change, and half a lease more if a skip begins. */
    private void settle(Region changed, int seconds) {
        follow(changed);
        boolean beginsSkip = changed.model.endWaits();
        if (beginsSkip) {
            follow(changed);
        }
        pass(seconds + (beginsSkip ? LEASE / 2 : 0));
        compare();
    }

    /** Lets the models read each other, beginning with the changed region. */
    private void follow(Region changed) {
        changed.noteCallable();
        for (Region region : List.of(changed, other(changed), changed, other(changed))) {
            region.follow(other(region));
        }
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (Region region : both) {
                region.processes.values().forEach(InstanceWriter::tick);
                region.ports.attachTo(region.cluster);
                region.cluster.settle();
            }
            time.pass(Duration.ofSeconds(1));
            if (second < 2 || second >= seconds - 2 || second % READ_INTERVAL == 0) {
                both.forEach(Region::read);
            }
        }
    }

    @Override
    public void compare() {
        both.forEach(Region::requireAgreement);
    }

    @Override
    public void close() {
        try (west) {
            east.close();
        }
    }
}
