package io.rollcall.benchmarks.scale;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.rollcall.benchmarks.Spread;
import io.rollcall.benchmarks.Table;
import io.rollcall.benchmarks.TableReport;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.Network;
import io.rollcall.replication.sim.NodeLife;
import io.rollcall.replication.sim.RequestObserver;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.sim.Trace;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/**
 * Measures clusters that are too large for this machine, with production replicas on the simulator's clock and network.
 * Messages, bytes and times are exact there, but processor time is meaningless. The mean network delay is 2 ms.
 */
final class Simulated {
    private static final Duration REST = Duration.ofSeconds(10);
    private static final Duration CHANGE_WINDOW = Duration.ofSeconds(3);
    private static final long STEP_NANOS = 200_000;
    private static final long TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();

    private final Kernel kernel = new Kernel();
    private final Network network;
    private final Cluster cluster;
    private long messages;
    private long bytes;

    private Simulated(int nodes) {
        Chance random = new Chance(nodes);
        network = new Network(kernel, random.fork(), Trace.off());
        network.tap(new RequestObserver() {
            @Override
            public void sent(NodeLife sender, Machine to, PeerRequest.Kind kind, byte[] request) {
                messages++;
                bytes += request.length;
            }

            @Override
            public void done(NodeLife sender, Machine to, PeerRequest.Kind kind, byte[] request, PeerReply reply) {
                if (reply instanceof PeerReply.Answered answered) {
                    bytes += answered.answer().length;
                }
            }
        });
        cluster = new Cluster(kernel, SimSettings.PRODUCTION, network);
        for (int number = 0; number < nodes; number++) {
            cluster.add("n" + number, random.fork());
        }
        cluster.machines().forEach(machine -> machine.start(cluster));
        kernel.runFor(Duration.ofSeconds(20));
    }

    static void run(ScaleSettings settings, TableReport report) {
        // A hundred nodes would log each of their ten thousand links.
        if (LoggerFactory.getLogger("io.rollcall.replication") instanceof Logger replication) {
            replication.setLevel(Level.WARN);
        }
        Table table = report.table(
                "simulated clusters, by nodes",
                "nodes",
                "messages/s of a node at rest",
                "bytes/s of a node at rest",
                "messages for a change",
                "bytes for a change",
                "all know a change after, ms",
                "all know again after 10 s apart, ms");
        for (int nodes : settings.simulated()) {
            System.err.println("simulating " + nodes + " nodes");
            new Simulated(nodes).measure(settings, table);
        }
        table.print();
    }

    private void measure(ScaleSettings settings, Table table) {
        int nodes = cluster.machines().size();
        long restMessages = messages;
        long restBytes = bytes;
        kernel.runFor(REST);
        double messagesAtRest = (double) (messages - restMessages) / REST.toSeconds();
        double bytesAtRest = (double) (bytes - restBytes) / REST.toSeconds();
        List<Double> changeMessages = new ArrayList<>();
        List<Double> changeBytes = new ArrayList<>();
        List<Double> known = new ArrayList<>();
        for (int round = 0; round < settings.rounds(); round++) {
            restMessages = messages;
            restBytes = bytes;
            long begun = kernel.now();
            register(cluster.machines().get(round % nodes), "i" + round);
            known.add(untilAllKnow("i" + round) / 1e6);
            kernel.runUntil(begun + CHANGE_WINDOW.toNanos());
            changeMessages.add(messages - restMessages - messagesAtRest * CHANGE_WINDOW.toSeconds());
            changeBytes.add(bytes - restBytes - bytesAtRest * CHANGE_WINDOW.toSeconds());
        }
        table.row(
                nodes,
                messagesAtRest / nodes,
                bytesAtRest / nodes,
                Spread.of(changeMessages).median(),
                Spread.of(changeBytes).median(),
                Spread.of(known).median(),
                healed());
    }

    private void register(Machine at, String id) {
        Instance instance = InstanceFixtures.up(id).withLastDirtyTimestamp(Machine.START_MILLIS);
        replica(at).register(Instances.registered(instance), RequestOrigin.CLIENT);
    }

    private static Replica replica(Machine machine) {
        return Objects.requireNonNull(machine.life(), "it runs").replica();
    }

    /** Runs until all nodes know an instance, and returns the time in nanoseconds. */
    private long untilAllKnow(String id) {
        InstanceKey key = InstanceFixtures.key(id);
        long begun = kernel.now();
        while (!cluster.machines().stream().allMatch(machine -> replica(machine).get(key) != null)) {
            if (kernel.now() - begun > TIMEOUT_NANOS) {
                throw new IllegalStateException("a simulated node did not receive " + id + " within a minute");
            }
            kernel.runUntil(kernel.now() + STEP_NANOS);
        }
        return kernel.now() - begun;
    }

    /**
     * Separates the two halves of the cluster for 10 s while an instance registers in each. Returns the time in
     * milliseconds until all nodes know both after the network is restored.
     */
    private double healed() {
        List<Machine> machines = cluster.machines();
        Machine last = machines.get(machines.size() - 1);
        for (int left = 0; left < machines.size() / 2; left++) {
            for (int right = machines.size() / 2; right < machines.size(); right++) {
                network.cut(machines.get(left), machines.get(right));
                network.cut(machines.get(right), machines.get(left));
            }
        }
        register(machines.get(0), "left");
        register(last, "right");
        kernel.runFor(Duration.ofSeconds(10));
        network.heal();
        long begun = kernel.now();
        untilAllKnow("left");
        untilAllKnow("right");
        return (kernel.now() - begun) / 1e6;
    }
}
