package io.rollcall.server.cli.demo;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.ValueRules;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A sample that shows one feature, and therefore does not fail or leave at random. Confined to the demo's loop. */
final class SteadySample {
    private static final Namespace STAGING = new Namespace("staging");
    private static final double CANARY_WEIGHT = 0.25;
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Caller caller;

    /** The registration, and what follows it. */
    private final List<Change> changes;

    private int done;
    private @Nullable CompletableFuture<Outcome> running;
    private long due = Long.MIN_VALUE;

    /** @param source the IP address from which it seems to register */
    private SteadySample(String source, Change... changes) {
        InetAddress address = HostAndPort.ipAddress(source).orElseThrow();
        this.caller = Caller.client(Caller.HTTP, new Identity("demo", Role.ADMIN, List.of()), address);
        this.changes = List.of(changes);
    }

    /** Returns a canary, an instance with a wrong address, two pods in another namespace, and the database. */
    static List<SteadySample> all(OptionalInt databasePort) {
        List<SteadySample> all = new ArrayList<>();
        Instance canary = new SampleFleet.Host(0, 1).instance("orders", "canary", 9_087, "2.0.0");
        Change weight = new Change.SetValues(
                canary.key(), ValueRules.withWeight(ValueRules.metadata(Map.of(), Set.of(), false), CANARY_WEIGHT));
        all.add(new SteadySample(canary.ipAddr(), ephemeral(canary), weight));
        Instance container = instance("REVIEWS", SampleFleet.WRONG_ADDRESS_ID, "3f2a9c1b7d4e", "172.17.0.2", 8_090);
        all.add(new SteadySample("10.21.10.3", ephemeral(container)));
        all.add(pod("CART", "cart-6b7c9d5f48-m8zlw", "10.244.1.17"));
        all.add(pod("ORDERS", "orders-7d9f8b6c5d-x2k4q", "10.244.2.31"));
        databasePort.ifPresent(port -> all.add(database(port)));
        return all;
    }

    static SteadySample of(Instance instance) {
        return new SteadySample(instance.ipAddr(), ephemeral(instance));
    }

    private static SteadySample pod(String app, String name, String address) {
        return of(STAGING.stored(instance(app, name, address, address, 8_080)));
    }

    /** The word {@code loopback} of {@code health.allow} permits only an entry that was registered from loopback. */
    private static SteadySample database(int port) {
        String loopback = InetAddress.getLoopbackAddress().getHostAddress();
        Instance entry = Instance.of("ORDERS-DB", "db-1", loopback, loopback, new Port(port, true))
                .withMetadata(Map.of("rollcall.check", "tcp"));
        return new SteadySample(loopback, new Change.Register(entry, Mode.PERSISTENT));
    }

    private static Instance instance(String app, String id, String host, String address, int port) {
        return Instance.of(app, id, host, address, new Port(port, true)).withLease(SampleFleet.LEASE);
    }

    private static Change ephemeral(Instance instance) {
        return new Change.Register(instance, Mode.EPHEMERAL);
    }

    boolean isRegistered() {
        return done > 0;
    }

    /** Makes the next change, or renews. A cluster that has just started refuses some changes, so each is repeated. */
    void act(Registry registry, long now) {
        if (running != null) {
            if (!running.isDone()) {
                return;
            }
            Outcome outcome = running.isCompletedExceptionally() ? null : running.join();
            if (outcome instanceof Outcome.NotFound) {
                done = 0;
            } else if (outcome != null && outcome.isSuccess()) {
                done++;
                due = now;
            }
            running = null;
        }
        if (now < due) {
            return;
        }
        due = now + RETRY.toNanos();
        Change registration = changes.get(0);
        if (done < changes.size()) {
            running = registry.apply(changes.get(done), caller).settled();
        } else if (registration.mode() == Mode.EPHEMERAL) {
            due = now + Duration.ofSeconds(SampleFleet.LEASE.renewalSeconds()).toNanos();
            if (registry.renew(registration.key(), OptionalLong.empty(), null, caller) instanceof Outcome.NotFound) {
                done = 0;
                due = now;
            }
        }
    }
}
