package io.rollcall.server.cli.migration;

import org.jspecify.annotations.Nullable;

/** One difference. The field is {@link #PRESENCE} if only one registry has the instance. */
record InstanceDifference(
        String app,
        String id,
        String field,
        @Nullable String first,
        @Nullable String second) {
    static final String PRESENCE = "instance";
}
