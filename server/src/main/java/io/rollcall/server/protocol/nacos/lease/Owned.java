package io.rollcall.server.protocol.nacos.lease;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.naming.Naming;
import io.rollcall.server.registry.Caller;
import java.util.Map;

/**
 * One instance as a connection has registered it.
 *
 * @param tolerated the version of another registration that may stay; its own if there is none
 */
record Owned(Instance versioned, Caller caller, long tolerated) {

    InstanceKey key() {
        return versioned.key();
    }

    long version() {
        return versioned.lastDirtyTimestamp();
    }

    /** Whether the connection should register the instance again, because it was removed or replaced. */
    boolean isDisplaced(Naming naming) {
        long listed = naming.ephemeralVersion(key()).orElse(version());
        return listed != version() && listed != tolerated && (listed == 0 || !isCopy());
    }

    boolean isReplaced(Naming naming) {
        long listed = naming.ephemeralVersion(key()).orElse(0);
        return listed != 0 && listed != version();
    }

    /** A copy from {@code rollcall export} gives way to any other registration of its address. */
    boolean isCopy() {
        return CopyMark.isIn(versioned.metadata());
    }

    /** The author of the removal that follows the end of the connection. */
    Caller endedCaller() {
        return new Caller(
                caller.origin(),
                caller.identity(),
                caller.address(),
                "a Nacos connection that ended",
                caller.request());
    }

    long bytes() {
        return bytes(versioned);
    }

    /** The approximate heap that a connection needs for an instance, with two bytes for each character. */
    static long bytes(Instance instance) {
        long bytes = 1_100 + 4L * (instance.app().length() + instance.id().length());
        for (Map.Entry<String, String> pair : instance.metadata().entrySet()) {
            bytes += 130 + 2L * (pair.getKey().length() + pair.getValue().length());
        }
        return bytes;
    }
}
