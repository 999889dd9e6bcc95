package io.rollcall.raft.write;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.entry.Batch;
import io.rollcall.raft.entry.BatchCodec;
import io.rollcall.raft.entry.BatchId;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.entry.ProposeResult.Fate;
import io.rollcall.raft.entry.ProposeResult.NoQuorum;
import io.rollcall.raft.entry.ProposeResult.Refused;
import io.rollcall.raft.group.EngineSupervisor;
import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.StoreStatus.Counts;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Collects pending commands into batches, one log entry each. An entry costs a forced write on each disk of a quorum,
 * while more commands in it cost little. One batch is in flight at a time; commands that arrive meanwhile form the
 * next. Readers share barriers in the same way. State belongs to the loop.
 */
public final class Proposals {
    /**
     * After a batch, its proposers get a quarter of the time that it took to send their next commands, so that these share
     * an entry again. An entry costs as much as seven commands.
     */
    private static final int WAIT_SHARE = 4;

    private static final Duration MIN_WAIT = Duration.ofNanos(500_000);
    private static final Duration MAX_WAIT = Duration.ofMillis(5);

    private static final int MAX_PENDING = 10_000;

    private static final ProposeResult CLOSED = new Refused("the store of the persistent entries is closed");

    private final Loop loop;
    private final InstantSource clock;
    private final BatchSubmitter writer;
    /** Random number of this run of the store, unique among all members and runs; not 0. */
    private final long proposer;
    /** Requests from other threads; bounded by {@link #MAX_PENDING}. */
    private final Queue<Pending> arrived = new ConcurrentLinkedQueue<>();

    private final Queue<Pending> readers = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final ArrayDeque<Pending> queue = new ArrayDeque<>();
    /** Commands of the batch in flight; empty if there is none. */
    private List<Pending> sent = List.of();
    /** Readers of the barrier in flight; empty if there is none. */
    private List<Pending> sentReaders = List.of();

    private long lastNumber;
    /** Number of pending commands that sends the next batch before the wait is over. */
    private int expected;

    private Loop.Timer wait = () -> {};

    private volatile boolean closed;

    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicLong batches = new AtomicLong();
    private final AtomicLong barriers = new AtomicLong();
    private final AtomicLong unanswered = new AtomicLong();
    private final AtomicLong overflowed = new AtomicLong();

    public Proposals(Loop loop, RaftEnvironment environment, EngineSupervisor supervisor) {
        this.loop = loop;
        this.clock = environment.clock();
        this.writer = new BatchSubmitter(loop, supervisor);
        long drawn = environment.random().nextLong();
        this.proposer = drawn == 0 ? 1 : drawn;
    }

    /** @param command the encoded command; empty for a barrier */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Pending(byte[] command, long deadlineNanos, CompletableFuture<ProposeResult> answer) {}

    /** Any thread may call. */
    public CompletableFuture<ProposeResult> propose(byte[] command, Duration within) {
        if (!admit()) {
            unanswered.incrementAndGet();
            return CompletableFuture.completedFuture(
                    new NoQuorum(MAX_PENDING + " writes wait for the log already", Fate.NEVER_SENT));
        }
        return enqueue(arrived, command, within);
    }

    /** The answer is {@link ProposeResult.Committed} once this member has applied the barrier. Any thread may call. */
    public CompletableFuture<ProposeResult> barrier(Duration within) {
        if (!admit()) {
            return CompletableFuture.completedFuture(
                    new NoQuorum("too many reads wait for the log already", Fate.NEVER_SENT));
        }
        return enqueue(readers, new byte[0], within);
    }

    private boolean admit() {
        if (pending.incrementAndGet() > MAX_PENDING) {
            pending.decrementAndGet();
            overflowed.incrementAndGet();
            return false;
        }
        return true;
    }

    /**
     * Schedules one task for all requests that arrive before it runs. Schedules none after {@link #close}, because the
     * loop may have ended.
     */
    private CompletableFuture<ProposeResult> enqueue(Queue<Pending> to, byte[] command, Duration within) {
        Pending request = new Pending(command, loop.nanos() + within.toNanos(), new CompletableFuture<>());
        to.add(request);
        if (closed) {
            refuseArrived();
        } else if (scheduled.compareAndSet(false, true)) {
            loop.execute(this::takeArrived);
        }
        return request.answer;
    }

    private void takeArrived() {
        scheduled.set(false);
        if (closed) {
            refuseArrived();
            return;
        }
        queue.addAll(drain(arrived));
        sendBatch();
        sendBarrier();
    }

    private static List<Pending> drain(Queue<Pending> from) {
        List<Pending> taken = new ArrayList<>();
        for (Pending one = from.poll(); one != null; one = from.poll()) {
            taken.add(one);
        }
        return taken;
    }

