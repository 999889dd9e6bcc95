package io.rollcall.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosUpdate;
import io.rollcall.server.protocol.nacos.naming.NacosException.Code;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Changes parts of registered instances. An instance keeps its mode, its lease and its version, and thereby its owner. An
 * update of an ephemeral instance becomes an override, unless a node of an earlier release would ignore that. An
 * update neither brings back a removed instance nor overwrites a newer registration. Thread-safe.
 */
public final class InstanceUpdates {
    private static final int ATTEMPTS = 3;

    /** The heap of an instance in a batch, and of each character of its id, with all copies up to the answer. */
    private static final int BATCH_BYTES = 600;

    private static final int BATCH_CHARACTER_BYTES = 12;

    private final Naming naming;

    /** An instance that a batch has changed. */
    public record Updated(String ip, int port, String cluster, boolean ephemeral) {}

    public InstanceUpdates(Naming naming) {
        this.naming = naming;
    }

    /** Changes the instance with the address and the cluster of {@code named}. */
    public CompletableFuture<Void> update(Service service, NacosInstance named, NacosUpdate update, Caller caller) {
        naming.requireRightToChange(caller, service);
        return change(service, Naming.key(service, named), update, caller, ATTEMPTS)
                .thenAccept(changed -> {
                    if (changed.isEmpty()) {
                        throw Naming.notFound(service, named);
                    }
                });
    }

    /**
     * Changes instances one after the other, and passes those that exist to {@code render}. A refusal ends the batch.
     *
     * @param named empty for all instances of the service that have an id of Nacos
     */
    public <T> CompletableFuture<T> updateAll(
            Service service,
            List<NacosInstance> named,
            NacosUpdate update,
            Caller caller,
            Function<List<Updated>, T> render) {
        naming.requireRightToChange(caller, service);
        List<InstanceKey> keys = named.isEmpty()
                ? naming.instances(service).stream().map(LiveInstance::key).toList()
                : named.stream().map(each -> Naming.key(service, each)).toList();
        Grant grant = naming.reader().grant();
        grant.take(keys.stream()
                .mapToLong(key ->
                        BATCH_BYTES + (long) BATCH_CHARACTER_BYTES * key.id().length())
                .sum());
        List<Updated> updated = new ArrayList<>();
        CompletableFuture<Void> batch = completedFuture(null);
        for (InstanceKey key : keys) {
            batch = batch.thenCompose(done -> change(service, key, update, caller, ATTEMPTS))
                    .thenAccept(changed -> changed.ifPresent(updated::add));
        }
        return batch.thenApply(done -> render.apply(updated)).whenComplete((answer, failure) -> grant.close());
    }

    /** Makes an ephemeral instance healthy that has just sent a beat. */
    public CompletableFuture<?> heal(Service service, LiveInstance beating, Caller caller) {
        boolean isUnhealthy = beating.encoded().status() != InstanceStatus.UP
                && !beating.kind().isPersistent()
                && InstanceMapping.stated(beating.encoded().instance(), true)
                        .filter(stated -> !stated.healthy())
                        .isPresent();
        return isUnhealthy
                ? change(service, beating.key(), NacosUpdate.ofHealth(true), caller, ATTEMPTS)
                : completedFuture(null);
    }

