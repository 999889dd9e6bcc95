package io.rollcall.server.remotes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports what the Java client keeps to itself: failures, full lists and unconfirmed applications. The observer hears of each before the client. */
final class ObservedTransport implements RegistryTransport {
    /** Called on the loop. */
    interface Observer {
        void failed(ServerAddress server, RegistryReply reply);

        void listed(List<RegisteredInstance> all);

        void unconfirmed(Set<String> applications);
    }

    /** The hash of a delta has only counts, so only a full list repairs a missed replacement of an instance. */
    static final Duration FULL_LIST_INTERVAL = Duration.ofMinutes(3);

    private final RegistryTransport transport;
    private final Loop loop;
    private final Observer observer;

    private final Set<Stream> watches = ConcurrentHashMap.newKeySet();

    /** Confined to the loop. */
    private long fullListNanos;

    ObservedTransport(RegistryTransport transport, Loop loop, Observer observer) {
        this.transport = transport;
        this.loop = loop;
        this.observer = observer;
        this.fullListNanos = loop.nanos();
    }

    @Override
    public boolean needsFullList() {
        return transport.needsFullList() || loop.nanos() - fullListNanos >= FULL_LIST_INTERVAL.toNanos();
    }

    @Override
    public void send(ServerAddress server, RegistryRequest request, Consumer<RegistryReply> whenAnswered) {
        transport.send(server, request, reply -> {
            loop.execute(() -> observe(server, request instanceof RegistryRequest.FetchAll, reply));
            whenAnswered.accept(reply);
        });
    }

    private void observe(ServerAddress server, boolean isFull, RegistryReply reply) {
        boolean hasNoDeltas = reply instanceof RegistryReply.Unknown || reply.equals(new RegistryReply.Refused(403));
        if (reply instanceof RegistryReply.Listed listed) {
            // Only a watch names them, so earlier ones may be outdated.
            observer.unconfirmed(Set.of());
            if (isFull) {
                fullListNanos = loop.nanos();
                observer.listed(listed.applications().instances().toList());
            }
        } else if (isFull || !hasNoDeltas) {
            observer.failed(server, reply);
        }
    }

    @Override
    public Stream watch(ServerAddress server, @Nullable String since, Consumer<WatchSignal> signals) {
        return tracked(transport.watch(server, since, observed(server, signals)));
    }

    /**
     * A failed attempt to find a better server is not reported as a failure of the remote, because the current watch
     * continues.
     */
    @Override
    public Stream watchIfBetter(
            ServerAddress server, Standing than, @Nullable Interest interest, Consumer<WatchSignal> signals) {
        Consumer<WatchSignal> observed = observed(server, signals);
        AtomicBoolean isOpen = new AtomicBoolean();
        return tracked(transport.watchIfBetter(server, than, interest, signal -> {
            isOpen.compareAndSet(false, signal instanceof WatchSignal.Opened);
            (isOpen.get() ? observed : signals).accept(signal);
        }));
    }

    private Consumer<WatchSignal> observed(ServerAddress server, Consumer<WatchSignal> signals) {
        List<RegisteredInstance> snapshot = new ArrayList<>();
        Set<String> unconfirmed = new HashSet<>();
        return received -> {
            WatchSignal signal = withoutBorrowed(received);
            loop.execute(() -> observe(server, snapshot, unconfirmed, signal));
            signals.accept(signal);
        };
    }

    /**
     * The other region may borrow all instances of this one, and they would fill the client's heap. A polled list must keep
     * them, because the hash of its deltas counts them.
     */
    private static WatchSignal withoutBorrowed(WatchSignal signal) {
        if (signal instanceof WatchSignal.Snapshot part) {
            return new WatchSignal.Snapshot(
                    part.instances().stream().filter(Copy::isOriginal).toList(), part.complete(), part.token());
        }
        if (signal instanceof WatchSignal.Changes changes) {
            List<InstanceUpdate> updates = changes.updates().stream()
                    .map(update -> update instanceof InstanceUpdate.Shown shown && !Copy.isOriginal(shown.instance())
                            ? new InstanceUpdate.Gone(update.key())
                            : update)
                    .toList();
            return new WatchSignal.Changes(updates, changes.complete(), changes.token());
        }
        return signal;
    }

    private Stream tracked(Stream watch) {
        watches.add(watch);
        return () -> {
            watches.remove(watch);
            watch.close();
        };
    }

    /** A refused watch is no failure: the client polls instead. */
    private void observe(
            ServerAddress server, List<RegisteredInstance> snapshot, Set<String> unconfirmed, WatchSignal signal) {
        if (signal instanceof WatchSignal.Unconfirmed named) {
            unconfirmed.clear();
            unconfirmed.addAll(named.applications());
            observer.unconfirmed(Set.copyOf(unconfirmed));
        } else if (signal instanceof WatchSignal.Beat) {
            // A new stream begins with a beat, and sends no event if it has no such application.
            observer.unconfirmed(Set.copyOf(unconfirmed));
        } else if (signal instanceof WatchSignal.Snapshot part) {
            snapshot.addAll(part.instances());
            if (part.complete()) {
                observer.listed(List.copyOf(snapshot));
                snapshot.clear();
            }
        } else if (signal instanceof WatchSignal.Broken broken) {
            observer.failed(server, new RegistryReply.Unreachable(broken.reason()));
        } else if (signal instanceof WatchSignal.Bye bye) {
            observer.failed(server, new RegistryReply.Unreachable("it ends the watch: " + bye.why()));
        }
    }

    /** Closes the open watches directly, because the loop may have ended. Any thread may call this. */
    void close() {
        watches.forEach(Stream::close);
    }
}
