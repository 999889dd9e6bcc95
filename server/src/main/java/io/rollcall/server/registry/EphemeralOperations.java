package io.rollcall.server.registry;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies changes to the ephemeral instances of this node's replica. Thread-safe. */
record EphemeralOperations(Replica replica) {

    Outcome apply(Change change, Caller caller) {
        Precondition precondition = change.precondition();
        if (precondition instanceof Precondition.Entry) {
            throw new InvalidInstanceException(
                    "If-Match and If-None-Match are for persistent entries; an ephemeral instance has no version");
        }
        Supplier<RequestOutcome> operation = operation(change, caller.origin());
        try {
            return replica.onBehalfOf(caller::author, () -> {
                Outcome failed =
                        precondition instanceof Precondition.Registered wanted ? check(change.key(), wanted) : null;
                return failed != null ? failed : Outcome.of(operation.get());
            });
        } catch (RegistryFullException full) {
            return new Outcome.Refused(Outcome.Reason.FULL, String.valueOf(full.getMessage()));
        }
    }

    /** Prepares the operation. A registration is encoded here, before the replica's lock is taken. */
    private Supplier<RequestOutcome> operation(Change change, RequestOrigin origin) {
        if (change instanceof Change.Register register) {
            RegisteredInstance incoming = origin == RequestOrigin.EUREKA_PEER
                    ? register.incoming()
                    : new RegisteredInstance(
                            ConsistencyRules.ephemeral(register.incoming().instance()),
                            register.incoming().registration());
            return replica.prepareRegistration(incoming, origin, register.kind());
        } else if (change instanceof Change.Cancel cancel) {
            return () -> replica.cancel(cancel.key(), origin);
        } else if (change instanceof Change.Disconnect closed) {
            return () -> replica.disconnect(closed.key(), closed.dirty());
        } else if (change instanceof Change.SetOverride set) {
            return () -> replica.setOverride(set.key(), set.status(), origin);
        } else if (change instanceof Change.ClearOverride clear) {
            return () -> replica.clearOverride(clear.key(), origin);
        } else if (change instanceof Change.SetStatus set) {
            return () -> replica.setStatus(set.key(), set.status(), set.dirty(), origin);
        } else if (change instanceof Change.ClearStatus clear) {
            return () -> replica.clearStatus(clear.key(), clear.status(), clear.dirty(), origin);
        } else if (change instanceof Change.SetValues set) {
            return () -> replica.editValues(set.key(), set.edit());
        } else if (change instanceof Change.PutMetadata put) {
            return () -> replica.putMetadata(put.key(), put.pairs(), origin);
        }
        throw new IllegalArgumentException("not a change of an ephemeral instance: " + change);
    }

    private @Nullable Outcome check(InstanceKey key, Precondition.Registered wanted) {
        LiveInstance held = replica.registered(key);
        if (held == null) {
            return new Outcome.NotFound();
        }
        long dirty = held.encoded().lastDirtyTimestamp();
        return dirty == wanted.lastDirtyTimestamp()
                ? null
                : new Outcome.Refused(
                        Outcome.Reason.PRECONDITION_FAILED, "the instance has the lastDirtyTimestamp " + dirty);
    }
}
