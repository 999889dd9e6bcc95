package io.rollcall.server.conformance.readers;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.crashes.Crash;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The scripts of the {@link ClusterFault}s in which a home must tell dead clients from living ones. All times are seconds. */
final class ClientFaults {
    /** A new client has renewed once, and its home has connected to it. */
    private static final int SETTLING = 13;

    private ClientFaults() {}

    /**
     * Clients of one node crash in each way. Neither an operator nor a restart revives them, but a renewal does.
     * No operator evicts them, so their skips must also outlast the following faults.
     */
    static void crashInEachWay(FaultRun run) {
        VirtualNode node = run.anyNode();
        // The renewals of this client follow those of the others by 2 s, and so make them late.
        run.startDirect(node, true);
        run.passQuietly(InstanceWriter.RENEWAL_SECONDS - 2);
        List<InstanceWriter> clients = Stream.of(Crash.values())
                .map(crash -> run.startDirect(node, true))
                .toList();
        InstanceWriter closing = run.startDirect(node, false);
        InstanceWriter displaced = run.startDirect(node, run.any(List.of(true, false)));
        run.passQuietly(SETTLING);

        List<Crash> crashes = run.shuffled(List.of(Crash.values()));
        clients.forEach(client -> run.crash(client, crashes.get(clients.indexOf(client))));
        run.crash(closing, Crash.KILLED);
        run.crash(displaced, run.any(List.of(Crash.BEHIND_SIDECAR, Crash.HUNG)));
        run.truth.deadMayBeHeld();
        run.suspendCrashes();
        run.withOtherApplicationAt(displaced, () -> {
            run.passQuietly(15);
            Stream.concat(clients.stream(), Stream.of(closing, displaced))
                    .filter(run.truth::isSkipped)
                    .forEach(client -> edit(run, node, client));
            run.passQuietly(11);
            run.resume(run.any(clients));
            run.passQuietly(Truth.LAG);
        });
        run.disturb(run.any(List.<Runnable>of(() -> ClusterFault.roll(run), () -> restart(run, node))));
    }

    /** At the home, each of these requests would renew the lease of a living instance. */
    private static void edit(FaultRun run, VirtualNode home, InstanceWriter client) {
        run.cluster.note(client + " is drained and undrained, and gets metadata");
        run.truth.drainedBriefly(client);
        home.send("PUT " + client.path() + "/override?status=OUT_OF_SERVICE").expect(204);
        home.send("DELETE " + client.path() + "/override").expect(204);
        home.send("PUT /eureka/apps/ORDERS/" + client.address + ":8080/metadata?owner=anna")
                .expect(200);
    }

    /** No process ends, so no instance may be held. */
    static void closeFirewalls(FaultRun run) {
        VirtualNode node = run.anyNode();
        List<InstanceWriter> clients = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            clients.add(run.startDirect(node, i % 2 == 0));
            run.passQuietly(2);
        }
        run.withOtherApplicationAt(run.any(clients), () -> run.passQuietly(SETTLING));

        Result blocked = run.any(List.of(Result.REFUSED, Result.UNANSWERED));
        // A node cannot tell a firewall from a lost host if the client keeps no connection.
        List<InstanceWriter> keeping = List.of(clients.get(0), clients.get(2));
        run.cluster.note("connects to the new clients with kept connections are " + blocked);
        keeping.forEach(client -> run.ports.set(client.address, blocked));
        run.passQuietly(InstanceWriter.RENEWAL_SECONDS + 2);
        run.ports.blockAll(blocked);
        // The shortest lease must not end, and Nacos clients beat every 5 of its 15 s.
        run.passWithoutWriters(9);
        run.checkOperators();
        run.ports.blockAll(null);
        keeping.forEach(client -> run.ports.set(client.address, Result.ACCEPTED));
        run.passQuietly(InstanceWriter.RENEWAL_SECONDS);
    }

    /** Clients back off for longer than their leases while their home restarts. They keep their listings and drains. */
    static void backOff(FaultRun run) {
        VirtualNode node = run.anyNode();
        List<InstanceWriter> clients = Stream.generate(() -> run.start(InstanceWriter.Kind.EUREKA, node))
                .limit(3)
                .toList();
        InstanceAction.drain(run, run.any(clients));
        run.passQuietly(Truth.LAG + 1);
        clients.forEach(client -> fallSilent(run, client));
        run.disturb(() -> restart(run, node));

        // One renewal gets through, and gives the instance a new home.
        run.resume(clients.get(0));
        run.passQuietly(Truth.LAG);
        fallSilent(run, clients.get(0));
        run.passQuietly(FaultRun.LEASE + 2 * Truth.LAG);
        run.checkOperators();
        clients.forEach(run::resume);
    }

    private static void fallSilent(FaultRun run, InstanceWriter client) {
        run.crash(client, run.any(List.of(Crash.HUNG, Crash.LOST_POWER)));
        run.truth.mustStayListed(client);
    }

    /** Restarts this node, or all nodes. A node has saved its changes after 2 s. */
    private static void restart(FaultRun run, VirtualNode node) {
        run.passQuietly(2);
        Consumer<VirtualNode> end = run.any(List.<Consumer<VirtualNode>>of(VirtualNode::stop, VirtualNode::kill));
        if (run.any(List.of(true, false))) {
            ClusterFault.restartAll(run, end);
        } else {
            end.accept(node);
            run.pass(1, 12);
            node.start();
        }
    }
}
