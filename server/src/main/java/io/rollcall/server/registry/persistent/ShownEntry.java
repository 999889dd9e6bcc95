package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.status.RuleCoverage;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.registry.format.DataCenterCorrection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A persistent entry, and its instance without the effect of maintenance. */
record ShownEntry(PersistentEntry entry, boolean failsCheck, LiveInstance instance) {
    static ShownEntry of(PersistentEntry entry, boolean failsCheck, ActionType action, RuleCoverage hosts) {
        EncodedInstance encoded = entry.encoded();
        InstanceStatus override = entry.override();
        if (needsCopy(encoded)) {
            InstanceState state = StoredEntry.of(entry).state();
            encoded = EncodedInstance.of(withVip(CheckMetadata.withoutHeaders(state.shown())));
            override = state.status().override();
        } else {
            encoded = encoded.withStatus(
                    StoredEntry.unmarked(encoded.status(), override).stated());
        }
        return new ShownEntry(
                entry,
                failsCheck,
                new LiveInstance(
                        entry.key(),
                        InstanceKind.PERSISTENT,
                        encoded,
                        StatusRules.shown(encoded, override, failsCheck ? InstanceStatus.DOWN : null),
                        Objects.requireNonNullElse(override, InstanceStatus.UNKNOWN),
                        Lease.permanent(entry.key(), entry.registeredAt(), entry.registeredAt()),
                        entry.updatedAt(),
                        action,
                        hosts.covers().test(entry.key(), withoutValues(entry))));
    }

    boolean isChangedBy(RuleCoverage hosts) {
        return hosts.changes(entry.key(), withoutValues(entry), instance.isInMaintenance());
    }

    /** Rules match the registered metadata, but the stored statement has the operator's values. */
    private static EncodedInstance withoutValues(PersistentEntry entry) {
        boolean differs = Marks.find(entry.encoded(), EntryValues.MARK).isPresent()
                || CheckMetadata.mayHaveHeaders(entry.encoded().members());
        return differs ? statement(entry) : entry.encoded();
    }

    /** It lacks the headers of the check, because a selection by metadata would let a reader guess them. */
    private static EncodedInstance statement(PersistentEntry entry) {
        return EncodedInstance.of(
                CheckMetadata.withoutHeaders(StoredEntry.of(entry).state().registered()));
    }

    LiveInstance forReaders() {
        return instance.withMaintenance();
    }

    /** The instance with the statement that it has registered. */
    LiveInstance registered() {
        return instance.withEncoded(statement(entry));
    }

    /** Whether callers get another statement than the stored one. Only such entries are decoded. */
    static boolean needsCopy(EncodedInstance stored) {
        return isBlank(stored.vips())
                || StoredEntry.hasMarks(stored)
                || CheckMetadata.mayHaveHeaders(stored.members())
                || DataCenterCorrection.isNeeded(stored);
    }

    /** Spring's {@code DiscoveryClient} finds instances only by vipAddress, so an entry without one gets its application's name. */
    private static Instance withVip(Instance instance) {
        Vips vips = instance.vips();
        return isBlank(vips.plain())
                ? instance.withVips(new Vips(Namespace.shown(instance.app()), vips.secure()))
                : instance;
    }

    private static boolean isBlank(@Nullable String vips) {
        return vips == null || vips.isBlank();
    }
}
