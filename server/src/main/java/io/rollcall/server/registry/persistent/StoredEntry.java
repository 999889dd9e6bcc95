package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.replication.replica.values.Marks;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An {@link InstanceState} in the form of the log, which knows only an instance and an override. The instance has the
 * operator's values in its metadata. Two marks keep the rest.
 */
public record StoredEntry(Instance instance, @Nullable InstanceStatus override) {

    public static StoredEntry of(PersistentEntry entry) {
        return new StoredEntry(entry.instance(), entry.override());
    }

    public static StoredEntry of(InstanceState state) {
        StatusState status = state.status();
        return of(state, !status.equals(unmarked(status.reported(), status.override())));
    }

    private static StoredEntry of(InstanceState state, boolean marksReport) {
        Instance instance = marksReport ? state.status().marked(state.registered()) : state.registered();
        return new StoredEntry(
                EntryValues.addTo(instance, state.values()), state.status().override());
    }

    /** Without a mark, the override came after the registration. */
    static StatusState unmarked(InstanceStatus reported, @Nullable InstanceStatus override) {
        return override == null
                ? StatusState.of(reported)
                : StatusState.of(reported).overridden(override);
    }

    /** Whether a statement has metadata that callers must not get. */
    static boolean hasMarks(EncodedInstance statement) {
        return Marks.find(statement, EntryValues.MARK).isPresent()
                || StatusState.markOf(statement).isPresent();
    }

    public InstanceState state() {
        InstanceState state = EntryValues.split(StatusState.unmarked(instance));
        InstanceStatus stated = state.registered().status();
        StatusState status = InstanceStatus.exact(instance.metadata().getOrDefault(StatusState.REPORTED, ""))
                .map(reported -> new StatusState(
                        reported, stated, override == null ? impliedOverride(reported, stated) : override))
                .orElse(unmarked(stated, override));
        return new InstanceState(state.registered(), status, state.values());
    }

    /**
     * The override of a marked instance while the log has none, as between two commands. Only an override replaces a report,
     * and only a drain marks the report OUT_OF_SERVICE without replacing it.
     */
    private static @Nullable InstanceStatus impliedOverride(InstanceStatus reported, InstanceStatus stated) {
        return stated != reported || stated == InstanceStatus.OUT_OF_SERVICE ? stated : null;
    }

    /**
     * The forms that lead from another entry to this one. A command changes either the instance or the override, and callers
     * must not see UP in between unless they do so before or after.
     *
     * @param before null if there is no entry yet
     */
    public List<StoredEntry> stepsFrom(@Nullable StoredEntry before) {
        if (before == null) {
            if (override == null) {
                return List.of(this);
            }
            Instance first = override == InstanceStatus.UP && !isUp() ? instance : statingOverride(override);
            return Stream.of(new StoredEntry(first, null), new StoredEntry(first, override), this)
                    .distinct()
                    .toList();
        }
        if (before.override == override || before.instance.equals(instance)) {
            return List.of(this);
        }
        StoredEntry instanceFirst = new StoredEntry(instance, before.override);
        return List.of(
                instanceFirst.isUp() && !isUp() ? new StoredEntry(before.instance, override) : instanceFirst, this);
    }

    /** The instance that {@linkplain #impliedOverride implies} the override, so that a drain survives a crash. */
    private Instance statingOverride(InstanceStatus value) {
        InstanceState state = state();
        return of(state.with(new StatusState(state.status().reported(), value, value)), true).instance;
    }

    private boolean isUp() {
        InstanceState state = state();
        return StatusRules.shown(
                        EncodedInstance.of(state.shown()), state.status().override(), null)
                == InstanceStatus.UP;
    }
}
