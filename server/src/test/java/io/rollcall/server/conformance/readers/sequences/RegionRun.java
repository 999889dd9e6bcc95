package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.sequences.RegionModel.State;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.node.VirtualNode.Link;
import io.rollcall.server.node.VirtualTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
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

    /** Readers read in each of the first and last seconds of a wait, and at this interval between them. */
    private static final int READ_INTERVAL = 4;

    private final List<Step> taken = new ArrayList<>();
    private final VirtualTime time = new VirtualTime();
    private final Region east;
    private final Region west;
    private final List<Region> both;
    private long lastArrival;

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
        if (Set.of(Step.Verb.SPLIT, Step.Verb.RESTART, Step.Verb.RESTART_ALL).contains(step.verb())) {
            // A cut-off node skips nothing, and an instance is not confirmed while its home is away.
            region.model.isSkipping = false;
            follow(region);
        }
        int seconds =
                switch (step.verb()) {
                    case CRASH -> crash(region, ip);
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
        return switch (step.verb()) {
            case REGISTER -> state == State.HELD || (state == null && !region.hasHeld());
            case CRASH ->
                state == State.LIVING
                        && (region.holding.isEmpty() || !other(region).hasHeld());
            case CANCEL, DRAIN -> state == State.LIVING;
            case REMOVE_OVERRIDE -> state == State.DRAINED || state == State.HELD;
            case EUREKA_METADATA -> state == State.HELD;
            case SPLIT -> nodes > 1 && region.model.linked.size() == nodes;
            case MANY_DIE -> region.holding.size() < nodes;
            case EVICT_HELD -> !region.holding.isEmpty();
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
                InstanceWriter process = InstanceWriter.Kind.EUREKA.create(
                        ip, region.cluster, region.cluster.members().indexOf(node), new Random(0));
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
                region.cluster.members().forEach(each -> each.send("DELETE /api/v1/protection")
                        .expect(204));
                region.holding.clear();
                own.values().removeIf(State.HELD::equals);
            }
        }
    }

    private int crash(Region region, String ip) {
        if (region.model.own.size() > 1 && !region.holding.isEmpty()) {
            pass((int) (lastArrival + COUNTS_AS_NEW - east.cluster.second()));
        }
        VirtualNode home =
                Objects.requireNonNull(region.processes.remove(ip)).node().orElseThrow();
        region.homes.put(ip, home);
        region.model.own.compute(ip, (same, living) -> region.holding.contains(home) ? State.HELD : null);
        return LEASE;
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

    /** The instances that the node has held go with their next lease, and stay held until then. */
    private int restart(Region region, VirtualNode node, Step step) {
        end(node, step);
        if (step.has("new-disk")) {
            node.replaceDisk();
        }
        pass(1);
        node.start();
        lastArrival = east.cluster.second();
        boolean hasHeld = region.holding.remove(node);
        region.model
                .own
                .entrySet()
                .removeIf(each -> each.getValue() == State.HELD && node.equals(region.homes.get(each.getKey())));
        return hasHeld ? LEASE : PATIENCE;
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
        if (!region.hasHeld()) {
            return PATIENCE;
        }
        region.model.own.replaceAll((ip, state) -> state == State.HELD ? State.REMEMBERED : state);
        settle(region, PATIENCE + LAG);
        region.model.own.values().removeIf(State.REMEMBERED::equals);
        return LEASE - PATIENCE;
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
        RegionModel model = changed.model;
        model.isSkipping &= model.canSkip();
        follow(changed);
        boolean beginsSkip = model.canSkip() && !model.isSkipping && !model.isDown;
        if (beginsSkip) {
            model.isSkipping = true;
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
