package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.load.Load;
import io.rollcall.benchmarks.load.LoadRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Renews the instances of some servers before their leases of 90 s end. */
final class LeaseRenewal {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(25).toNanos();

    private final List<Server> servers;
    private final int connections;
    private LoadRequest[] renewals = {};
    private long renewedAt;

    LeaseRenewal(List<Server> servers, int connections) {
        this.servers = servers;
        this.connections = connections;
    }

    /** Registers these instances with all servers. */
    void register(Fleet fleet) throws IOException {
        send(LoadRequest.registrations(fleet));
        renewals = LoadRequest.renewals(fleet);
    }

    /** Renews all instances if it is time. Returns whether it was. */
    boolean renewIfDue() throws IOException {
        boolean due = System.nanoTime() - renewedAt > INTERVAL_NANOS;
        if (due) {
            send(renewals);
        }
        return due;
    }

    private void send(LoadRequest[] requests) throws IOException {
        for (Server server : servers) {
            Load.send(server.port(), connections, requests);
        }
        renewedAt = System.nanoTime();
    }
}
