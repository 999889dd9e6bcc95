package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that takes steps. It skips a step whose result the docs leave open, so any part of a sequence is a sequence
 * too. Steps for different instances share a second and a comparison. All times are seconds.
 */
final class SequenceRun implements Run {
    private static final int GRACE = 20;
    private static final int LAG = 3;

    /** A Nacos client notices the end of its connection, connects, and repeats its requests. */
    private static final int RECONNECTION = 5;

    private static final int LONGEST_START = 30;

    /** Within this many seconds, each client renews, and registers again if a node asks it to. */
    private static final int RENEWAL = 10;

    /** Self-preservation lets five instances go in a minute. */
    private static final int FEW = 5;

    /** That minute, and a lease. */
    private static final int DEATH_COUNTS = 100;

    private static final int SHORTEST_LEASE = 15;

    /** A new id can replace an instance that dies within this time. */
    private static final int COUNTS_AS_NEW = 43;

    private final List<Step> taken = new ArrayList<>();

    private final VirtualCluster cluster;
    private final CheckedPort port = new CheckedPort();
    private final Map<Integer, Address> addresses = new TreeMap<>();
    private final Comparison comparison;
    private final Set<Address> uncompared = new HashSet<>();
    private final List<Long> deaths = new ArrayList<>();
    private @Nullable Stop stop;
    private boolean isHolding;
    private long lastNewId = Integer.MIN_VALUE;
    private long reconnectedBy;
    private long lastStart;

    private record Stop(VirtualNode node, long second, boolean isKill) {}

    SequenceRun(Sequence sequence, Path folder) {
        cluster = new VirtualCluster(folder, sequence.nodes());
        cluster.members().forEach(VirtualNode::serveAllProtocols);
        cluster.set(
                "proxies.restart-grace=" + GRACE + "s",
                "health.enabled=true",
                "health.checks=*: none",
                "fallback=dev=public",
                "fallback-except-persistent=false");
        comparison = new Comparison(cluster, addresses.values(), sequence.namespaces());
    }

    /** Instance 0 stays UP with the weight 1, so that {@code dev} always borrows, and SRV weights have a unit. */
    @Override
    public void start() {
        cluster.members().forEach(VirtualNode::start);
        passUntilReady();
        address(0).take(Step.parse("register by=NATIVE persistent"), cluster.member("a"));
        comparison.noteUsable();
    }

    Tally tally() {
        return comparison.tally;
    }

    Address address(int number) {
        return addresses.computeIfAbsent(number, absent -> new Address(number, cluster, port));
    }

    @Override
    public List<Step> taken() {
        return taken;
    }

    @Override
    public boolean take(Step step) {
        if (!allows(step)) {
            return false;
        }
        Address address = address(step.instance());
        if (step.instance() == 0 ? !uncompared.isEmpty() : uncompared.contains(address)) {
            compare();
            return take(step);
        }
        taken.add(step);
        // Puts the step between the log lines of the nodes.
        System.out.printf("%4d s  %s%n", cluster.second(), step);
        switch (step.verb()) {
            case WAIT -> pass(step.number("seconds", 1));
            case STOP -> stopOne(node(step), step.has("kill"));
            case START -> startOne(step);
            case RESTART_ALL -> restartAll(step);
            case SPLIT -> split(node(step));
            case REJOIN -> rejoin();
            case MANY_DIE -> killMany();
            case EVICT_HELD -> evictHeld();
            default -> change(address, step);
        }
        if (step.instance() == 0) {
            compare();
        }
        return true;
    }

