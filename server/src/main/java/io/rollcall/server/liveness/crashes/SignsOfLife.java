package io.rollcall.server.liveness.crashes;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.network.PortConnector;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Says whether an ephemeral instance has lately shown this node that it runs: by a renewal, or by accepting a probe.
 *
 * <p>An instance gets only one probe for each period that is asked about. After a failure, only a renewal counts, because
 * a later probe could reach the next process of a crash loop before that process registers. Thread-safe.
 */
public final class SignsOfLife {
    private static final int MOST_OPEN = 128;
    private static final int MOST_KEPT = 4_096;

    /** The start of a period moves a little between the questions, because their travel times differ. */
    private static final long SLACK_NANOS = Duration.ofSeconds(1).toNanos();

    private final Replica replica;
    private final ClientRequests requests;
    private final Loop loop;
    private final ConnectQueue connects;

    /** The last probe of each instance, the oldest first. The monitor guards it, the probes and {@link #open}. */
    private final Map<InstanceKey, Probe> probes = new LinkedHashMap<>();

    private int open;

    private static final class Probe {
        final long startedAt;
        boolean isAccepted;

        Probe(long startedAt) {
            this.startedAt = startedAt;
        }
    }

    /** @param loop that of {@code connects} */
    SignsOfLife(Replica replica, ClientRequests requests, Loop loop, ConnectQueue connects) {
        this.replica = replica;
        this.requests = requests;
        this.loop = loop;
        this.connects = connects;
    }

    /** Returns whether there was a sign within this time. If not, it may start a probe, which a later call finds. */
    public boolean hasSign(LiveInstance instance, Duration within) {
        TrackedInstance tracked = requests.get(instance.key());
        // An operator's change also renews the lease, but only the client's own requests are tracked.
        if (replica.leases().isRenewedHereWithin(instance.lease(), within)
                && (tracked == null || requests.now() - tracked.heardAt() <= within.toNanos())) {
            return true;
        }
        PortFile.Row target = tracked == null ? null : tracked.probeTarget();
        return target != null && hasAccepted(target, within);
    }

    private synchronized boolean hasAccepted(PortFile.Row target, Duration within) {
        long now = loop.nanos();
        Probe last = probes.get(target.key());
        if (last != null && now - last.startedAt <= within.toNanos() + SLACK_NANOS && !last.isAccepted) {
            return false;
        }
        if (last != null && now - last.startedAt <= within.toNanos()) {
            return true;
        }
        if (open < MOST_OPEN) {
            start(target, new Probe(now));
        }
        return false;
    }

    private void start(PortFile.Row target, Probe probe) {
        probes.remove(target.key());
        if (probes.size() == MOST_KEPT) {
            probes.remove(probes.keySet().iterator().next());
        }
        probes.put(target.key(), probe);
        open++;
        loop.execute(() -> {
            if (!connects.connect(target.target(), target.registrar(), result -> end(probe, result))) {
                end(probe, PortConnector.Result.LOCAL_FAILURE);
            }
        });
    }

    private synchronized void end(Probe probe, PortConnector.Result result) {
        open--;
        probe.isAccepted = result == PortConnector.Result.ACCEPTED;
    }
}
