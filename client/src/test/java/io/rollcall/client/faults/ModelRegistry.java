package io.rollcall.client.faults;

import static io.rollcall.client.ClientFixtures.added;
import static io.rollcall.client.ClientFixtures.answer;
import static io.rollcall.client.ClientFixtures.deleted;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.hash;
import static io.rollcall.testkit.Instances.up;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A registry with the client's lease and one other instance. Each request and each answer may meet the host's fault. */
final class ModelRegistry implements RegistryTransport {
    private static final Duration LATENCY = Duration.ofMillis(20);

    private final FaultyHost host;
    private final boolean pushes;
    private final List<Consumer<WatchSignal>> watches = new ArrayList<>();
    private final List<RegisteredInstance> delta = new ArrayList<>();
    private Instance other = up("ORDERS", "o-0");
    private int version;
    private boolean registered;
    private boolean failsOnce;
    private long renewedNanos;
    private long longestSilenceNanos;

    ModelRegistry(FaultyHost host, boolean pushes) {
        this.host = host;
        this.pushes = pushes;
        renewedNanos = host.time.nanos();
        host.time.every(Duration.ofSeconds(5), () -> push(new WatchSignal.Beat()));
    }

    /** The counts stay equal, so that no hash reveals a lost change. */
    Instance replaceOther() {
        Instance before = other;
        other = up("ORDERS", "o-" + ++version);
        delta.clear();
        delta.addAll(List.of(deleted(before), added(other)));
        push(new WatchSignal.Changes(
                List.of(new InstanceUpdate.Gone(before.key()), new InstanceUpdate.Shown(added(other))),
                true,
                "t" + version));
        return other;
    }

    void forgetLease() {
        registered = false;
    }

    void failNextRequest() {
        failsOnce = true;
    }

    void breakWatches() {
        push(new WatchSignal.Broken("reset"));
        watches.clear();
    }

    boolean isRegistered() {
        return registered;
    }

    int watches() {
        return watches.size();
    }

    /** The longest time without an accepted registration or renewal. */
    Duration longestSilence() {
        return Duration.ofNanos(Math.max(longestSilenceNanos, host.time.nanos() - renewedNanos));
    }

    @Override
    public void send(ServerAddress server, RegistryRequest request, Consumer<RegistryReply> whenAnswered) {
        host.count();
        deliver(whenAnswered, failsOnce ? new RegistryReply.Unreachable("reset") : reply(request));
        failsOnce = false;
    }

    private RegistryReply reply(RegistryRequest request) {
        if (request instanceof RegistryRequest.FetchAll) {
            return new RegistryReply.Listed(full(other));
        }
        if (request instanceof RegistryRequest.FetchSome) {
            return new RegistryReply.Selected(
                    List.of(added(other)), new WatchSignal.Overview(1, false, List.of(), List.of()));
        }
        if (request instanceof RegistryRequest.FetchDelta) {
            return new RegistryReply.Listed(answer(hash(other), delta.toArray(RegisteredInstance[]::new)));
        }
        if (!registered && !(request instanceof RegistryRequest.Register)) {
            return new RegistryReply.Unknown();
        }
        registered = !(request instanceof RegistryRequest.Cancel);
        if (request instanceof RegistryRequest.Register || request instanceof RegistryRequest.Renew) {
            longestSilenceNanos = longestSilence().toNanos();
            renewedNanos = host.time.nanos();
        }
        return new RegistryReply.Accepted();
    }

    @Override
    public Stream watch(ServerAddress server, @Nullable String since, Consumer<WatchSignal> signals) {
        host.count();
        if (pushes) {
            watches.add(signals);
            deliver(signals, new WatchSignal.Opened());
            String token = "t" + version;
            deliver(
                    signals,
                    token.equals(since)
                            ? new WatchSignal.Changes(List.of(), true, token)
                            : new WatchSignal.Snapshot(List.of(added(other)), true, token));
        } else {
            deliver(signals, new WatchSignal.Refused(404, null));
        }
        return () -> watches.remove(signals);
    }

    @Override
    public Stream follow(
            ServerAddress server, Interest interest, @Nullable String since, Consumer<WatchSignal> signals) {
        return watch(server, since, signals);
    }

    private void push(WatchSignal signal) {
        watches.forEach(watch -> deliver(watch, signal));
    }

    private <T> void deliver(Consumer<T> callback, T value) {
        host.time.after(LATENCY, host.task(() -> callback.accept(value)));
    }
}
