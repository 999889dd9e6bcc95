package io.rollcall.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.replica.request.RegistrationKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosUpdate;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.view.Endpoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes parts of registered instances. An instance keeps its mode, its lease and its version, and thereby its owner.
 * An update is stored as a status override and as operator's values. It neither brings back a removed instance nor
 * overwrites a newer registration. Thread-safe.
 */
public record InstanceUpdates(Naming naming) {
    private static final int ATTEMPTS = 3;

    /** The heap of an instance in a batch, and of each character of its id, with all copies up to the answer. */
    private static final int BATCH_BYTES = 600;

    private static final int BATCH_CHARACTER_BYTES = 12;

    /** An instance that a batch has changed. */
    public record Updated(String ip, int port, String cluster, boolean ephemeral) {}

    /** Changes the instance with the address and the cluster of {@code named}. */
    public CompletableFuture<Void> update(Service service, NacosInstance named, NacosUpdate update, Caller caller) {
        naming.requireRightToChange(caller, service);
        return changeEach(service, keys(service, List.of(named)), update, caller)
                .thenAccept(changed -> {
                    if (changed.isEmpty()) {
                        throw Naming.notFound(service, named);
                    }
                });
    }

    /**
     * Changes instances one after the other, and passes those that exist to {@code render}. A refusal ends the batch.
     * Check the right to change the service first, because an empty batch meets no other check.
     *
     * @param named empty for all instances of the service that have an id of Nacos
     */
    public <T> CompletableFuture<T> updateAll(
            Service service,
            List<NacosInstance> named,
            NacosUpdate update,
            Caller caller,
            Function<List<Updated>, T> render) {
        List<InstanceKey> keys = named.isEmpty()
                ? naming.instances(service).stream()
                        .map(LiveInstance::key)
                        .filter(this::hasNacosId)
                        .toList()
                : keys(service, named);
        Grant grant = naming.reader().grant();
        grant.take(keys.stream()
                .mapToLong(key ->
                        BATCH_BYTES + (long) BATCH_CHARACTER_BYTES * key.id().length())
                .sum());
        return changeEach(service, keys, update, caller)
                .thenApply(render)
                .whenComplete((answer, failure) -> grant.close());
    }

    /**
     * Finds instances by their Nacos id, or else by address, port and cluster. The second search returns all matches,
     * because a list shows only one of them, and would show the next after a drain.
     */
    private List<InstanceKey> keys(Service service, List<NacosInstance> named) {
        List<InstanceKey> keys = new ArrayList<>();
        Set<String> missing = new HashSet<>();
        for (NacosInstance each : named) {
            InstanceKey key = Naming.key(service, each);
            if (hasNacosId(key)) {
                keys.add(key);
            } else {
                missing.add(each.id());
            }
        }
        if (!missing.isEmpty()) {
            for (LiveInstance listed : naming.instances(service)) {
                InstanceMapping.toNacos(Endpoint.of(listed))
                        .filter(seen -> missing.contains(seen.id()))
                        .ifPresent(seen -> keys.add(listed.key()));
            }
        }
        return keys;
    }

    private boolean hasNacosId(InstanceKey key) {
        Found found = find(key);
        return found != null && found.stated.id().equals(key.id());
    }

    private CompletableFuture<List<Updated>> changeEach(
            Service service, List<InstanceKey> keys, NacosUpdate update, Caller caller) {
        List<Updated> updated = new ArrayList<>();
        CompletableFuture<Void> batch = completedFuture(null);
        for (InstanceKey key : keys) {
            batch = batch.thenCompose(done -> change(service, key, update, caller))
                    .thenAccept(changed -> changed.ifPresent(updated::add));
        }
        return batch.thenApply(done -> updated);
    }

    /** Makes an ephemeral instance healthy that has just sent a beat. */
    public CompletableFuture<?> heal(Service service, LiveInstance beating, Caller caller) {
        boolean isUnhealthy = report(beating) != InstanceStatus.UP
                && !beating.kind().isPersistent()
                && InstanceMapping.stated(reported(beating), true)
                        .filter(stated -> !stated.healthy()
                                && stated.id().equals(beating.key().id()))
                        .isPresent();
        return isUnhealthy
                ? amend(service, beating.key(), NacosUpdate.ofHealth(true), caller, ATTEMPTS)
                : completedFuture(null);
    }

    /** The registration of an instance that Nacos clients can see. */
    private record Found(LiveInstance stored, Instance instance, NacosInstance stated) {
        Optional<Updated> after(Outcome outcome) {
            return Naming.require(outcome) instanceof Outcome.NotFound
                    ? Optional.empty()
                    : Optional.of(new Updated(stated.ip(), stated.port(), stated.cluster(), stated.ephemeral()));
        }
    }

    private static Instance reported(LiveInstance stored) {
        return StatusState.unmarked(stored.encoded().instance()).withStatus(report(stored));
    }

    /** Each beat asks, so an instance without an override is not searched for the mark. */
    private static InstanceStatus report(LiveInstance stored) {
        InstanceStatus stated = stored.encoded().status();
        return stored.overriddenStatus() == InstanceStatus.UNKNOWN
                ? stated
                : StatusState.markOf(stored.encoded())
                        .filter(report -> report != InstanceStatus.UNKNOWN)
                        .orElse(stated);
    }

