package io.rollcall.raft.write;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineClient;
import io.rollcall.raft.engine.EntryMachine;
import io.rollcall.raft.engine.Lifecycle.Phase;
import io.rollcall.raft.entry.BatchCodec;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.ProposeResult.DiskFull;
import io.rollcall.raft.entry.ProposeResult.Fate;
import io.rollcall.raft.entry.ProposeResult.NoQuorum;
import io.rollcall.raft.entry.ProposeResult.Refused;
import io.rollcall.raft.group.EngineSupervisor;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.jspecify.annotations.Nullable;

/**
 * Writes one entry to the log, on this member or through the leader, and retries until its deadline. Retries use the
 * same call id, so that the leader accepts the entry once while it remembers the id. If the entry gets into the log
 * twice nevertheless, its {@link io.rollcall.raft.entry.BatchId} identifies the duplicate. State belongs to the loop.
 */
final class BatchSubmitter {
    private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

    /** Interval at which writes without a result are checked. A timer for each write would wake a thread each time. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

    /** A follower that has not learned of the commit this long after the leader's answer asks for the commit index. */
    private static final Duration COMMIT_WAIT = Duration.ofMillis(10);

    private final Loop loop;
    private final EngineSupervisor supervisor;
    private final Set<Write> pending = new LinkedHashSet<>();
    private boolean isCheckScheduled;

    BatchSubmitter(Loop loop, EngineSupervisor supervisor) {
        this.loop = loop;
        this.supervisor = supervisor;
    }

    /** Must be called on the loop; {@code answer} runs on it too, soon after {@code deadlineNanos} at the latest. */
    void write(byte[] batch, long deadlineNanos, Consumer<WriteResult> answer) {
        Write write = new Write(batch, deadlineNanos, answer);
        pending.add(write);
        if (deadlineNanos - loop.nanos() <= 0) {
            write.why = "it waited for its turn until its time was up";
            write.giveUp();
            return;
        }
        write.send();
        scheduleCheck();
    }

    private void scheduleCheck() {
        if (!isCheckScheduled && !pending.isEmpty()) {
            isCheckScheduled = true;
            loop.after(CHECK_INTERVAL, () -> {
                isCheckScheduled = false;
                long now = loop.nanos();
                List.copyOf(pending).forEach(write -> write.check(now));
                scheduleCheck();
            });
        }
    }

    private final class Write {
        private final byte[] batch;
        private final long deadline;
        private final Consumer<WriteResult> answer;
        /** The engine of the last attempt. */
        private @Nullable Engine engine;
        /** The member that received the last attempt and has not answered yet. */
        private @Nullable RaftPeerId pendingAt;

        private long call;
        private int attempts;
        private Fate fate = Fate.NEVER_SENT;
        private String why = "no leader is known";
        /** When to send again, or to ask again for the commit index. */
        private long nextAttempt;

        private int commitRequests;
        private @Nullable List<ProposeResult> committed;

        Write(byte[] batch, long deadline, Consumer<WriteResult> answer) {
            this.batch = batch;
            this.deadline = deadline;
            this.answer = answer;
        }

        private boolean isDone() {
            return !pending.contains(this);
        }

        private void check(long now) {
            if (isDone()) {
                return;
            }
            if (now - deadline >= 0) {
                giveUp();
            } else if (committed != null) {
                if (pendingAt != null && now - nextAttempt >= 0) {
                    requestCommitIndex(pendingAt);
                }
            } else if (pendingAt == null ? now - nextAttempt >= 0 : hasLeaderChanged()) {
                send();
            }
        }

        /** A request to a stopped or unreachable leader would wait until the deadline. */
        private boolean hasLeaderChanged() {
            return supervisor
                    .engine()
                    .flatMap(running -> running.group().leader())
                    .filter(leader -> !leader.equals(pendingAt))
                    .isPresent();
        }

        private void send() {
            Engine running = supervisor.engine().orElse(null);
            Phase now = supervisor.lifecycle.now();
            if (running == null && now.blocked() && fate == Fate.NEVER_SENT) {
                finish(new WriteResult.Failed(new Refused(now.why())));
                return;
            }
            RaftPeerId leader =
                    running == null ? null : running.group().leader().orElse(null);
            if (running == null || leader == null) {
                sendLater(fate == Fate.NEVER_SENT ? whyNoLeader(now) : why);
                return;
            }
            if (engine != running) {
                // A call id is valid for one run of the engine only.
                engine = running;
                call = running.client().nextCall();
            }
            attempts++;
            fate = Fate.UNKNOWN;
            why = "the leader, " + leader + ", has not responded";
            pendingAt = leader;
            CompletableFuture<?> _ = running.client()
                    .write(leader, call, batch)
                    .whenComplete((reply, failure) -> loop.execute(() -> receive(running, leader, reply, failure)));
        }

