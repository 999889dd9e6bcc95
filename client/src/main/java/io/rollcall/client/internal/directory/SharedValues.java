package io.rollcall.client.internal.directory;

import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.RegisteredInstance;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Saves heap by sharing equal values between the instances of an application, which differ in little but their address.
 * It keeps no pool, so a value lives only as long as an instance has it.
 */
final class SharedValues {
    private SharedValues() {}

    /** Returns an instance equal to {@code added} that uses the objects of {@code sibling} for equal values. */
    static RegisteredInstance share(RegisteredInstance added, Instance sibling) {
        Instance own = added.instance();
        Map<String, String> metadata = new LinkedHashMap<>(own.metadata());
        metadata.replaceAll((name, value) -> shared(value, sibling.metadata().get(name)));
        return new RegisteredInstance(
                new Instance(
                        own.key(),
                        own.idGiven(),
                        own.hostName(),
                        shared(own.ipAddr(), own.hostName()),
                        own.status(),
                        shared(own.port(), sibling.port()),
                        shared(own.securePort(), sibling.securePort()),
                        shared(own.dataCenter(), DataCenter.MY_OWN),
                        shared(own.lease(), sibling.lease()),
                        metadata,
                        own.links(),
                        shared(own.vips(), sibling.vips()),
                        shared(own.labels(), sibling.labels()),
                        own.lastDirtyTimestamp()),
                added.registration());
    }

    private static <T> T shared(T own, @Nullable T other) {
        return other != null && other.equals(own) ? other : own;
    }
}
