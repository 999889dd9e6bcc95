package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A persistent entry, and the instance that clients see of it. */
record ShownEntry(PersistentEntry entry, LiveInstance instance) {
    /**
     * The status is the operator's override if there is one, else DOWN if the entry is UP but its health check fails.
     *
     * @param health the verdict of the health check; null if there is none
     */
    static ShownEntry of(PersistentEntry entry, @Nullable InstanceStatus health, ActionType action) {
        InstanceStatus own = entry.encoded().status();
        InstanceStatus checked = own == InstanceStatus.UP && health == InstanceStatus.DOWN ? InstanceStatus.DOWN : own;
        return new ShownEntry(
                entry,
                new LiveInstance(
                        entry.key(),
                        InstanceKind.PERSISTENT,
                        shownData(entry),
                        Objects.requireNonNullElse(entry.override(), checked),
                        Objects.requireNonNullElse(entry.override(), InstanceStatus.UNKNOWN),
                        Lease.permanent(entry.key(), entry.registeredAt(), entry.registeredAt()),
                        entry.updatedAt(),
                        action));
    }

    /**
     * Spring's {@code DiscoveryClient} finds instances only by vipAddress, so an entry without one gets its
     * application's name. Only such entries are decoded.
     */
    private static EncodedInstance shownData(PersistentEntry entry) {
        EncodedInstance encoded = entry.encoded();
        return lacksVip(encoded)
                ? EncodedInstance.of(entry.instance()
                        .withVips(new Vips(Namespace.shown(entry.key().app()), encoded.secureVips())))
                : encoded;
    }

    static boolean lacksVip(EncodedInstance encoded) {
        String vips = encoded.vips();
        return vips == null || vips.isBlank();
    }
}