    private @Nullable Found find(InstanceKey key) {
        LiveInstance stored = naming.registry().registered(key);
        if (stored == null) {
            return null;
        }
        Instance instance = reported(stored);
        return InstanceMapping.stated(instance, !stored.kind().isPersistent())
                .map(stated -> new Found(stored, instance, stated))
                .orElse(null);
    }

    private CompletableFuture<Optional<Updated>> change(
            Service service, InstanceKey key, NacosUpdate update, Caller caller) {
        Found found = find(key);
        if (found == null) {
            return completedFuture(Optional.empty());
        }
        boolean changesHealth = Objects.equals(update.healthy(), !found.stated.healthy());
        if (changesHealth && found.stated.ephemeral() && !found.stated.id().equals(key.id())) {
            // Only a Nacos beat would undo the change.
            throw new NacosException(
                    NacosException.Code.NOT_FOUND,
                    key.id()
                            + " is not registered through Nacos, so only its client reports its health; use the field enabled");
        }
        if (update.healthy() != null && !update.isOfOperator()) {
            return amend(service, key, update, caller, ATTEMPTS);
        }
        // The override UP would hide a failed check, so a checked entry is enabled in its registration.
        boolean setsCheck =
                !found.stated.ephemeral() && update.added().keySet().stream().anyMatch(CheckSpec::isSetting);
        boolean enablesReport =
                Boolean.TRUE.equals(update.enabled()) && !found.stated.enabled() && (setsCheck || isChecked(key));
        boolean mayLackValues = found.stated.ephemeral() && naming.registry().seemsBehind();
        List<String> valued =
                naming.registry().values(key).stream().map(OperatorValue::name).toList();
        ValueEdit edit = InstanceMapping.values(update, found.stated, name -> mayLackValues || valued.contains(name));
        var result =
                naming.apply(new Change.SetValues(key, edit), caller).settled().thenApply(found::after);
        // A drain comes before a change of health, and its end comes after, so that the instance is never UP in
        // between.
        if (Boolean.FALSE.equals(update.enabled())) {
            result = then(
                    result,
                    () -> override(key, InstanceStatus.OUT_OF_SERVICE, caller).thenApply(found::after));
        }
        Optional<NacosUpdate> ofPort = found.stated.ephemeral() ? Optional.empty() : update.ofPort(found.stated);
        if (ofPort.isPresent()) {
            result = then(result, () -> amend(service, key, ofPort.get(), caller, ATTEMPTS));
        }
        if (enablesReport || changesHealth) {
            NacosUpdate report =
                    new NacosUpdate(null, update.healthy(), enablesReport ? true : null, Map.of(), Set.of());
            result = then(result, () -> amend(service, key, report, caller, ATTEMPTS));
        }
        return Boolean.TRUE.equals(update.enabled())
                ? then(
                        result,
                        () -> enable(key, found.stated.enabled() || enablesReport, caller)
                                .thenApply(found::after))
                : result;
    }

    private static CompletableFuture<Optional<Updated>> then(
            CompletableFuture<Optional<Updated>> before, Supplier<CompletableFuture<Optional<Updated>>> next) {
        return before.thenCompose(updated -> updated.isEmpty() ? before : next.get());
    }

    private boolean isChecked(InstanceKey key) {
        return naming.registry()
                .check(key)
                .filter(check -> check.standing() != CheckState.Standing.UNCHECKED)
                .isPresent();
    }

    /** Ends a drain, and sets UP only over a registration that is disabled. */
    private CompletableFuture<Outcome> enable(InstanceKey key, boolean isRegisteredEnabled, Caller caller) {
        if (!isRegisteredEnabled) {
            return override(key, InstanceStatus.UP, caller);
        }
        return naming.apply(new Change.ClearOverride(key, null, Precondition.NONE), caller)
                .settled();
    }

    private CompletableFuture<Outcome> override(InstanceKey key, InstanceStatus status, Caller caller) {
        Change linger = new Change.SetValues(key, new ValueEdit(Map.of(), Set.of(), true).withLingeringStatus());
        return naming.apply(new Change.SetOverride(key, status, null, Precondition.NONE), caller)
                .settled()
                .thenCompose(set -> (set.isSuccess() ? naming.registry().apply(linger, caller) : set).settled());
    }

    /**
     * Changes the registration itself. Synchronized, because two updates of an ephemeral instance have the same version, so
     * no precondition orders them.
     */
    private synchronized CompletableFuture<Optional<Updated>> amend(
            Service service, InstanceKey key, NacosUpdate update, Caller caller, int attempts) {
        // The entry is read first, so that its version is never newer than the instance.
        PersistentEntry entry = naming.registry().entry(key);
        Found found = find(key);
        if (found == null) {
            return completedFuture(Optional.empty());
        }
        Instance updated = InstanceMapping.updated(service.name(), found.instance, found.stated, update);
        Change change = entry != null
                ? new Change.Amend(updated, Precondition.version(entry.version()))
                : new Change.Register(
                                new RegisteredInstance(updated, Registration.NONE),
                                Mode.EPHEMERAL,
                                new Precondition.Registered(found.instance.lastDirtyTimestamp()))
                        .as(RegistrationKind.AMENDMENT);
        return naming.apply(change, caller)
                .settled()
                .thenCompose(outcome -> outcome instanceof Outcome.Refused refused
                                && refused.reason() == Outcome.Reason.PRECONDITION_FAILED
                                && attempts > 1
                        ? amend(service, key, update, caller, attempts - 1)
                        : completedFuture(found.after(outcome)));
    }
}
