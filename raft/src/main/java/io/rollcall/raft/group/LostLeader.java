package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineClient;
import io.rollcall.raft.transport.MemberRpc;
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
 * <p>A better candidate does not count for the majority (see {@link EngineClient#wouldReplace}), so only one of two
 * followers asks for votes. Taking turns is not enough, because a busy disk can delay a vote for longer than a turn.
 *
 * @param loop may be blocked for a moment
 */
record LostLeader(Loop loop, Supplier<Optional<Engine>> engine) {
    /**
     * A process that ends closes its connections and its port one after the other. The pause doubles after each probe.
     * The probes end when the leader connects again or an election begins.
     */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);

    /** Called by any thread after the connection from another member has ended. */
    void disconnected(String member) {
        engine.get()
                .flatMap(Leadership::followedBy)
                .filter(followed -> followed.leader().toString().equals(member))
                .ifPresent(lost -> loop.execute(() -> probe(lost, FIRST_PAUSE)));
    }

    private void probe(Leadership lost, Duration pause) {
        MemberRpc rpc = lost.running().rpc();
        if (!lost.isCurrentIn(engine.get()) || rpc.isCalledBy(lost.leader().toString())) {
            return;
        }
        if (!rpc.isGone(lost.leader())) {
            probeAgain(lost, pause);
            return;
        }
        EngineClient client = lost.running().client();
        // A pre-vote would not do: the others refuse it for an election timeout after the last heartbeat.
        CompletableFuture<?> _ = lost.majority(voter -> client.wouldReplace(voter, lost.leader()))
                .thenAccept(agrees -> loop.execute(() -> {
                    if (agrees) {
                        loop.after(lost.waitForTurn(), () -> lost.challenge("has ended"));
                    } else {
                        probeAgain(lost, pause);
                    }
                }));
    }

    private void probeAgain(Leadership lost, Duration pause) {
        loop.after(pause, () -> probe(lost, pause.multipliedBy(2)));
    }
}
