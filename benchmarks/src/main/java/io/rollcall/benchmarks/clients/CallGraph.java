package io.rollcall.benchmarks.clients;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A fleet, and the applications that each client calls: a random one from each tenth of the fleet. Changes to the first
 * tenth therefore reach each client exactly once. The choices are the same in each run.
 */
record CallGraph(Fleet fleet) {
    static final int CALLED = 10;
    private static final int CONNECTIONS = 8;

    /** Outlasts the run, so that no renewals add to the measured cost. */
    private static final LeaseTerms LEASE = new LeaseTerms(30, (int) ClientsCommand.LONGEST.toSeconds());

    private int tenth() {
        return fleet.applications() / CALLED;
    }

    Instance firstInstance(int application) {
        return fleet.instance(application * fleet.perApplication()).withLease(LEASE);
    }

    List<String> calledBy(int client) {
        SplittableRandom random = new SplittableRandom(client);
        return IntStream.range(0, CALLED)
                .mapToObj(part ->
                        firstInstance(part * tenth() + random.nextInt(tenth())).app())
                .toList();
    }

    /** Returns instances of which each client calls exactly one. */
    Stream<Instance> oneForEachClient() {
        return IntStream.range(0, tenth()).mapToObj(this::firstInstance);
    }

    /** Registers the fleet at the nodes in turn. */
    void register(List<Server> nodes) throws IOException {
        List<Integer> ports = nodes.stream().map(Server::port).toList();
        Load.send(
                ports,
                CONNECTIONS,
                fleet.size(),
                i -> LoadRequest.register(fleet.instance(i).withLease(LEASE)));
    }
}
