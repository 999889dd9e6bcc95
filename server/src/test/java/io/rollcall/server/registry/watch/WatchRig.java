package io.rollcall.server.registry.watch;

import static io.rollcall.testkit.RawRequest.utf8;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.ManualLoop;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A hub that watches a replica, on the test's own thread and in virtual time. */
final class WatchRig {
    final ManualLoop loop = new ManualLoop();
    final WatchHub hub;
    final Replica replica;
    final ComposedViews views;
    final RegistryCore core;
    Function<LiveInstance, byte[]> json =
            shown -> utf8("{\"id\":\"" + shown.key().id() + "\"}");

    boolean mayBeRead = true;

    WatchRig() {
        this(Runtime.getRuntime().maxMemory());
    }

    WatchRig(long heapBytes) {
        this(heapBytes, "");
    }

    WatchRig(long heapBytes, String fallback) {
        Config config = Config.of(
                Map.of("limits.watchers", "100000", "limits.watchers-per-address", "100000", "fallback", fallback));
        core = RegistryCore.create(
                config,
                new NodeId("rig", loop.millis()),
                new RegistryCore.Inputs(
                        loop, loop::nanos, new SplittableRandom(1), loop, loop, WatchHub.ROUND_INTERVAL, heapBytes),
                caller -> true,
                () -> mayBeRead);
        replica = core.replica();
        views = core.views();
        // A hub of its own, because the tests decide how an instance is rendered.
        hub = new WatchHub(
                core.source(),
                shown -> json.apply(shown),
                loop,
                WatchHub.ROUND_INTERVAL,
                loop,
                config,
                core.watches().callers(),
                core.watches().receipts());
    }

    void register(String app, String id) {
        replica.register(Instances.registered(Instances.up(app, id)), RequestOrigin.CLIENT);
    }

    static WatchFilter vips(String... names) {
        return new WatchFilter(Namespace.PUBLIC, new TreeSet<>(), new TreeSet<>(List.of(names)), new TreeSet<>());
    }

    ScriptedConnection stream(WatchFilter filter, @Nullable WatchToken since) {
        return watch(filter, since, null, false);
    }

    /** Returns a stream of all instances that has received its first list. */
    ScriptedConnection settledStream() {
        ScriptedConnection stream = stream(WatchFilter.ALL, null);
        settle();
        return stream;
    }

    ScriptedConnection confirmingStream(WatchFilter filter) {
        ScriptedConnection stream = watch(filter, null, null, true);
        settle();
        return stream;
    }

    ScriptedConnection poll(@Nullable WatchToken since, Duration wait) {
        return watch(WatchFilter.ALL, since, wait, false);
    }

    private ScriptedConnection watch(
            WatchFilter filter, @Nullable WatchToken since, @Nullable Duration wait, boolean confirms) {
        ScriptedConnection connection = new ScriptedConnection();
        InetAddress address = InetAddress.getLoopbackAddress();
        if (hub.admit(address).isPresent()) {
            throw new IllegalStateException("no room");
        }
        hub.watch(
                new WatchRequest(filter, since, wait, address, null, null, () -> true, Duration.ZERO, confirms),
                connection);
        return connection;
    }

    void pass(Duration duration) {
        loop.advance(duration);
    }

    /** Lets the hub send all pending changes. */
    void settle() {
        pass(Duration.ofMillis(20));
    }
}