    /** Synchronized, because two updates of an ephemeral instance have the same version, so no precondition orders them. */
    private synchronized CompletableFuture<Optional<Updated>> change(
            Service service, InstanceKey key, NacosUpdate update, Caller caller, int attempts) {
        // The entry is read first, so that its version is never newer than the instance.
        PersistentEntry entry = naming.registry().entry(key);
        LiveInstance held = naming.registry().registered(key);
        if (held == null) {
            return completedFuture(Optional.empty());
        }
        Instance instance = held.encoded().instance();
        NacosInstance before = InstanceMapping.stated(instance, entry == null)
                .filter(stated -> stated.id().equals(key.id()))
                .orElse(null);
        if (before == null) {
            return completedFuture(Optional.empty());
        }
        boolean isOnlyHealth = update.healthy() != null && update.equals(NacosUpdate.ofHealth(update.healthy()));
        if (entry == null
                && !isOnlyHealth
                && naming.registry().obstacleToValues().isEmpty()) {
            return override(service, held, before, update, caller);
        }
        requireNoOverrideAgainst(update, held);
        Change.Register change = new Change.Register(
                new RegisteredInstance(
                        InstanceMapping.updated(service.name(), instance, before, update), Registration.NONE),
                entry == null ? Mode.EPHEMERAL : Mode.PERSISTENT,
                entry == null ? unchanged(held) : Precondition.version(entry.version()));
        return naming.apply(change.settingStatus(), caller).settled().thenCompose(outcome -> {
            if (outcome instanceof Outcome.Refused refused
                    && refused.reason() == Outcome.Reason.PRECONDITION_FAILED
                    && attempts > 1) {
                return change(service, key, update, caller, attempts - 1);
            }
            return completedFuture(
                    Naming.require(outcome) instanceof Outcome.NotFound
                            ? Optional.empty()
                            : Optional.of(
                                    new Updated(before.ip(), before.port(), before.cluster(), before.ephemeral())));
        });
    }

    /** Lays the update over the registration of an ephemeral instance. Only the health is the instance's own. */
    private CompletableFuture<Optional<Updated>> override(
            Service service, LiveInstance held, NacosInstance stated, NacosUpdate update, Caller caller) {
        InstanceKey key = held.key();
        ValueEdit edit = InstanceMapping.values(update);
        if (naming.applyNow(new Change.SetValues(key, edit), caller) instanceof Outcome.NotFound) {
            return completedFuture(Optional.empty());
        }
        if (update.enabled() != null) {
            enable(held, stated.enabled(), update.enabled(), caller);
        }
        return update.healthy() == null || update.healthy() == stated.healthy()
                ? completedFuture(Optional.of(new Updated(stated.ip(), stated.port(), stated.cluster(), true)))
                : change(service, key, NacosUpdate.ofHealth(update.healthy()), caller, ATTEMPTS);
    }

    /** To disable is a drain. To enable ends it, and sets UP only over a registration that is disabled. */
    private void enable(LiveInstance held, boolean isRegisteredEnabled, boolean enabled, Caller caller) {
        InstanceKey key = held.key();
        if (!enabled || !isRegisteredEnabled) {
            InstanceStatus status = enabled ? InstanceStatus.UP : InstanceStatus.OUT_OF_SERVICE;
            naming.applyNow(new Change.SetOverride(key, status, Mode.EPHEMERAL, Precondition.NONE), caller);
            ValueEdit lingering = new ValueEdit(Map.of(), Set.of(), true).withLingeringStatus();
            Naming.require(naming.registry().apply(new Change.SetValues(key, lingering), caller));
        } else if (held.overriddenStatus() != InstanceStatus.UNKNOWN) {
            naming.applyNow(new Change.ClearOverride(key, Mode.EPHEMERAL, Precondition.NONE), caller);
        }
    }

    /** A remembered instance has no record to compare with. */
    private static Precondition unchanged(LiveInstance held) {
        return held.kind() == InstanceKind.REMEMBERED
                ? Precondition.NONE
                : new Precondition.Registered(held.encoded().lastDirtyTimestamp());
    }

    /** An override wins over the registration, so such an update would have no effect. */
    private static void requireNoOverrideAgainst(NacosUpdate update, LiveInstance held) {
        InstanceStatus override = held.overriddenStatus();
        if (override != InstanceStatus.UNKNOWN
                && Objects.equals(update.enabled(), override == InstanceStatus.OUT_OF_SERVICE)) {
            throw new NacosException(
                    Code.CONFLICT,
                    "an operator has set " + held.key().id() + " to " + override + ", so enabled=" + update.enabled()
                            + " would have no effect; remove it first: rollcall override APP ID none");
        }
    }
}
