package io.rollcall.server.conformance.readers;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.crashes.Crash;
import io.rollcall.server.node.VirtualDns;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.registry.persistent.MemoryStore;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The faults. Each begins and ends with three ready nodes. All times are seconds. */
enum ClusterFault {
    KILL(run -> run.disturb(() -> restart(run, VirtualNode::kill))),
    STOP(run -> run.disturb(() -> restart(run, VirtualNode::stop))),
    PAUSE(run -> run.disturb(() -> pause(run))),
    SPLIT(ClusterFault::split),
    ONE_WAY(ClusterFault::blockOneWay),
    /** The nodes remember their peers' addresses, so the usual deadlines apply even while DNS is down. */
    DNS_OUTAGE(run -> withoutDns(run, () -> run.pass(20, 35))),
    RESTART_WITHOUT_DNS(run -> run.disturb(() -> withoutDns(run, () -> {
        restart(run, VirtualNode::kill);
        run.pass(35, 45);
    }))),
    LOST_CONNECTION(run -> run.disturb(() -> loseConnections(run))),
    ROLLING_RESTART(run -> run.disturb(() -> roll(run))),
    STOP_OF_ALL(run -> run.disturb(() -> stopAll(run))),
    KILL_OF_ALL(run -> run.disturb(() -> killAll(run))),
    OUTDATED_LISTS(OverlappingFaults::returnWithOutdatedLists),
    NEW_DISK(OverlappingFaults::returnWithNewDisk),
    RESTART_IN_SPLIT(OverlappingFaults::restartInSplit),
    LATE_WRITES(OverlappingFaults::deliverLateWrites),
    DAMAGED_MEMBER(run -> run.disturb(() -> damage(run))),
    DIVERGED_MEMBER(ClusterFault::diverge),
    LOST_HOST(ClusterFault::loseHost),
    /** No node is disturbed, so all deadlines hold. */
    MANY_DIE(ClusterFault::killMany),
    CRASHES(ClientFaults::crashInEachWay),
    FIREWALLS(ClientFaults::closeFirewalls),
    BACK_OFF(ClientFaults::backOff);

    /** More than the five that self-preservation lets go, and fewer than half of the service. */
    private static final int MANY = 7;

    @SuppressWarnings("ImmutableEnumChecker") // The scripts have no state.
    final Consumer<FaultRun> script;

    ClusterFault(Consumer<FaultRun> script) {
        this.script = script;
    }

    private static void restart(FaultRun run, Consumer<VirtualNode> end) {
        VirtualNode node = run.anyNode();
        end.accept(node);
        run.act(InstanceAction.REPLACE);
        run.pass(2, 40);
        node.start();
    }

    /** Registrations wait in the sockets of the paused node, while their clients move. */
    private static void pause(FaultRun run) {
        VirtualNode node = nodeOfConnection(run, false);
        node.pause();
        run.writers().forEach(writer -> InstanceAction.UPDATE.run(run, writer));
        run.pass(20, 45);
        node.wake();
    }

    /** Clients reach both sides. Those of drained instances change sides. */
    private static void split(FaultRun run) {
        // In five or six renewals, most clients that spread them reach each node.
        run.pass(25, 25);
        run.drainOneOfEachKind();
        run.disturb(() -> {
            run.isolate(nodeOfConnection(run, true));
            run.pass(0, 8);
            run.writers().stream()
                    .filter(run.truth::isDrained)
                    .forEach(writer -> InstanceAction.DISCONNECT.run(run, writer));
            run.pass(35, 55);
            run.cluster.heal();
        });
    }

    private static void blockOneWay(FaultRun run) {
        run.pass(25, 25);
        run.disturb(() -> {
            run.blockOneWay(run.anyNode());
            run.pass(35, 55);
            run.cluster.heal();
        });
    }

    private static void withoutDns(FaultRun run, Runnable step) {
        run.cluster
                .members()
                .forEach(node -> node.setDns(run.any(List.of(VirtualDns.State.FAILS, VirtualDns.State.HANGS))));
        step.run();
        run.cluster.members().forEach(node -> node.setDns(VirtualDns.State.ANSWERS));
    }