    private boolean allows(Step step) {
        Address address = address(step.instance());
        deaths.removeIf(second -> second < cluster.second() - DEATH_COUNTS);
        Split split = comparison.split;
        boolean isCalm = stop == null && !isHolding && split == null;
        return switch (step.verb()) {
            case WAIT -> step.number("seconds", 1) > 0;
            case SPLIT -> isCalm && cluster.members().size() > 2;
            case REJOIN -> split != null;
            case STOP -> isCalm && cluster.members().size() > 1;
            case START -> stop != null;
            case CUT, HEAL, RESTART -> false;
            case RESTART_ALL -> !isHolding && split == null;
            case MANY_DIE -> isCalm;
            case EVICT_HELD -> isHolding;
            default ->
                address.allows(step)
                        && (split == null || split.allows(address, step, node(step), cluster.second()))
                        && (isHolding ? address.model.isListed() : deaths.size() < FEW || !leavesLease(address, step));
        };
    }

    /** Whether the step leaves a lease that no client renews. */
    private static boolean leavesLease(Address address, Step step) {
        InstanceModel model = address.model;
        return step.verb() == Step.Verb.CRASH
                ? !model.status.isPersistent && model.kind() != InstanceWriter.Kind.LONG_LEASE
                : step.verb() == Step.Verb.CHANGE_MODE
                        && model.status.isPersistent
                        && address.process().isEmpty();
    }

    private VirtualNode node(Step step) {
        List<VirtualNode> nodes = new ArrayList<>(cluster.members());
        Collections.rotate(nodes, 'a' - step.text("at", "a").charAt(0));
        return nodes.stream().filter(VirtualNode::isRunning).findFirst().orElseThrow();
    }

    private void change(Address address, Step step) {
        if (leavesLease(address, step)) {
            deaths.add(cluster.second());
        }
        if (!address.model.isListed() || step.verb() == Step.Verb.CHANGE_MODE) {
            lastNewId = cluster.second();
        }
        boolean wasUnused = !comparison.mayBeUsed(address);
        if (comparison.split != null) {
            comparison.split.take(address, step, node(step));
            address.model.splitBegins();
        }
        address.take(step, node(step));
        addresses.values().forEach(this::protectIfDead);
        comparison.noteUsable();
        if (step.verb() == Step.Verb.CHANGE_MODE && wasUnused && !comparison.mayBeUsed(address)) {
            comparison.requireUnused(address);
        }
        uncompared.add(address);
    }

    private void protectIfDead(Address address) {
        if (isHolding && address.process().isEmpty()) {
            Moment replaced = lastNewId > cluster.second() - COUNTS_AS_NEW
                    ? Moment.NEVER.or(lastNewId + SHORTEST_LEASE)
                    : Moment.NEVER;
            // The end of a connection removes an instance, unless many end at once.
            boolean mayGoNow = address.model.kind() == InstanceWriter.Kind.NACOS_GRPC;
            address.model.protect(mayGoNow ? replaced.or(cluster.second()) : replaced);
        }
    }

    private void killMany() {
        for (VirtualNode node : cluster.members()) {
            for (int i = 0; i < 2 * FEW; i++) {
                InstanceBody body = InstanceBody.up("CROWD", node + "-" + i)
                        .with("leaseInfo", Map.of("renewalIntervalInSecs", 1, "durationInSecs", 3));
                node.send(node.port, VirtualNode.request("POST /eureka/apps/CROWD", body.json()))
                        .expect(204);
            }
        }
        // The earlier dead may expire before the crowd.
        addresses.values().stream()
                .filter(address -> address.process().isEmpty())
                .forEach(address -> address.model.protect(Moment.NEVER.or(cluster.second())));
        isHolding = true;
        pass(5);
    }

    private void evictHeld() {
        cluster.members().forEach(VirtualNode::evictHeld);
        isHolding = false;
        models().forEach(InstanceModel::protectionEnds);
    }

    private void split(VirtualNode node) {
        pass(RENEWAL);
        cluster.isolate(node);
        comparison.split = new Split(node, addresses.values(), lastStart, cluster.second());
        models().forEach(InstanceModel::splitBegins);
    }

    private void rejoin() {
        cluster.heal();
        passUntilReady();
        pass(LAG);
        comparison.split = null;
        models().forEach(InstanceModel::splitEnds);
    }

