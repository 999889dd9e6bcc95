package io.rollcall.server.cluster;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Queries the other nodes for a drain, and tracks which of them are dead. Thread-safe. */
public final class DeliveryPeers implements DeliveryTracker.Cluster {

    private static final PeerQuestion<Long, Integer> CONFIRMED = new PeerQuestion<>(
            "drain-confirmed",
            TextCodec.ofLine(
                    Long::toHexString,
                    text -> text.matches("[0-9a-f]{1,16}")
                            ? Optional.of(Long.parseUnsignedLong(text, 16))
                            : Optional.empty()),
            TextCodec.COUNT);

    private final Supplier<Peers> peers;
    private final PollerExchange pollers;
    private final LongSupplier nanos;
    private final Map<String, Long> deadSince = new ConcurrentHashMap<>();

    public DeliveryPeers(Supplier<Peers> peers, PollerExchange pollers, LongSupplier nanos) {
        this.pollers = pollers;
        this.peers = peers;
        this.nanos = nanos;
    }

    /** Lets the other nodes ask how many of this node's watchers have confirmed a drain. */
    public void answerWith(DeliveryTracker tracker) {
        peers.get().questions().answer(CONFIRMED, number -> Optional.of(tracker.confirmed(number)));
    }

    /** Notes which nodes are dead. Must be called once a second. */
    public void check(ClusterView view) {
        PeerCensus census = PeerCensus.of(view);
        List<String> dead = census.with(PeerCensus.Contact.DEAD);
        deadSince.keySet().retainAll(dead);
        dead.forEach(name -> deadSince.putIfAbsent(name, nanos.getAsLong()));
        pollers.keep(census);
    }

    @Override
    public Set<String> deadWithoutPollers() {
        return deadSince.keySet().stream().filter(pollers::hadNone).collect(Collectors.toSet());
    }

    @Override
    public Map<String, Duration> dead() {
        Map<String, Duration> dead = new TreeMap<>();
        deadSince.forEach((name, since) -> dead.put(name, Duration.ofNanos(nanos.getAsLong() - since)));
        return dead;
    }

    @Override
    public void ask(PeerRequest.DeliveryQuery query, Consumer<Map<String, Optional<PeerAnswer.Watching>>> whenAll) {
        peers.get().ask(query, whenAll);
    }

    @Override
    public void askConfirmed(long number, Consumer<Map<String, Integer>> whenAll) {
        peers.get().questions().ask(CONFIRMED, number, Runnable::run, answers -> whenAll.accept(answers.byNode()));
    }
}