        private void sendLater(String reason) {
            why = reason;
            nextAttempt = loop.nanos() + RETRY_PAUSE.toNanos();
        }

        private void receive(
                Engine running, RaftPeerId from, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
            if (isDone() || committed != null) {
                return;
            }
            if (reply != null && reply.isSuccess()) {
                committed(running, from, reply);
                return;
            }
            Throwable cause = cause(reply, failure);
            if (cause instanceof StateMachineException) {
                refused(String.valueOf(cause.getMessage()));
                return;
            }
            boolean broken = !isRetryable(cause);
            if (broken && !running.client().isSelf(from)) {
                supervisor.reconnector.renewForWrites(running, from, loop.nanos());
            }
            if (running != engine || !from.equals(pendingAt)) {
                return; // Another attempt was sent since.
            }
            pendingAt = null;
            sendLater(
                    broken
                            ? "the leader, " + from + ", can not be reached: " + cause.getMessage()
                            : "the leader, " + from + ", could not commit it: "
                                    + cause.getClass().getSimpleName());
        }

        private void committed(Engine running, RaftPeerId leader, RaftClientReply reply) {
            List<ProposeResult> results =
                    BatchCodec.readResults(reply.getMessage().getContent().asReadOnlyByteBuffer());
            committed = results;
            pendingAt = running.client().isSelf(leader) ? null : leader;
            nextAttempt = loop.nanos() + COMMIT_WAIT.toNanos();
            // The proposer must see its committed write on this member, even if another one leads.
            CompletableFuture<?> _ = supervisor
                    .applied
                    .reached(reply.getLogIndex())
                    .thenRun(() -> loop.execute(() -> finish(new WriteResult.Committed(results, true))));
        }

        /** Asks the leader for its commit index, and if that does not help, for a new log entry, which carries it. */
        private void requestCommitIndex(RaftPeerId leader) {
            Engine running = engine;
            if (running == null) {
                return;
            }
            EngineClient client = running.client();
            CompletableFuture<?> _ = commitRequests == 0
                    ? client.requestCommitIndex(leader)
                    : client.write(leader, client.nextCall(), BatchCodec.barrier());
            commitRequests++;
            nextAttempt = loop.nanos() + (COMMIT_WAIT.toNanos() << Math.min(commitRequests, 6));
        }

        private void refused(String reason) {
            if (attempts > 1) {
                // This leader refuses the entry, but an earlier one may have accepted it.
                why = reason;
                giveUp();
                return;
            }
            int mark = reason.indexOf(EntryMachine.DISK_FULL);
            finish(new WriteResult.Failed(
                    mark < 0
                            ? new Refused(reason)
                            : new DiskFull(reason.substring(mark + EntryMachine.DISK_FULL.length()))));
        }

        private void giveUp() {
            if (committed == null
                    && engine != null
                    && pendingAt != null
                    && !engine.client().isSelf(pendingAt)) {
                // The connection may be dead although it is still open.
                supervisor.reconnector.renewForWrites(engine, pendingAt, loop.nanos());
            }
            finish(
                    committed != null
                            ? new WriteResult.Committed(committed, false)
                            : new WriteResult.Failed(new NoQuorum(why, fate)));
        }

        private void finish(WriteResult result) {
            if (pending.remove(this)) {
                answer.accept(result);
            }
        }
    }

    private String whyNoLeader(Phase now) {
        if (!now.why().isEmpty()) {
            return now.why();
        }
        return supervisor.isStartingAlone()
                ? "the store of the persistent entries is starting; try again in a moment"
                : "no leader is known";
    }

    private static boolean isRetryable(Throwable cause) {
        return cause instanceof NotLeaderException
                || cause instanceof LeaderNotReadyException
                || cause instanceof LeaderSteppingDownException
                || cause instanceof ServerNotReadyException
                || cause instanceof ResourceUnavailableException;
    }

    private static Throwable cause(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
        Throwable cause = failure == null && reply != null ? reply.getException() : failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause == null ? new IllegalStateException("a response without a reason") : cause;
    }
}
