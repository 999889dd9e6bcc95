package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.WritableText;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.persistent.EntryProposals;
import io.rollcall.server.registry.persistent.EntryValues;
import io.rollcall.server.registry.persistent.StoredEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Computes what a change makes of a persistent entry, by the rules that ephemeral instances follow too. Thread-safe. */
record EntryChanges(Replica replica, EntryProposals proposals, InstanceHistory history) {

    /** Returns null if there is no entry before, and the change needs one. */
    @Nullable
    StoredEntry apply(Change change, @Nullable StoredEntry before, Caller caller) {
        if (change instanceof Change.Restore restore) {
            Instance saved = ConsistencyRules.restored(restore.instance());
            return new StoredEntry(
                    before == null ? saved : RegistrarMarks.restoredOver(before.instance(), saved), restore.override());
        }
        if (before != null) {
            return StoredEntry.of(changed(change, before.state(), caller));
        }
        return change instanceof Change.Register register
                        && !change.precondition().equals(Precondition.PRESENT)
                ? StoredEntry.of(registered(register, first(register.incoming().instance()), caller))
                : null;
    }

    /** The state before the first registration. Nacos checks a persistent instance by TCP by default. */
    private static InstanceState first(Instance incoming) {
        return InstanceState.of(
                Marks.isOfNacos(incoming.metadata())
                        ? incoming.withMoreMetadata(Map.of(CheckSpec.DEFAULT_CHECK, "tcp"))
                        : Marks.without(incoming, Set.of(CheckSpec.DEFAULT_CHECK)));
    }

    private InstanceState changed(Change change, InstanceState state, Caller caller) {
        StatusState status = state.status();
        return switch (change) {
            case Change.Register register -> registered(register, state, caller);
            case Change.Amend amend -> {
                // The amendment was made from a registration without the headers of its check.
                Map<String, String> headers = check(state);
                headers.keySet().removeIf(name -> !CheckMetadata.isHeader(name));
                yield state.with(RegistrarMarks.keptFrom(
                                state.registered(), amend.instance().withMoreMetadata(headers)))
                        .with(status.registered(amend.instance().status(), InstanceStatus.UNKNOWN, true));
            }
            case Change.Edit edit -> state.with(patched(edit, state.registered(), caller));
            case Change.SetOverride set -> state.withNewOverride(status.overridden(set.status()));
            case Change.ClearOverride _ -> state.with(status.cleared());
            case Change.SetStatus set -> {
                // DOWN must outlast a failed check, and UP must replace it.
                InstanceStatus health =
                        set.status() == InstanceStatus.UP ? replica.entryKeys().noted(set.key()) : null;
                InstanceStatus shown = StatusRules.shown(EncodedInstance.of(state.stated()), status.override(), health);
                yield status.overriddenAsAtEureka(set.status(), shown)
                        // Store OUT_OF_SERVICE as an override, so that the drain survives the next registration,
                        // which may report UP.
                        .or(() -> Optional.of(shown)
                                .filter(InstanceStatus.OUT_OF_SERVICE::equals)
                                .map(status::overridden))
                        .map(state::withNewOverride)
                        .orElse(state);
            }
            case Change.ClearStatus clear -> state.with(status.clearedAsAtEureka(clear.status(), false));
            case Change.SetValues set -> withRegistrarOfCheck(state, edited(set.edit(), state, ""), caller);
            case Change.PutMetadata put -> {
                CheckSpec.requireNone(put.pairs());
                yield edited(put.weight(), state.with(withMetadata(put.pairs(), state.registered())), "");
            }
            default -> throw new IllegalArgumentException("not a change of a persistent entry: " + change);
        };
    }

    /** A caller who changes the address or the check becomes the registrar, so {@code health.allow} applies to that caller. */
    private Instance patched(Change.Edit edit, Instance before, Caller caller) {
        Map<String, String> metadata = new LinkedHashMap<>(before.metadata());
        edit.metadata().forEach((name, value) -> metadata.compute(name, (any, old) -> value));
        Instance after = new Instance(
                before.key(),
                true,
                Objects.requireNonNullElse(edit.hostName(), before.hostName()),
                Objects.requireNonNullElse(edit.ipAddr(), before.ipAddr()),
                before.status(),
                Objects.requireNonNullElse(edit.port(), before.port()),
                before.securePort(),
                before.dataCenter(),
                before.lease(),
                metadata,
                before.links(),
                before.vips(),
                before.labels(),
                before.lastDirtyTimestamp());
        boolean moves = !Permissions.addresses(before).equals(Permissions.addresses(after));
        if (moves && Marks.isOfNacos(metadata)) {
            throw new InvalidInstanceException(
                    "Nacos clients identify an instance by its address, so add a new entry and remove this one");
        }
        if (moves || !CheckMetadata.hasSameTarget(before.metadata(), metadata)) {
            // Otherwise the caller could have a password sent to a server of their own.
            metadata.keySet().stream()
                    .filter(name ->
                            CheckMetadata.isHeader(name) && !edit.metadata().containsKey(name))
                    .findFirst()
                    .ifPresent(name -> {
                        throw new InvalidInstanceException("the check sends a stored header only to its present"
                                + " target; give the value of " + name + " again, or remove that header");
                    });
        }
        proposals.admitGrown(before, after);
        return moves || edit.metadata().keySet().stream().anyMatch(CheckSpec::isSetting)
                ? RegistrarMarks.of(caller, after)
                : RegistrarMarks.keptFrom(before, after);
    }

