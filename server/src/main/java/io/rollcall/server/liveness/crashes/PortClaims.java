package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Notes the last registration of each watched address and port, whichever node received it. Thread-safe. */
final class PortClaims {
    private final Map<Scope, Watch> watches = new ConcurrentHashMap<>();

    private record Scope(@Nullable Namespace namespace, InstancePort port) {}

    /** The last registration at one port. All instances with that port share it. */
    static final class Watch {
        private final Scope scope;
        private int users;
        private @Nullable InstanceKey claimant;
        private long claimedAt;

        /** The last instance that has left the port, and the time for which it was listed there. */
        private @Nullable InstanceKey former;

        private long formerFrom;
        private long formerUntil;

        private Watch(Scope scope) {
            this.scope = scope;
        }

        /** Returns the other instance that has registered the port after the given time; null if none has. */
        synchronized @Nullable InstanceKey rivalOf(InstanceKey key, long since) {
            // Two names that were listed at the port at the same time belong to one process.
            boolean isTwin = Objects.equals(claimant, former) && formerFrom <= since && since <= formerUntil;
            return claimedAt - since > 0 && !key.equals(claimant) && !isTwin ? claimant : null;
        }

        private synchronized void leave(InstanceKey key, long now) {
            boolean hasReturned = key.equals(former) && key.equals(claimant);
            formerFrom = hasReturned ? formerFrom : key.equals(claimant) ? claimedAt : Long.MIN_VALUE;
            former = key;
            formerUntil = now;
        }

        private synchronized void claim(InstanceKey key, long now) {
            claimant = key;
            claimedAt = now;
        }
    }

    /** Watches a port until {@link #release}. Without a namespace, the registrations of all namespaces count. */
    synchronized Watch watch(@Nullable Namespace namespace, InstancePort port) {
        Watch watch = watches.computeIfAbsent(new Scope(namespace, port), Watch::new);
        watch.users++;
        return watch;
    }

    synchronized void release(Watch watch) {
        if (--watch.users == 0) {
            watches.remove(watch.scope);
        }
    }

    /** Notes that an instance has come to a port, or has left one. A statement is null if the instance is absent. */
    void replaced(
            InstanceKey key, @Nullable EncodedInstance before, @Nullable EncodedInstance now, LongSupplier nanos) {
        if (watches.isEmpty()) {
            return;
        }
        InstancePort from = before == null ? null : InstancePort.of(before);
        InstancePort to = now == null ? null : InstancePort.of(now);
        if (!Objects.equals(from, to)) {
            forWatches(key, from, watch -> watch.leave(key, nanos.getAsLong()));
            forWatches(key, to, watch -> watch.claim(key, nanos.getAsLong()));
        }
    }

    private void forWatches(InstanceKey key, @Nullable InstancePort port, Consumer<Watch> action) {
        if (port != null) {
            Optional.ofNullable(watches.get(new Scope(Namespace.of(key), port))).ifPresent(action);
            Optional.ofNullable(watches.get(new Scope(null, port))).ifPresent(action);
        }
    }
}
