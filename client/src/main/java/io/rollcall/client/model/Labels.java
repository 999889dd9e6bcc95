package io.rollcall.client.model;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Rarely used fields of a Eureka instance. They are kept so that clients read back what was registered.
 *
 * @param sid a legacy id; null if Eureka writes "na" or "unknown"
 * @param countryId a country code, 1 by default
 * @param appGroupName upper-case name of a group of applications
 * @param asgName name of the auto-scaling group
 */
public record Labels(
        @Nullable String sid,
        int countryId,
        @Nullable String appGroupName,
        @Nullable String asgName) {
    public static final Labels NONE = new Labels(null, 1, null, null);

    public Labels {
        sid = "na".equals(sid) || "unknown".equals(sid) ? null : sid;
        appGroupName = appGroupName == null ? null : appGroupName.toUpperCase(Locale.ROOT);
    }
}
