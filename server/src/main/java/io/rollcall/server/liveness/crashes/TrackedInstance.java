package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.network.ClientConnection;
import java.net.InetAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An instance whose client has sent a request to this node. The node need not be its home, because a takeover can
 * follow the request. Guarded by its own monitor, under which no thread may take the replica's lock.
 */
final class TrackedInstance {
    final InstanceKey key;
    final Evidence evidence;

    /** The connection of the last request; null if another server has forwarded it, unless a Nacos connection remains. */
    @Nullable
    ClientConnection connection;

    /** The sender of the last direct request; null if the present process has sent none. */
    @Nullable
    InetAddress source;

    /** Null if the instance has none, is exempt, or has another home. */
    @Nullable
    InstancePort target;

    /** Whether {@link #source} is the host of {@link #target}. */
    boolean isDirect;

    private @Nullable InstancePort registeredPort;
    private @Nullable EncodedInstance statement;
    private long dirty;
    private long process;
    private boolean hasJustRegistered = true;
    private boolean isExempt;

    /** Guarded by the monitor of {@link ClientRequests}. */
    boolean isQueued;

    // Only the detector's loop uses the remaining fields.
    long dueAt = Evidence.NEVER;
    long timerNumber;
    boolean isConnecting;
    boolean isSaved;
    PortClaims.@Nullable Watch claims;

    @Nullable
    ConnectionUsers users;

    @Nullable
    TrackedInstance previousUser;

    @Nullable
    TrackedInstance nextUser;

    TrackedInstance(LiveInstance instance, long now) {
        this.key = instance.key();
        this.dirty = instance.encoded().lastDirtyTimestamp();
        this.process = instance.process();
        this.evidence = new Evidence(now);
    }

    /** Notes a renewal, and returns whether the detector must examine the instance. */
    synchronized boolean renewed(@Nullable InetAddress from, @Nullable ClientConnection over, long now) {
        // A balancer moves renewals between its connections, whose ends mean nothing.
        boolean isNews = evidence.heard(now) || (over != connection && isDirect);
        if (over != null && over == connection) {
            // The client keeps its connection, so an earlier close was an exception.
            evidence.forgetCloses();
        }
        // Other nodes forward the renewals of further workers. The end of this worker's connection must still count.
        if (over != null || connection == null || !connection.isRenewedByNode()) {
            connection = over;
        }
        if (over != null && from != null && !from.equals(source)) {
            if (source == null || evidence.coverage() == PortCoverage.NOT_ALLOWED) {
                evidence.awaitFirstConnect(now);
            }
            source = from;
            return true;
        }
        return isNews;
    }

    synchronized void registered(
            long newDirty, long newProcess, @Nullable InetAddress from, @Nullable ClientConnection over, long now) {
        if (ProcessMatch.of(newProcess, process).isOtherOr(newDirty != dirty && (over == null || over != connection))) {
            evidence.reset(now);
            source = null;
        } else if (newDirty != dirty && evidence.coverage() == PortCoverage.UNREACHED) {
            // A starting process has often opened its port when it reports a new status.
            evidence.awaitFirstConnect(now);
        }
        dirty = newDirty;
        process = newProcess;
        hasJustRegistered = over != null;
        // A first request does not show that the client keeps its connection.
        connection = over == connection ? over : null;
        renewed(from, over, now);
    }

    /** Takes the target from the listed instance, and returns whether it has changed. */
    boolean follow(LiveInstance instance, boolean isHome, ReplicaSettings settings, long now) {
        boolean isFirst = statement == null;
        EncodedInstance listed = instance.encoded();
        if (!Objects.equals(listed, statement)) {
            InstancePort port = InstancePort.of(listed);
            if (!hasJustRegistered && !Objects.equals(port, registeredPort)) {
                // The permission of the earlier sender does not extend to a port that someone else has registered.
                source = null;
            }
            registeredPort = port;
            isExempt = settings.isLong(instance.lease().duration()) || CheckMetadata.forbidsChecks(listed);
        }
        statement = listed;
        hasJustRegistered = false;
        InstancePort before = target;
        target = isHome && !isExempt ? registeredPort : null;
        boolean isChanged = !Objects.equals(before, target);
        if (isChanged && !isFirst) {
            evidence.reset(now);
        }
        return isChanged;
    }

    /** Starts to watch who else registers this port, or stops if it is null. */
    void watchClaims(PortClaims all, @Nullable InstancePort port) {
        if (port == null && claims != null) {
            all.release(claims);
            claims = null;
        } else if (port != null && claims == null && !port.address().isLoopbackAddress()) {
            claims = all.watch(Namespace.of(key), port);
        }
    }

    synchronized long heardAt() {
        return evidence.heardAt();
    }

    /** Returns what a single probe needs, also with a long lease or another home; null if it must get none. */
    synchronized PortFile.@Nullable Row probeTarget() {
        return statement == null || registeredPort == null || source == null || CheckMetadata.forbidsChecks(statement)
                ? null
                : new PortFile.Row(key, registeredPort, source);
    }

    synchronized PortCoverage coverage() {
        if (isExempt) {
            return PortCoverage.EXEMPT;
        }
        if (statement != null && registeredPort == null) {
            return PortCoverage.NO_ADDRESS;
        }
        return source == null ? PortCoverage.UNTRACKED : evidence.coverage();
    }

    /** Returns what the node's next process needs for a connect; null if it should make none. */
    synchronized PortFile.@Nullable Row row() {
        boolean mayAccept = evidence.coverage() == PortCoverage.COVERED || evidence.coverage() == PortCoverage.PENDING;
        return target == null || source == null || !mayAccept || evidence.isConcluded()
                ? null
                : new PortFile.Row(key, target, source);
    }
}
