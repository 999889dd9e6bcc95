package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.health.spec.CheckSpec;
import io.rollcall.server.registry.history.EventType;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.persistent.PersistentEntries;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Validates changes and passes them to the replica or to the log of persistent entries. Thread-safe. */
public final class Registry {
    /** The answer to a Eureka peer that changes a persistent id: success, without effect. */
    private static final ChangeResult IGNORED = new ChangeResult.Ephemeral(RequestOutcome.DONE);

    private static final String IS_PERSISTENT =
            "this id is persistent: an ephemeral registration of it is refused; register it with ephemeral=false, or"
                    + " change its mode with POST /api/v1/instances/{app}/{id}/mode?ephemeral=true";

    private final Replica replica;
    private final PersistentEntries entries;
    private final ConsistencyRules rules;
    private final PersistentOperations persistent;
    private final EurekaPeerRequests eurekaPeers;
    private final InstanceHistory history;
    private final HeapBudget budget;

    public Registry(
            Replica replica,
            PersistentEntries entries,
            ConsistencyRules rules,
            Predicate<Caller> trust,
            InstanceHistory history,
            HeapBudget budget) {
        this.budget = budget;
        this.replica = replica;
        this.entries = entries;
        this.rules = rules;
        this.persistent = new PersistentOperations(replica, entries);
        this.eurekaPeers = new EurekaPeerRequests(trust);
        this.history = history;
    }

    public Replica replica() {
        return replica;
    }

    public PersistentEntries entries() {
        return entries;
    }

    public PersistentOperations persistent() {
        return persistent;
    }

    public EurekaPeerRequests eurekaPeers() {
        return eurekaPeers;
    }

    public InstanceHistory history() {
        return history;
    }

    public HeapBudget budget() {
        return budget;
    }

    public ChangeResult register(RegisteredInstance incoming, RequestOrigin origin) {
        return register(incoming, RegistrationOptions.NOTHING, origin);
    }

    /** Instances from Eureka servers are always ephemeral, because that server holds their lease and ends it. */
    public ChangeResult register(RegisteredInstance incoming, RegistrationOptions asked, RequestOrigin origin) {
        InstanceKey key = incoming.key().requireAddressable();
        boolean isPersistent = entries.holds(key);
        if (origin == RequestOrigin.EUREKA_PEER) {
            return isPersistent ? IGNORED : registerEphemeral(incoming, origin);
        }
        Mode mode = rules.mode(asked.mode(), incoming.instance());
        if (mode == Mode.EPHEMERAL) {
            if (isPersistent) {
                history.add(key, EventType.CONFLICT, "is persistent, so an ephemeral registration was refused");
                return new ChangeResult.WrongMode(IS_PERSISTENT);
            }
            return registerEphemeral(
                    new RegisteredInstance(ConsistencyRules.ephemeral(incoming.instance()), incoming.registration()),
                    origin);
        }
        return persistent.register(incoming.instance(), asked.registrar());
    }

    /**
     * Fast path for clients. If it returns false, nothing was changed, and {@link #register} gives the answer.
     *
     * @throws io.rollcall.replication.replica.state.RegistryFullException if a limit refuses the instance
     */
    public boolean registerEphemeral(RegisteredInstance incoming) {
        InstanceKey key = incoming.key().requireAddressable();
        return !entries.holds(key)
                && rules.mode(Optional.empty(), incoming.instance()) == Mode.EPHEMERAL
                && replica.register(incoming, RequestOrigin.CLIENT) instanceof RequestOutcome.Done;
    }

    /**
     * Fast path for clients: the command of a persistent registration, for {@link PersistentEntries#propose}; null if
     * {@link #register} must give the answer.
     */
    public @Nullable Command persistentRegistration(Instance instance, RegistrationOptions asked) {
        instance.key().requireAddressable();
        return mode(instance, asked) == Mode.PERSISTENT ? persistent.registration(instance, asked.registrar()) : null;
    }

    private ChangeResult registerEphemeral(RegisteredInstance incoming, RequestOrigin origin) {
        return new ChangeResult.Ephemeral(replica.register(incoming, origin));
    }

