package io.rollcall.client.internal.servers;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One watch at one server. A silent or incomplete stream is {@link WatchSignal.Broken}. Confined to the loop. */
public final class OpenWatch {
    /** Longest silence of a connection. Servers send a beat at least every 10 s. */
    private static final Duration SILENCE = Duration.ofSeconds(25);

    /** Duration after which a stream counts as stable and resets earlier failures. */
    private static final Duration STABLE_AFTER = Duration.ofMinutes(1);

    private final ServerAddress server;
    private final Supervisor loop;
    private final Duration snapshotLimit;
    private final long createdNanos;
    private BiConsumer<OpenWatch, WatchSignal> signals;

    private RegistryTransport.Stream stream = () -> {};
    private boolean open;
    private boolean closed;
    private long openedNanos;
    private Loop.Timer silenceTimer = () -> {};
    private Loop.Timer snapshotTimer = () -> {};

    /**
     * @param snapshotLimit longest time until the caller has received everything and calls {@link #snapshotComplete}
     * @param signals called on the loop, and never after {@link #close}
     */
    public OpenWatch(
            ServerAddress server, Supervisor loop, Duration snapshotLimit, BiConsumer<OpenWatch, WatchSignal> signals) {
        this.server = server;
        this.loop = loop;
        this.snapshotLimit = snapshotLimit;
        this.createdNanos = loop.nanos();
        this.signals = signals;
    }

    public ServerAddress server() {
        return server;
    }

    public boolean isOpen() {
        return open;
    }

    public Duration age() {
        return Duration.ofNanos(loop.nanos() - createdNanos);
    }

    public boolean isClosed() {
        return closed;
    }

    public boolean isStable() {
        return open && loop.nanos() - openedNanos >= STABLE_AFTER.toNanos();
    }

    /** Without an interest, the watch has the whole registry. */
    public void connect(RegistryTransport transport, @Nullable Interest interest, @Nullable String token) {
        Consumer<WatchSignal> receiver = loop.callback(this::receive);
        stream = interest == null
                ? transport.watch(server, token, receiver)
                : transport.follow(server, interest, token, receiver);
    }

    void connectIfBetter(RegistryTransport transport, Standing than, @Nullable Interest interest) {
        stream = transport.watchIfBetter(server, than, interest, loop.callback(this::receive));
    }

    /** Gives all further signals to another receiver. */
    public void handOver(BiConsumer<OpenWatch, WatchSignal> receiver) {
        signals = receiver;
    }

    private void receive(WatchSignal signal) {
        if (closed) {
            return;
        }
        silenceTimer.cancel();
        silenceTimer = breakAfter(SILENCE, "no data for " + SILENCE.toSeconds() + " s");
        if (signal instanceof WatchSignal.Opened) {
            open = true;
            openedNanos = loop.nanos();
            snapshotTimer =
                    breakAfter(snapshotLimit, "no complete snapshot within " + snapshotLimit.toMillis() + " ms");
        }
        signals.accept(this, signal);
    }

    private Loop.Timer breakAfter(Duration wait, String reason) {
        return loop.after(wait, () -> signals.accept(this, new WatchSignal.Broken(reason)));
    }

    public void snapshotComplete() {
        snapshotTimer.cancel();
    }

    public void close() {
        closed = true;
        silenceTimer.cancel();
        snapshotTimer.cancel();
        stream.close();
    }
}
