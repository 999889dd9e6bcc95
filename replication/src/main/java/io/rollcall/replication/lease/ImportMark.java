package io.rollcall.replication.lease;

import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;

/**
 * Marks a registration that an import sends for an instance. Its client may never come, so its missing renewals say
 * nothing about the network. The mark is an {@code evictionTimestamp} that no real lease has; other registries ignore it.
 */
public final class ImportMark {
    private static final long EVICTED_AT_MILLIS = 1;

    private ImportMark() {}

    public static RegisteredInstance addTo(RegisteredInstance listed) {
        Registration was = listed.registration();
        return new RegisteredInstance(
                listed.instance(),
                new Registration(
                        was.overriddenStatus(),
                        was.registeredAt(),
                        was.renewedAt(),
                        EVICTED_AT_MILLIS,
                        was.serviceUpAt(),
                        was.lastUpdatedAt(),
                        was.action(),
                        was.coordinating()));
    }

    public static boolean isOn(RegisteredInstance incoming) {
        return incoming.registration().evictedAt() == EVICTED_AT_MILLIS;
    }
}
