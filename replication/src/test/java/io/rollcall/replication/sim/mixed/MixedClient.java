package io.rollcall.replication.sim.mixed;

import static io.rollcall.replication.InstanceFixtures.saying;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.testkit.Instances.registered;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** An unchanged Eureka client. It renews at the server that last answered, and uses the next one when that fails. */
final class MixedClient {
    private final Kernel kernel;
    private final List<? extends Site> sites;
    private final Set<Site> shut = new HashSet<>();
    private final InstanceKey key;
    private final Chance chance;
    private final Trace trace;
    private Site site;
    private boolean alive = true;
    private boolean pending = true;
    private boolean operated;
    private String says;
    private long dirty;
    private @Nullable Site toldBy;
    private long toldAt;
    private long cancelledAt = Long.MIN_VALUE / 2;
    private long knownSince = Long.MAX_VALUE;

    MixedClient(Kernel kernel, List<? extends Site> sites, Site first, InstanceKey key, Chance chance, Trace trace) {
        this.kernel = kernel;
        this.sites = sites;
        this.site = first;
        this.key = key;
        this.chance = chance;
        this.trace = trace;
        this.says = chance.word();
        this.dirty = stamp();
    }

    private long stamp() {
        return Machine.START_MILLIS + kernel.now() / 1_000_000;
    }

    void beat() {
        if (!alive) {
            return;
        }
        if (!pending
                && call("renew", at -> at.renew(key, OptionalLong.of(dirty))).orElse(0) == 404) {
            dirty = Math.max(dirty + 1, stamp());
            pending = true;
        }
        if (pending) {
            register();
        }
    }

    private void register() {
        RegisteredInstance statement = registered(saying(up(key.id()), says).withLastDirtyTimestamp(dirty));
        pending = call("register", at -> at.register(statement)).isEmpty();
    }

    void update() {
        if (alive) {
            restate();
        }
    }

    private void restate() {
        dirty = Math.max(dirty + 1, stamp());
        says = chance.word();
        register();
    }

    void cancel() {
        if (alive) {
            alive = false;
            call("cancel", at -> at.cancel(key));
            toldBy = null;
            cancelledAt = kernel.now();
            knownSince = Long.MAX_VALUE;
        }
    }

    void die() {
        alive = false;
        knownSince = Long.MAX_VALUE;
    }

    /**
     * @param rest the minimum time that it stays away after a cancel, because a cancel has no timestamp and may arrive
     *     late
     */
    void comeBack(Duration rest) {
        if (!alive && kernel.now() - cancelledAt >= rest.toNanos()) {
            alive = true;
            restate();
        }
    }

    /** Uses another server from now on, as after a change of its configuration or of a load balancer. */
    void moveTo(Site other) {
        site = other;
    }

    /** Cuts the client off from a server. Other servers still reach that one. */
    void shut(Site out) {
        shut.add(out);
    }

    void openAll() {
        shut.clear();
    }

    private OptionalInt call(String what, ToIntFunction<Site> request) {
        List<Site> order = new ArrayList<>(sites);
        chance.shuffle(order);
        order.remove(site);
        order.add(0, site);
        for (Site each : order) {
            if (!each.isUp() || shut.contains(each) || each.host().standsStillUntil() > kernel.now()) {
                continue;
            }
            int status = request.applyAsInt(each);
            trace.line(() -> key.id() + " " + what + " at " + each + ": " + status);
            if (status != 503) {
                site = each;
                if (status < 300) {
                    toldBy = each;
                    toldAt = kernel.now();
                    knownSince = Math.min(knownSince, toldAt);
                }
                return OptionalInt.of(status);
            }
        }
        return OptionalInt.empty();
    }

    /** Records that an operator set or removed the status of the instance. */
    void operated() {
        operated = true;
    }

    boolean isOperated() {
        return operated;
    }

    InstanceKey key() {
        return key;
    }

    boolean isAlive() {
        return alive;
    }

    /** The server that last confirmed a request; null if the client has left. */
    @Nullable
    Site toldBy() {
        return toldBy;
    }

    /** Nanoseconds since that confirmation. */
    long sinceTold() {
        return kernel.now() - toldAt;
    }

    /** Whether it has been registered with at least one server for this time. */
    boolean isKnownFor(long nanos) {
        return knownSince <= kernel.now() - nanos;
    }

    String says() {
        return says;
    }

    @Override
    public String toString() {
        return key.id() + (alive ? " (alive" : " (gone") + ", told by " + toldBy + " at " + toldAt / 1e9 + ")";
    }
}
