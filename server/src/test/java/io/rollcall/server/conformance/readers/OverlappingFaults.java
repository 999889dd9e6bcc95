package io.rollcall.server.conformance.readers;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.node.VirtualNode;
import java.util.ArrayList;
import java.util.List;

/** The scripts of the {@link ClusterFault}s in which a node misses changes before the next fault. All times are seconds. */
final class OverlappingFaults {
    /** The next node starts while the last one looks for peers, in its restart grace, or after every short lease. */
    private static final List<Integer> START_GAPS = List.of(1, 15, 45, 45);

    /** A running node has merged the records of a returning peer after this time. */
    private static final int MERGE = 5;

    private OverlappingFaults() {}

    /** One or two nodes miss changes. Then the others stop too, and all return in any order. */
    static void returnWithOutdatedLists(FaultRun run) {
        for (VirtualNode node : run.shuffled(run.cluster.members()).subList(0, run.any(List.of(1, 2)))) {
            run.disturb(() -> end(run, List.of(node)));
            changeEachKind(run);
        }
        run.disturb(() -> {
            endAll(run);
            startAll(run);
        });
    }

    /** All nodes stop, and one loses its disk. The rolling restart then lets the others copy from that node. */
    static void returnWithNewDisk(FaultRun run) {
        run.disturb(() -> {
            endAll(run);
            VirtualNode node = run.anyNode();
            run.cluster.note(node + " gets a new disk");
            node.replaceDisk();
            run.truth.lostDisk(node);
            startAll(run);
        });
        run.disturb(() -> ClusterFault.roll(run));
    }

    /** A client of a cut-off node dies, both sides take changes, and any of the nodes restart before the split ends. */
    static void restartInSplit(FaultRun run) {
        run.disturb(() -> {
            VirtualNode cutOff = run.anyNode();
            run.isolate(cutOff);
            run.shuffled(run.writers()).stream()
                    .filter(writer -> writer.staysSeconds() <= FaultRun.LEASE
                            && writer.lastNode().equals(cutOff))
                    .limit(1)
                    .forEach(writer -> InstanceAction.CRASH.run(run, writer));
            run.pass(10, 20);
            List<VirtualNode> nodes = run.shuffled(run.cluster.members()).subList(0, run.any(List.of(1, 2, 3)));
            end(run, nodes);
            run.truth.lastListsAreUsed();
            nodes.stream()
                    .filter(node -> run.runningNodes().stream().noneMatch(peer -> run.cluster.connects(node, peer)))
                    .forEach(run.truth::restartsCutOff);
            run.pass(1, 5);
            nodes.forEach(VirtualNode::start);
            run.pass(15, 50);
            run.cluster.heal();
        });
        // A node that restarts behind a split stays a silent home, whose dead instances its peers hold for ten minutes.
        run.holdAndEvict();
    }

    /**
     * Clients give up on a paused node, and restart with the same ids. Their drains and cancels arrive when the node wakes,
     * and again when it has caught up, as after packet loss.
     */
    static void deliverLateWrites(FaultRun run) {
        VirtualNode node = run.anyNode();
        List<byte[]> late = new ArrayList<>();
        List<InstanceWriter> clients =
                run.writers().stream().filter(writer -> !writer.kind.isNacos()).toList();
        run.disturb(() -> {
            node.pause();
            for (InstanceWriter writer : clients) {
                late.add(run.any(writer.shutdownRequests()));
                if (writer.node().filter(node::equals).isPresent()) {
                    writer.disconnect();
                }
                InstanceAction.RESTART.run(run, writer);
            }
            run.passQuietly(run.any(List.of(3, 20)));
            Runnable delivery = () -> late.forEach(request -> node.send(node.port, request));
            node.whenAwake(delivery);
            node.wake();
            run.passQuietly(MERGE);
            delivery.run();
        });
    }

    /** Ends the drained instance of each kind, and drains another one. Also replaces a client that never renews. */
    private static void changeEachKind(FaultRun run) {
        run.writers().stream()
                .filter(run.truth::isDrained)
                .forEach(writer -> run.any(List.of(InstanceAction.REPLACE, InstanceAction.RESTART))
                        .run(run, writer));
        InstanceAction.REPLACE.run(
                run,
                run.any(run.writers().stream()
                        .filter(writer -> writer.kind == InstanceWriter.Kind.LONG_LEASE)
                        .toList()));
        run.pass(1, 12);
        run.drainOneOfEachKind();
    }

    /** Stops or kills each node, once it has saved its changes. */
    private static void end(FaultRun run, List<VirtualNode> nodes) {
        run.passQuietly(2);
        nodes.forEach(node -> run.any(List.<Runnable>of(node::stop, node::kill)).run());
    }

    private static void endAll(FaultRun run) {
        run.truth.lastListsAreUsed();
        end(run, run.shuffled(run.runningNodes()));
    }

    /** A returning node must have what its running peers have, from its first answer on. */
    private static void startAll(FaultRun run) {
        for (VirtualNode node : run.shuffled(run.cluster.members())) {
            int gap = run.runningNodes().isEmpty() ? 1 : run.any(START_GAPS);
            run.pass(gap, gap);
            node.start();
            run.truth.merged(node, run.runningNodes());
            run.passQuietly(MERGE);
            run.runningNodes().forEach(peer -> run.truth.merged(peer, run.runningNodes()));
        }
    }
}
