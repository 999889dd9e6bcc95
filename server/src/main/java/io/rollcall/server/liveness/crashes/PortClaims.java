package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

        private Watch(Scope scope) {
            this.scope = scope;
        }

        /** Returns the other instance that has registered the port after the given time; null if none has. */
        synchronized @Nullable InstanceKey rivalOf(InstanceKey key, long since) {
            return claimedAt - since > 0 && !key.equals(claimant) ? claimant : null;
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

    /** Notes a new record if it is a registration. A takeover and an operator's change keep timestamp and port. */
    void written(InstanceKey key, @Nullable EncodedInstance before, EncodedInstance statement, LongSupplier nanos) {
        InstancePort port = watches.isEmpty() ? null : InstancePort.of(statement);
        if (port != null
                && (before == null
                        || before.lastDirtyTimestamp() != statement.lastDirtyTimestamp()
                        || !port.equals(InstancePort.of(before)))) {
            claim(new Scope(Namespace.of(key), port), key, nanos);
            claim(new Scope(null, port), key, nanos);
        }
    }

    private void claim(Scope scope, InstanceKey key, LongSupplier nanos) {
        Watch watch = watches.get(scope);
        if (watch != null) {
            watch.claim(key, nanos.getAsLong());
        }
    }
}