    private void stopOne(VirtualNode node, boolean isKill) {
        end(List.of(node), isKill);
        stop = new Stop(node, cluster.second(), isKill);
        models().forEach(InstanceModel::oneNodeStops);
        models().forEach(InstanceModel::homeMayChange);
        reconnectedBy = cluster.second() + RECONNECTION;
    }

    private void startOne(Step step) {
        VirtualNode node = Objects.requireNonNull(stop).node;
        if (step.has("new-disk")) {
            node.replaceDisk();
        }
        node.start();
        stop = null;
        passUntilReady();
        lastStart = cluster.second();
        models().forEach(InstanceModel::oneNodeStarts);
        models().forEach(InstanceModel::homeMayChange);
    }

    private void restartAll(Step step) {
        List<VirtualNode> order = new ArrayList<>(cluster.members());
        order.sort(Comparator.comparingInt(node -> step.text("order", "abc").indexOf(node.toString())));
        end(order.stream().filter(VirtualNode::isRunning).toList(), step.has("kill"));
        Stop first = Objects.requireNonNullElse(stop, new Stop(order.get(0), cluster.second(), false));
        boolean isFirstOutdated = first.node.equals(order.get(0)) && (stop != null || step.has("new-disk"));
        boolean keepsHolds = !(isFirstOutdated && step.has("gap"));
        models().forEach(model -> model.allNodesStop(first.second, first.isKill || step.has("kill"), keepsHolds));
        if (step.has("new-disk") && order.size() > 1) {
            first.node.replaceDisk();
        }
        stop = null;
        deaths.clear();
        pass(step.number("seconds", 1));
        long begin = cluster.second();
        order.get(0).start();
        pass(order.size() == 1 ? 0 : step.number("gap", 0));
        order.stream().skip(1).forEach(VirtualNode::start);
        passUntilReady();
        lastStart = cluster.second();
        Moment start = new Moment(begin, cluster.second());
        addresses
                .values()
                .forEach(address -> address.model.allNodesStarted(
                        start, GRACE, address.process().isPresent()));
    }

    /** A kill loses the changes of the last second, so the clients wait before it. */
    private void end(List<VirtualNode> nodes, boolean isKill) {
        if (isKill) {
            cluster.passSecond();
            models().forEach(InstanceModel::tick);
        }
        models().forEach(InstanceModel::nodeStops);
        nodes.forEach(isKill ? VirtualNode::kill : VirtualNode::stop);
    }

    private void passUntilReady() {
        long end = cluster.second() + LONGEST_START;
        while (!cluster.nodes().stream().allMatch(LocalNode::isReadyAndLinked)) {
            if (cluster.second() > end) {
                throw new AssertionError("the nodes do not become ready");
            }
            passSecond();
        }
        reconnectedBy = cluster.second() + RECONNECTION;
        comparison.forgetRoutes();
    }

    /** No reader reads meanwhile. A node would close a connection that is silent for long. */
    private void pass(int seconds) {
        if (seconds > 10) {
            comparison.disconnect();
            reconnectedBy = cluster.second() + seconds + RECONNECTION;
        }
        for (int i = 0; i < seconds; i++) {
            passSecond();
        }
    }

    private void passSecond() {
        addresses.values().forEach(address -> address.process().ifPresent(InstanceWriter::tick));
        comparison.noteUsable();
        cluster.passSecond();
        port.acceptAll();
        models().forEach(InstanceModel::tick);
        comparison.noteUsable();
    }

    private Stream<InstanceModel> models() {
        return addresses.values().stream().map(address -> address.model);
    }

    @Override
    public void compare() {
        comparison.awaitAgreement(LAG + (cluster.second() < reconnectedBy ? RECONNECTION : 0), this::passSecond);
        uncompared.clear();
    }

    @Override
    public void close() {
        try (port) {
            cluster.close();
        } finally {
            comparison.disconnect();
            addresses.values().forEach(address -> address.process().ifPresent(InstanceWriter::crash));
            cluster.members().forEach(VirtualNode::releasePorts);
        }
    }
}
