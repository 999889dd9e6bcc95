package io.rollcall.server.registry;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RegistrationKind;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies changes to the ephemeral instances of this node's replica. Thread-safe. */
record EphemeralOperations(Replica replica, LateWriteGuard lateWrites, Supplier<RequestListener> requests) {

    Outcome apply(Change change, Caller caller) {
        Outcome outcome = write(change, caller);
        // An amendment or an import does not come from the instance.
        if (change instanceof Change.Register register
                && outcome.isSuccess()
                && register.kind() != RegistrationKind.AMENDMENT
                && !ImportMark.isOn(register.incoming())) {
            long dirty = register.incoming().instance().lastDirtyTimestamp();
            requests.get().registered(register.key(), dirty, caller.address(), caller.connection());
        }
        return outcome;
    }

    private Outcome write(Change change, Caller caller) {
        Precondition precondition = change.precondition();
        if (precondition instanceof Precondition.Entry) {
            throw new InvalidInstanceException(
                    "If-Match and If-None-Match are for persistent entries; an ephemeral instance has no version."
                            + " To register a persistent entry, say ephemeral=false");
        }
        Supplier<RequestOutcome> operation = operation(change, caller.origin());
        try {
            return replica.onBehalfOf(caller::author, () -> {
                Outcome failed =
                        precondition instanceof Precondition.Registered wanted ? check(change.key(), wanted) : null;
                if (failed == null && caller.registration().isPresent()) {
                    failed = lateWrites.refusalIfOutdated(caller, replica.present(change.key()));
                }
                return failed != null ? failed : Outcome.of(operation.get());
            });
        } catch (RegistryFullException full) {
            return new Outcome.Refused(Outcome.Reason.FULL, String.valueOf(full.getMessage()));
        }
    }

    /** Prepares the operation. A registration is encoded here, before the replica's lock is taken. */
    private Supplier<RequestOutcome> operation(Change change, RequestOrigin origin) {
        return switch (change) {
            case Change.Register register -> {
                RegisteredInstance incoming = register.incoming();
                Supplier<RequestOutcome> registration = registration(incoming, origin, register.kind());
                yield ValueRules.importedWeight(incoming)
                        .filter(weight -> origin == RequestOrigin.CLIENT)
                        .map(weight -> withWeight(registration, incoming, weight))
                        .orElse(registration);
            }
            case Change.Cancel cancel -> () -> replica.cancel(cancel.key(), origin);
            case Change.Disconnect closed -> () -> replica.disconnect(closed.key(), closed.dirty());
            case Change.SetOverride set -> () -> replica.setOverride(set.key(), set.status(), origin);
            case Change.ClearOverride clear -> () -> replica.clearOverride(clear.key(), origin);
            case Change.SetStatus set -> () -> replica.setStatus(set.key(), set.status(), set.dirty(), origin);
            case Change.ClearStatus clear ->
                () -> replica.clearStatus(clear.key(), clear.status(), clear.dirty(), origin);
            case Change.SetValues set -> {
                requireNoHeader(set.edit().set());
                yield () -> set.edit().lingers()
                        ? edit(set.key(), Map.of(), set.edit(), origin)
                        : replica.editValues(set.key(), set.edit());
            }
            case Change.PutMetadata put -> {
                requireNoHeader(put.pairs());
                yield () -> put.weight().equals(ValueEdit.NONE)
                        ? replica.putMetadata(put.key(), put.pairs(), origin)
                        : edit(put.key(), put.pairs(), put.weight(), origin);
            }
            default -> throw new IllegalArgumentException("not a change of an ephemeral instance: " + change);
        };
    }

    private static void requireNoHeader(Map<String, String> metadata) {
        if (metadata.keySet().stream().anyMatch(CheckMetadata::isHeader)) {
            throw new InvalidInstanceException("only a persistent entry can have the header of a health check, because"
                    + " each reader would see it here; register the entry with it");
        }
    }

    private Supplier<RequestOutcome> registration(
            RegisteredInstance incoming, RequestOrigin origin, RegistrationKind kind) {
        RegisteredInstance sent = ReservedMetadata.withoutMarks(incoming);
        return replica.prepareRegistration(
                new RegisteredInstance(
                        origin == RequestOrigin.EUREKA_PEER
                                ? CheckMetadata.withoutHeaders(sent.instance())
                                : ConsistencyRules.ephemeral(sent.instance()),
                        sent.registration()),
                origin,
                kind);
    }

    /**
     * Imports an instance that has an operator's weight. It registers the instance with its visible status, sets the
     * weight, and then restores the status that the instance reported. This order ensures that an instance with weight
     * 0 is never UP. The import does not replace a newer registration, or a weight that an operator has already set
     * here.
     */
    private Supplier<RequestOutcome> withWeight(
            Supplier<RequestOutcome> registration, RegisteredInstance imported, ValueEdit weight) {
        InstanceKey key = imported.key();
        Supplier<RequestOutcome> report =
                registration(ValueRules.asReported(imported), RequestOrigin.CLIENT, RegistrationKind.AMENDMENT);
        return () -> {
            RequestOutcome outcome = registration.get();
            InstanceState state = replica.entryKeys().stateOf(key);
            if (!(outcome instanceof RequestOutcome.Done)
                    || state == null
                    || state.registered().lastDirtyTimestamp()
                            != imported.instance().lastDirtyTimestamp()) {
                return outcome;
            }
            if (state.values().stream().noneMatch(value -> value.name().equals(Destination.OPERATOR_WEIGHT))) {
                replica.editValues(key, weight);
            }
            return report.get();
        };
    }

    /**
     * Adds {@code pairs} to the registered metadata, and applies {@code edit} to the operator values. Values that
     * exceed the limits on operator values go into the registered metadata too, because Nacos and Eureka clients do not
     * expect such limits.
     */
    private RequestOutcome edit(InstanceKey key, Map<String, String> pairs, ValueEdit edit, RequestOrigin origin) {
        InstanceState state = replica.entryKeys().stateOf(key);
        Map<String, String> surplus = edit.surplus(state == null ? List.of() : state.values());
        Map<String, String> registered = new LinkedHashMap<>(pairs);
        registered.putAll(surplus);
        RequestOutcome put = registered.isEmpty() ? RequestOutcome.DONE : replica.putMetadata(key, registered, origin);
        return put instanceof RequestOutcome.Done ? replica.editValues(key, edit.removing(surplus.keySet())) : put;
    }

    private @Nullable Outcome check(InstanceKey key, Precondition.Registered wanted) {
        LiveInstance stored = replica.get(key);
        if (stored == null) {
            return new Outcome.NotFound();
        }
        long dirty = stored.encoded().lastDirtyTimestamp();
        return dirty == wanted.lastDirtyTimestamp()
                ? null
                : new Outcome.Refused(
                        Outcome.Reason.PRECONDITION_FAILED, "the instance has the lastDirtyTimestamp " + dirty);
    }
}