    /** Renews a lease. A persistent entry has none: its renewal succeeds without effect. */
    public RequestOutcome renew(
            InstanceKey key, OptionalLong dirty, @Nullable InstanceStatus claimed, RequestOrigin origin) {
        if (entries.holds(key)) {
            if (replica.has(key)) {
                // The group may have released the id without this node knowing yet. The home of the ephemeral instance
                // needs the renewal.
                replica.renew(key, dirty, claimed, origin);
            }
            return RequestOutcome.DONE;
        }
        RequestOutcome outcome = replica.renew(key, dirty, claimed, origin);
        if (outcome instanceof RequestOutcome.Conflict) {
            history.add(
                    key,
                    EventType.CONFLICT,
                    "has an older lastDirtyTimestamp at a Eureka server, whose renewal was answered with 409");
        }
        return outcome;
    }

    /** Fast path for clients. If it returns false, nothing was changed, and {@link #renew} gives the answer. */
    public boolean tryRenewAtHome(InstanceKey key, OptionalLong dirty) {
        return entries.holds(key) ? !replica.has(key) : replica.tryRenewAtHome(key, dirty);
    }

    /** Requests from Eureka servers never wait for the log, because they concern ephemeral instances only. */
    private ChangeResult afterCatchUp(InstanceKey key, RequestOrigin origin, Supplier<ChangeResult> decision) {
        return origin == RequestOrigin.EUREKA_PEER ? decision.get() : persistent.afterCatchUp(key, decision);
    }

    /** Changes the ephemeral instance or the persistent entry. A Eureka server cannot change the latter. */
    private ChangeResult change(
            InstanceKey key, RequestOrigin origin, Supplier<RequestOutcome> ephemeral, Command command) {
        return afterCatchUp(key, origin, () -> {
            if (!entries.holds(key)) {
                return new ChangeResult.Ephemeral(ephemeral.get());
            }
            return origin == RequestOrigin.EUREKA_PEER
                    ? IGNORED
                    : new ChangeResult.Persistent(entries.propose(command));
        });
    }

    public ChangeResult cancel(InstanceKey key, RequestOrigin origin) {
        return change(key, origin, () -> replica.cancel(key, origin), cancellation(key));
    }

    /** The command that cancels a persistent entry. */
    public static Command cancellation(InstanceKey key) {
        return new Command.Cancel(key, Expected.ANYTHING);
    }

    public ChangeResult setStatus(InstanceKey key, InstanceStatus value, OptionalLong dirty, RequestOrigin origin) {
        return change(
                key,
                origin,
                () -> replica.setStatus(key, value, dirty, origin),
                new Command.SetOverride(key, value, Expected.ANYTHING));
    }

    public ChangeResult clearStatus(InstanceKey key, InstanceStatus value, OptionalLong dirty, RequestOrigin origin) {
        return change(
                key,
                origin,
                () -> replica.clearStatus(key, value, dirty, origin),
                new Command.ClearOverride(key, Expected.ANYTHING));
    }

    public ChangeResult putMetadata(InstanceKey key, Map<String, String> pairs, RequestOrigin origin) {
        pairs.forEach((name, value) -> {
            if (name.isBlank() || name.equals("@class")) {
                throw new InvalidInstanceException("'" + name + "' is not a valid metadata name");
            }
        });
        ConsistencyRules.requireUnmarked(pairs);
        return afterCatchUp(key, origin, () -> putMetadataOfKnown(key, pairs, origin));
    }

    private ChangeResult putMetadataOfKnown(InstanceKey key, Map<String, String> pairs, RequestOrigin origin) {
        if (!entries.holds(key)) {
            return new ChangeResult.Ephemeral(replica.putMetadata(key, pairs, origin));
        }
        if (origin == RequestOrigin.EUREKA_PEER) {
            return IGNORED;
        }
        CheckSpec.requireNone(pairs);
        return new ChangeResult.Persistent(entries.putMetadata(key, pairs));
    }

    public Mode mode(Instance instance, RegistrationOptions asked) {
        return rules.mode(asked.mode(), instance);
    }

    public @Nullable LiveInstance get(InstanceKey key) {
        LiveInstance persistent = entries.get(key);
        return persistent != null ? persistent : replica.get(key);
    }

    public @Nullable InstanceStatus health(InstanceKey key) {
        return entries.holds(key) ? replica.noted(key) : null;
    }

    public int size() {
        return replica.size() + entries.size();
    }
}
