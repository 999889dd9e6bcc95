package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Replaces a leader whose process has ended. The engine would wait for the election timeout first. A follower has the
 * proof when its connection from the leader ends, the leader's port refuses a new one, and a majority has lost that
 * connection too. Without the majority, a firewall that refuses one follower would look the same. Any other failure, such
 * as a broken link, is left to {@link SilentLeader}. State belongs to the loop.
 *
 * <p>A follower with a longer log does not count for the majority, because it would refuse its vote. The new term of a
 * lost election would also cancel that follower's own turn.
 *
 * @param loop may be blocked for a moment
 */
record LostLeader(Loop loop, Supplier<Optional<Engine>> engine) {
    /** A process that ends closes its connections and its port one after the other. */
    static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    static final int PROBES = 10;

    /** Called by any thread after the connection from another member has ended. */
    void disconnected(String member) {
        engine.get()
                .flatMap(Leadership::followedBy)
                .filter(followed -> followed.leader().toString().equals(member))
                .ifPresent(lost -> loop.execute(() -> probe(lost, PROBES)));
    }

    private void probe(Leadership lost, int left) {
        EngineClient client = lost.running().client();
        if (!lost.running().rpc().isGone(lost.leader())) {
            probeAgain(lost, left);
            return;
        }
        // A pre-vote would not do: the others refuse it for an election timeout after the last heartbeat.
        CompletableFuture<?> unused = lost.majority(voter -> client.wouldReplace(voter, lost.leader()))
                .thenAccept(agrees -> loop.execute(() -> {
                    if (agrees) {
                        loop.after(lost.waitForTurn(), () -> lost.challenge("has ended"));
                    } else {
                        probeAgain(lost, left);
                    }
                }));
    }

    private void probeAgain(Leadership lost, int left) {
        if (left > 1) {
            loop.after(PROBE_INTERVAL, () -> probe(lost, left - 1));
        }
    }
}
