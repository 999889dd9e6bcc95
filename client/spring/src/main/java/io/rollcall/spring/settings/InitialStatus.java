package io.rollcall.spring.settings;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.spring.RollcallProperties;
import java.util.List;
import java.util.stream.Stream;

/** The property {@code instance.initial-status}, in each spelling that Spring accepts for an enum. */
public final class InitialStatus {
    private InitialStatus() {}

    /** Throws an {@link IllegalArgumentException} if the property names no status. */
    public static InstanceStatus of(RollcallProperties properties) {
        String given = properties.instance().initialStatus();
        String letters = given.isBlank() ? "STARTING" : given.replaceAll("[^A-Za-z]", "");
        return Stream.of(InstanceStatus.values())
                .filter(status -> status.name().replace("_", "").equalsIgnoreCase(letters))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(SettingsReader.PREFIX + ".instance.initial-status is '"
                        + given + "'; use one of " + List.of(InstanceStatus.values())));
    }
}
