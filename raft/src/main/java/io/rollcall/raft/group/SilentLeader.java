package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a leader that has gone silent, as after the loss of its network or power. The engine looks at the silence only
 * after each random sleep, so it may notice it after four election timeouts. This class starts the election after one
 * and a half, if a majority agrees in a pre-vote. Members that still hear the leader do not agree. State belongs to the
 * loop.
 */
final class SilentLeader {
    private final Loop loop;
    private final Supplier<Optional<Engine>> engine;
    /** The last heartbeats to two followers are up to half a timeout apart, and a voter needs a whole one of silence. */
    private final Duration patience;

    private @Nullable Leadership watched;
    private Loop.Timer nextLook = () -> {};

    /** @param election the election timeout */
    SilentLeader(Loop loop, Supplier<Optional<Engine>> engine, Duration election) {
        this.loop = loop;
        this.engine = engine;
        this.patience = election.plus(election.dividedBy(2));
    }

    /** Called by any thread when this member may have a new leader. */
    void watch() {
        engine.get()
                .flatMap(Leadership::followedBy)
                .ifPresent(followed -> loop.execute(() -> {
                    if (!followed.equals(watched)) {
                        nextLook.cancel();
                        watched = followed;
                        lookAfter(followed, Duration.ZERO);
                    }
                }));
    }

    private void lookAfter(Leadership followed, Duration delay) {
        long due = loop.nanos() + delay.toNanos();
        nextLook = loop.after(delay, () -> look(followed, Duration.ofNanos(loop.nanos() - due)));
    }

    private void look(Leadership followed, Duration late) {
        if (!followed.isCurrentIn(engine.get())) {
            watched = null;
            return;
        }
        Duration left = patience.plus(followed.waitForTurn()).minus(silence(followed));
        if (left.compareTo(Duration.ZERO) > 0) {
            lookAfter(followed, left);
        } else if (late.compareTo(Leadership.TURN) > 0) {
            // This process stood still, so heartbeats may wait in its connection.
            lookAfter(followed, Leadership.TURN);
        } else {
            preVote(followed);
            lookAfter(followed, patience);
        }
    }

    private static Duration silence(Leadership followed) {
        return followed.running().group().leaderSilence();
    }

    private void preVote(Leadership silent) {
        long askedAt = loop.nanos();
        EngineClient client = silent.running().client();
        CompletableFuture<?> _ = silent.majority(voter -> client.wouldVote(voter, silent.term()))
                .thenAccept(agrees -> loop.execute(() -> {
                    boolean isFresh = loop.nanos() - askedAt < patience.toNanos();
                    if (agrees && isFresh && silence(silent).compareTo(patience) >= 0) {
                        silent.challenge("does not respond");
                    }
                }));
    }
}
