package io.rollcall.client.internal.transport;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;

/** A request to a server. All requests are idempotent: the client may send them twice. */
public sealed interface RegistryRequest {
    /**
     * Registers an instance and starts its lease.
     *
     * @param process the client's first lastDirtyTimestamp, by which nodes recognize its process; 0 if unknown
     */
    record Register(Instance instance, long process) implements RegistryRequest {}

    /** Renews a lease of the version with this lastDirtyTimestamp, in milliseconds since the epoch. */
    record Renew(InstanceKey key, InstanceStatus status, long lastDirtyTimestamp) implements RegistryRequest {}

    /** Cancels the lease of an instance. */
    record Cancel(InstanceKey key) implements RegistryRequest {}

    /**
     * Takes an instance out of service, and waits for 1 to 60 s, as servers do, until all watching clients know.
     *
     * @param onlyIfUp whether the server sets no override for an instance that already gets no calls
     */
    record Drain(InstanceKey key, Duration limit, boolean onlyIfUp) implements RegistryRequest {
        private static final Duration LEAST = Duration.ofSeconds(1);
        private static final Duration MOST = Duration.ofSeconds(60);

        public Drain {
            limit = limit.compareTo(LEAST) < 0 ? LEAST : limit.compareTo(MOST) > 0 ? MOST : limit;
        }
    }

    /** Ends a drain: removes the status override of an instance. */
    record Undrain(InstanceKey key) implements RegistryRequest {}

    /** Sets the status override of an instance, as an operator does. */
    record SetOverride(InstanceKey key, InstanceStatus status) implements RegistryRequest {}

    /** Removes the status override of an instance, which then has the status {@code own}. */
    record RemoveOverride(InstanceKey key, InstanceStatus own) implements RegistryRequest {}

    /** Reads the full list. */
    record FetchAll() implements RegistryRequest {}

    /** Reads a part of the list. Only a client that follows some applications sends it. */
    record FetchSome(Interest interest) implements RegistryRequest {}

    /** Reads one instance. Only {@link RegistryClient#readInstanceAsync} sends it. */
    record FetchInstance(InstanceKey key) implements RegistryRequest {}

    /** Reads the recent changes. */
    record FetchDelta() implements RegistryRequest {}
}