    private InstanceState registered(Change.Register register, InstanceState state, Caller caller) {
        Instance incoming = ReservedMetadata.withoutMarks(ValueRules.asReported(register.incoming()))
                .instance();
        InstanceStatus claimed = register.incoming().registration().overriddenStatus();
        // Scripts often copy their status into overriddenStatus. Ignore that copy, because an override would mask the
        // status of their next registration.
        if (claimed == incoming.status() && !register.kind().setsStatus() && !ImportMark.isOn(register.incoming())) {
            claimed = InstanceStatus.UNKNOWN;
        }
        Instance marked = RegistrarMarks.of(caller, RegistrarMarks.keptFrom(state.registered(), incoming));
        // An operator who imports a client's entry must not lock that client out. A replaced entry keeps its mark.
        if (ImportMark.isOn(register.incoming())
                && !state.registered().metadata().containsKey(CheckSpec.REGISTERED_BY)
                && !register.incoming().instance().metadata().containsKey(CheckSpec.REGISTERED_BY)) {
            marked = Marks.without(marked, Set.of(CheckSpec.REGISTERED_BY));
        }
        InstanceState after = state.with(marked).with(state.status().registered(incoming.status(), claimed, true));
        String name = ReservedMetadata.OPERATOR_WEIGHT.key();
        if (state.values().isEmpty()
                && !register.incoming().instance().metadata().containsKey(name)) {
            return after;
        }
        boolean hasWeightOfOperator = state.values().stream()
                .anyMatch(value -> value.name().equals(name) && !value.author().equals(EntryValues.REGISTRATION));
        ValueEdit weight = ValueRules.ofWeight(
                        register.incoming().instance().metadata().getOrDefault(name, ""))
                .orElseGet(() -> ValueRules.withoutWeight(ValueEdit.NONE));
        return hasWeightOfOperator ? after : edited(weight, after, EntryValues.REGISTRATION);
    }

    /**
     * Records the caller as the registrar if it has changed the health check. That caller chooses what the check
     * connects to, so {@code health.allow} must be applied to its address.
     */
    private static InstanceState withRegistrarOfCheck(InstanceState before, InstanceState after, Caller caller) {
        return check(before).equals(check(after)) ? after : after.with(RegistrarMarks.of(caller, after.registered()));
    }

    private static Map<String, String> check(InstanceState state) {
        Map<String, String> settings = new HashMap<>(state.registered().metadata());
        settings.keySet().removeIf(name -> !CheckSpec.isSetting(name));
        return settings;
    }

    /**
     * Applies an edit. Metadata that cannot be stored as operator values goes into the registered metadata. Only a Nacos
     * update removes registered metadata, and only if the name has no operator value.
     */
    private InstanceState edited(ValueEdit edit, InstanceState state, String author) {
        Set<String> unregistered = new HashSet<>(edit.lingers() ? edit.removed() : Set.of());
        state.values().forEach(value -> unregistered.remove(value.name()));
        Instance registered = Marks.without(state.registered(), unregistered);
        Map<String, String> surplus = edit.surplus(state.values());
        // Drop the values of other authors that this edit sets again. An operator thus becomes the author of a weight
        // even if it equals the registered weight.
        List<OperatorValue> kept = state.values().stream()
                .filter(value -> value.author().equals(author) || !edit.set().containsKey(value.name()))
                .toList();
        return state.with(surplus.isEmpty() ? registered : withMetadata(surplus, registered))
                .with(edit.removing(surplus.keySet()).applyTo(kept, author, history.now()));
    }

    private Instance withMetadata(Map<String, String> pairs, Instance registered) {
        Instance merged = registered.withMoreMetadata(pairs);
        WritableText.requirePairs("metadata", merged.metadata());
        proposals.admitGrown(registered, merged);
        return merged;
    }
}
