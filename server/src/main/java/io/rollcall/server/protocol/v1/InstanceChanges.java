package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.entry.Command;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.protocol.Parameters;
import io.rollcall.server.registry.ChangeResult;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Registry;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Changes an instance in the mode that the request names, or else in the mode that the instance has. A request that
 * names the ephemeral mode never changes a persistent entry, even if this node has not received the entry yet.
 */
record InstanceChanges(Registry registry) {
    ChangeResult cancel(InstanceKey key, @Nullable String ephemeral, Precondition.Required required) {
        if (isPersistent(key, ephemeral, required)) {
            return registry.persistent().propose(new Command.Cancel(key, required.expected()));
        }
        return ephemeral == null
                ? registry.cancel(key, RequestOrigin.CLIENT)
                : new ChangeResult.Ephemeral(registry.replica().cancel(key, RequestOrigin.CLIENT));
    }

    ChangeResult setOverride(
            InstanceKey key, InstanceStatus status, @Nullable String ephemeral, Precondition.Required required) {
        if (isPersistent(key, ephemeral, required)) {
            return registry.persistent().propose(new Command.SetOverride(key, status, required.expected()));
        }
        OptionalLong noTimestamp = OptionalLong.empty();
        return ephemeral == null
                ? registry.setStatus(key, status, noTimestamp, RequestOrigin.CLIENT)
                : new ChangeResult.Ephemeral(
                        registry.replica().setStatus(key, status, noTimestamp, RequestOrigin.CLIENT));
    }

    ChangeResult clearOverride(InstanceKey key, @Nullable String ephemeral, Precondition.Required required) {
        if (isPersistent(key, ephemeral, required)) {
            return registry.persistent().propose(new Command.ClearOverride(key, required.expected()));
        }
        OptionalLong noTimestamp = OptionalLong.empty();
        return ephemeral == null
                ? registry.clearStatus(key, InstanceStatus.UNKNOWN, noTimestamp, RequestOrigin.CLIENT)
                : new ChangeResult.Ephemeral(
                        registry.replica().clearStatus(key, InstanceStatus.UNKNOWN, noTimestamp, RequestOrigin.CLIENT));
    }

    private boolean isPersistent(InstanceKey key, @Nullable String ephemeral, Precondition.Required required) {
        Optional<Mode> asked = Parameters.mode(ephemeral);
        // Only persistent entries have versions, so a request with a version can concern an entry that this node has
        // not received yet.
        boolean persistent = asked.map(mode -> mode == Mode.PERSISTENT)
                .orElseGet(() -> registry.entries().holds(key) || (!required.isNone() && registry.get(key) == null));
        if (!persistent) {
            required.refuseForEphemeral();
            if (asked.isPresent() && registry.entries().holds(key)) {
                throw new ProblemException(wrongMode(key + " is persistent; say ephemeral=false, or nothing"));
            }
        }
        return persistent;
    }

    static Problem wrongMode(String why) {
        return new Problem(409, "Kept in the other mode", why);
    }
}
