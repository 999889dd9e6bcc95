package io.rollcall.raft.group;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.transport.MemberRpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Makes a leader tell its followers soon what is committed. The engine would do it with the next entry or heartbeat. The
 * next entry gets 5 ms to carry the news. A follower that forwarded the write hears it with the answer.
 */
final class CommitBroadcast {
    private static final Duration NEXT_ENTRY_WAIT = Duration.ofMillis(5);

    private final Loop loop;
    private final Supplier<Optional<Engine>> engine;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    CommitBroadcast(Loop loop, Supplier<Optional<Engine>> engine) {
        this.loop = loop;
        this.engine = engine;
    }

    /** Called by any thread after this member has applied an entry. */
    void applied() {
        Optional<MemberRpc> leading = engine.get().map(Engine::rpc).filter(MemberRpc::hasFollowers);
        if (leading.isPresent() && isScheduled.compareAndSet(false, true)) {
            loop.after(NEXT_ENTRY_WAIT, () -> {
                isScheduled.set(false);
                leading.get().tellCommitted();
            });
        }
    }
}