    /** Returns a node at which a drained or a serving instance has its gRPC connection, if there is one. */
    private static VirtualNode nodeOfConnection(FaultRun run, boolean isDrained) {
        return run.writers().stream()
                .filter(writer ->
                        writer.kind == InstanceWriter.Kind.NACOS_GRPC && run.truth.isDrained(writer) == isDrained)
                .flatMap(writer -> writer.node().stream())
                .findFirst()
                .orElseGet(run::anyNode);
    }

    private static void loseConnections(FaultRun run) {
        run.writers().forEach(writer -> InstanceAction.DISCONNECT.run(run, writer));
        run.withoutReaders(() -> {
            run.act(InstanceAction.REPLACE);
            run.pass(1, 20);
        });
    }

    static void roll(FaultRun run) {
        for (VirtualNode node : run.shuffled(run.cluster.members())) {
            node.stop();
            run.act(InstanceAction.REPLACE);
            run.pass(1, 5);
            node.start();
            run.passUntilReady();
            run.pass(0, 4);
        }
    }

    /** Only the write at the stop can keep this drain. */
    private static void stopAll(FaultRun run) {
        InstanceAction.drain(
                run,
                run.any(run.writers().stream()
                        .filter(writer -> !run.truth.isDrained(writer))
                        .toList()));
        restartAll(run, VirtualNode::stop);
    }

    /** A node writes its list about a second after a change, so a kill of all nodes loses later changes. */
    private static void killAll(FaultRun run) {
        run.passQuietly(2);
        restartAll(run, VirtualNode::kill);
    }

    /** The first node starts alone. The others follow while it looks for them, or after it has given up. */
    static void restartAll(FaultRun run, Consumer<VirtualNode> end) {
        run.truth.lastListsAreUsed();
        run.shuffled(run.cluster.members()).forEach(end);
        for (VirtualNode node : run.shuffled(run.cluster.members())) {
            run.pass(1, 16);
            node.start();
        }
    }

    /** The subscribers move three times, so that each of them comes to the damaged member. */
    private static void damage(FaultRun run) {
        VirtualNode node = run.anyNode();
        node.kill();
        run.pass(1, 5);
        node.startWithOwnStore(run.any(List.of(MemoryStore.Fault.FAILED, MemoryStore.Fault.JOINING)));
        run.pass(11, 15);
        for (int i = 0; i < run.cluster.members().size(); i++) {
            run.withoutReaders(() -> {});
            run.pass(5, 8);
        }
        node.stop();
        run.pass(1, 5);
        node.start();
    }

    /** The store of a running member stops. Its readers must move, and follow the changes before anybody repairs it. */
    private static void diverge(FaultRun run) {
        VirtualNode node = run.readNode();
        run.disturb(node::diverge);
        run.writers().stream()
                .filter(writer -> writer.kind == InstanceWriter.Kind.NATIVE)
                .limit(1)
                .forEach(writer -> InstanceAction.REPLACE.run(run, writer));
        run.pass(5, 10);
        run.disturb(() -> {
            node.stop();
            run.pass(1, 5);
            node.start();
        });
    }

    /** Many providers of one node die at once. The operator evicts them when self-preservation has held them a while. */
    private static void killMany(FaultRun run) {
        VirtualNode node = run.anyNode();
        List<InstanceWriter> many = Stream.generate(() -> run.start(InstanceWriter.Kind.NACOS_GRPC, node))
                .limit(MANY)
                .toList();
        run.passQuietly(35);
        many.forEach(writer -> run.crash(writer, Crash.KILLED));
        run.holdAndEvict();
        run.suspendCrashes();
    }

    /** A host loses its power, with a node and some of that node's clients. No connection is refused. */
    private static void loseHost(FaultRun run) {
        VirtualNode node = run.anyNode();
        List<InstanceWriter> onHost = Stream.of(
                        InstanceWriter.Kind.EUREKA, InstanceWriter.Kind.NACOS_HTTP, InstanceWriter.Kind.NACOS_GRPC)
                .map(kind -> run.start(kind, node))
                .toList();
        run.passQuietly(15);
        run.disturb(() -> {
            run.cluster.isolate(node);
            node.kill();
            onHost.forEach(writer -> run.crash(writer, Crash.LOST_POWER));
        });
        run.holdAndEvict();
        run.disturb(() -> {
            run.cluster.heal();
            node.start();
        });
    }
}
