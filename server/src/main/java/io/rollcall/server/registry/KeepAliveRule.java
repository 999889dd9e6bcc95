package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.StatusState;

/**
 * Decides which changes a token may make within its grace period. Renewals are not enough, because a client registers
 * again after a restart of its node, and a Nacos client at each new connection. Thread-safe.
 */
record KeepAliveRule(Replica replica, ConsistencyRules rules) {

    boolean allows(Change change) {
        // The node itself sends a Disconnect, when the connection that kept the instance alive has closed.
        return change instanceof Change.Disconnect
                || (change instanceof Change.Register register && isRepetition(register));
    }

    /** Gives a registration the stored metadata, because its client does not know an operator's edit. */
    Change withStoredMetadata(Change change) {
        if (!(change instanceof Change.Register register)) {
            return change;
        }
        LiveInstance present = replica.present(register.key());
        if (present == null) {
            return change;
        }
        RegisteredInstance incoming = register.incoming();
        Instance kept = incoming.instance()
                .withMetadata(StatusState.unmarked(present.encoded().instance()).metadata());
        return new Change.Register(
                new RegisteredInstance(kept, incoming.registration()),
                register.mode(),
                register.precondition(),
                register.kind());
    }

    private boolean isRepetition(Change.Register register) {
        RegisteredInstance incoming = register.incoming();
        LiveInstance present = replica.present(register.key());
        if (present == null
                || ImportMark.isOn(incoming)
                || rules.mode(register.mode(), incoming.instance()) != Mode.EPHEMERAL) {
            return false;
        }
        InstanceStatus override = incoming.registration().overriddenStatus();
        return (override == InstanceStatus.UNKNOWN || override == present.overriddenStatus())
                && differsOnlyInStatus(incoming.instance(), present.encoded());
    }

    /** The status may improve too, or one failed health check would keep an instance down for the whole grace. */
    private static boolean differsOnlyInStatus(Instance sent, EncodedInstance stored) {
        Instance registered = StatusState.unmarked(stored.instance()).withStatus(sent.status());
        // Both sides pass through the encoding, which fills in defaults.
        return EncodedInstance.of(sent.withLastDirtyTimestamp(stored.lastDirtyTimestamp()))
                .instance()
                .equals(registered);
    }
}
