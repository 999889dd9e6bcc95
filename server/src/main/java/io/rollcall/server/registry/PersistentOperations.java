package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.WritableText;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.health.spec.CheckSpec;
import io.rollcall.server.registry.history.ChangeAuthor;
import io.rollcall.server.registry.persistent.PersistentEntries;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Changes of persistent entries, and of the mode of an instance. Thread-safe. */
public final class PersistentOperations {
    private static final String IS_EPHEMERAL =
            "an ephemeral instance of this id lives: a persistent registration of it is refused; cancel it, or change"
                    + " its mode with POST /api/v1/instances/{app}/{id}/mode?ephemeral=false";

    private final Replica replica;
    private final PersistentEntries entries;

    PersistentOperations(Replica replica, PersistentEntries entries) {
        this.replica = replica;
        this.entries = entries;
    }

    public static Instance committed(Instance instance, @Nullable InetAddress registrar) {
        requireSound(instance);
        return ConsistencyRules.persistent(instance, registrar);
    }

    /** Same as {@link #committed}, for an instance from a backup: the caller did not register it. */
    public static Instance restored(Instance instance) {
        requireSound(instance);
        return ConsistencyRules.restored(instance);
    }

    private static void requireSound(Instance instance) {
        WritableText.requirePairs("metadata", instance.metadata());
        CheckSpec.requireSound(instance.metadata());
    }

    public ChangeResult propose(Command command) {
        return proposeUnlessEphemeral(command.key().requireAddressable(), () -> command);
    }

    ChangeResult register(Instance instance, @Nullable InetAddress registrar) {
        return proposeUnlessEphemeral(
                instance.key(), () -> Command.register(committed(instance, registrar), Expected.ANYTHING));
    }

    /** The command of a registration; null if an ephemeral instance of this id lives. */
    @Nullable
    Command registration(Instance instance, @Nullable InetAddress registrar) {
        return isEphemeral(instance.key()) ? null : Command.register(committed(instance, registrar), Expected.ANYTHING);
    }

    private boolean isEphemeral(InstanceKey key) {
        return !entries.holds(key) && replica.get(key) != null;
    }

    private ChangeResult proposeUnlessEphemeral(InstanceKey key, Supplier<Command> command) {
        return isEphemeral(key)
                ? new ChangeResult.WrongMode(IS_EPHEMERAL)
                : new ChangeResult.Persistent(entries.propose(command.get()));
    }

    /**
     * Changes the mode of an instance and keeps its registration, except for the registrar's address: the caller did
     * not choose the target of health checks.
     */
    public ChangeResult changeMode(InstanceKey key, Mode mode) {
        return afterCatchUp(key, () -> {
            PersistentEntry entry = entries.entry(key);
            if (entry != null) {
                return mode == Mode.PERSISTENT
                        ? new ChangeResult.Ephemeral(RequestOutcome.DONE)
                        : new ChangeResult.Persistent(entries.release(entry, ConsistencyRules::ephemeral));
            }
            LiveInstance live = replica.get(key);
            if (live == null || mode == Mode.EPHEMERAL) {
                return new ChangeResult.Ephemeral(live == null ? RequestOutcome.NOT_FOUND : RequestOutcome.DONE);
            }
            Instance adopted = committed(live.encoded().instance(), null);
            return new ChangeResult.Persistent(entries.propose(Command.adopt(adopted)));
        });
    }

    /** Waits for the log first if the id is unknown here: a committed entry may not have been applied yet. */
    ChangeResult afterCatchUp(InstanceKey key, Supplier<ChangeResult> decision) {
        if (entries.store() == null || entries.holds(key) || replica.has(key)) {
            return decision.get();
        }
        Supplier<ChangeResult> later = ChangeAuthor.carriedBy(decision);
        return new ChangeResult.Later(entries.barrier()
                .thenApply(read -> read instanceof ProposeResult.Committed
                        ? later.get()
                        : new ChangeResult.Persistent(CompletableFuture.completedFuture(read))));
    }
}