    /** Any thread may call. */
    private void refuseArrived() {
        answer(drain(arrived), CLOSED);
        answer(drain(readers), CLOSED);
    }

    private void answer(Collection<Pending> requests, ProposeResult answer) {
        requests.forEach(request -> answer(request, answer));
    }

    private void answer(Pending request, ProposeResult answer) {
        pending.decrementAndGet();
        request.answer.complete(answer);
    }

    /**
     * Sends the next batch unless one is in flight or more commands are expected. Without the wait for expected
     * commands, proposers that each wait for their answer would be spread over many small entries.
     */
    private void sendBatch() {
        if (!sent.isEmpty() || queue.isEmpty() || queue.size() < Math.min(expected, Batch.MAX_COMMANDS)) {
            return;
        }
        wait.cancel();
        List<Pending> taken = takeBatch();
        long sentAt = loop.nanos();
        sent = taken;
        batches.incrementAndGet();
        lastNumber++;
        byte[] batch = BatchCodec.batch(
                new BatchId(proposer, lastNumber),
                clock.millis(),
                taken.stream().map(Pending::command).toList());
        // The first command has the earliest deadline, and its answer is the answer for all.
        writer.write(batch, taken.get(0).deadlineNanos, result -> {
            sent = List.of();
            answerBatch(taken, result);
            expectNext(taken.size(), Duration.ofNanos(loop.nanos() - sentAt));
            sendBatch();
        });
    }

    /** @param answered number of commands in the batch that took {@code time} */
    private void expectNext(int answered, Duration time) {
        int proposers = answered + queue.size();
        expected = proposers == 1 ? 0 : proposers - proposers / 4;
        if (expected > queue.size()) {
            Duration share = time.dividedBy(WAIT_SHARE);
            Duration longest = share.compareTo(MAX_WAIT) < 0 ? share : MAX_WAIT;
            wait = loop.after(longest.compareTo(MIN_WAIT) < 0 ? MIN_WAIT : longest, () -> {
                expected = 0;
                sendBatch();
            });
        }
    }

    private List<Pending> takeBatch() {
        List<Pending> taken = new ArrayList<>();
        long bytes = 0;
        while (!queue.isEmpty() && taken.size() < Batch.MAX_COMMANDS && bytes < Batch.FULL_BYTES) {
            Pending next = queue.removeFirst();
            taken.add(next);
            bytes += next.command.length;
        }
        return taken;
    }

    private void answerBatch(List<Pending> taken, WriteResult result) {
        if (result instanceof WriteResult.Failed failed) {
            if (failed.answer() instanceof NoQuorum) {
                unanswered.addAndGet(taken.size());
            }
            answer(taken, failed.answer());
        } else if (result instanceof WriteResult.Committed committed) {
            List<ProposeResult> results = committed.results();
            for (int i = 0; i < taken.size(); i++) {
                answer(
                        taken.get(i),
                        i < results.size()
                                ? results.get(i)
                                : new NoQuorum("the leader responded for fewer commands", Fate.UNKNOWN));
            }
        }
    }

    private void sendBarrier() {
        if (!sentReaders.isEmpty() || readers.isEmpty()) {
            return;
        }
        List<Pending> taken = drain(readers);
        sentReaders = taken;
        barriers.incrementAndGet();
        writer.write(BatchCodec.barrier(), taken.get(0).deadlineNanos, result -> {
            sentReaders = List.of();
            answer(taken, barrierAnswer(result));
            if (!closed) {
                sendBarrier();
            }
        });
    }

    /** A barrier changes nothing, so its fate does not matter to the reader. */
    private static ProposeResult barrierAnswer(WriteResult barrier) {
        if (barrier instanceof WriteResult.Committed committed) {
            return committed.applied()
                    ? new ProposeResult.Committed(0, 0)
                    : new NoQuorum("this member lags behind the others", Fate.NEVER_SENT);
        }
        ProposeResult failure = ((WriteResult.Failed) barrier).answer();
        return failure instanceof NoQuorum none ? new NoQuorum(none.why(), Fate.NEVER_SENT) : failure;
    }

    /** Runs on the loop. The loop may end afterwards, so every pending request gets its answer now. */
    public void close() {
        closed = true;
        refuseArrived();
        answer(sent, new NoQuorum("this node stops; the write was on its way", Fate.UNKNOWN));
        answer(sentReaders, CLOSED);
        answer(queue, CLOSED);
        queue.clear();
    }

    public Counts counts(long proposed, long snapshots, long leaderChanges) {
        return new Counts(
                proposed, batches.get(), barriers.get(), unanswered.get(), overflowed.get(), snapshots, leaderChanges);
    }
}
