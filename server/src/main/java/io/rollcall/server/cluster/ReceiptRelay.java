package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.registry.watch.receipts.Receipts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accepts the receipts with which watchers confirm their messages. A load balancer may send a receipt to any node, so
 * this class forwards unknown receipts to all peers, in batches. A lost receipt only delays a drain, because the node
 * that issued the receipt asks the watcher again. Thread-safe.
 */
public final class ReceiptRelay {

    /** With the delay, this limits the memory and traffic that clients can cause. A full batch has 37 KB. */
    private static final int MAX_BATCH = 1_000;

    private static final Duration BATCH_DELAY = Duration.ofMillis(20);

    private static final PeerQuestion<List<UUID>, Integer> QUESTION = new PeerQuestion<>(
            "watch-receipts",
            TextCodec.ofLine(
                    batch -> batch.stream().map(UUID::toString).collect(Collectors.joining(",")),
                    text -> Optional.of(Stream.of(text.split(",", MAX_BATCH))
                            .map(Receipts::parse)
                            .flatMap(Optional::stream)
                            .toList())),
            TextCodec.COUNT);

    private final Receipts receipts;
    private final Supplier<Peers> peers;
    private final Loop loop;

    /** Guarded by this. */
    private final List<UUID> waiting = new ArrayList<>();

    /** Whether a batch is scheduled or on its way. Guarded by this. */
    private boolean isBusy;

    public ReceiptRelay(Receipts receipts, Supplier<Peers> peers, Loop loop) {
        this.receipts = receipts;
        this.peers = peers;
        this.loop = loop;
    }

    public void answerPeers() {
        peers.get().questions().answer(QUESTION, batch -> {
            batch.forEach(receipts::take);
            return Optional.of(batch.size());
        });
    }

    /**
     * Accepts a receipt of this node, or queues any other receipt for the peers. Returns false if that queue is full.
     */
    public boolean take(UUID receipt) {
        return receipts.take(receipt) || enqueue(receipt);
    }

    private synchronized boolean enqueue(UUID receipt) {
        if (waiting.size() == MAX_BATCH) {
            return false;
        }
        waiting.add(receipt);
        if (!isBusy) {
            scheduleNext();
        }
        return true;
    }

    private synchronized void scheduleNext() {
        isBusy = !waiting.isEmpty();
        if (isBusy) {
            loop.after(BATCH_DELAY, this::send);
        }
    }

    private synchronized void send() {
        List<UUID> batch = List.copyOf(waiting);
        waiting.clear();
        peers.get().questions().ask(QUESTION, batch, loop::execute, answers -> scheduleNext());
    }
}
