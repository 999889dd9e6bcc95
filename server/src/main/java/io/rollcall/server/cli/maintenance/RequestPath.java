package io.rollcall.server.cli.maintenance;

import io.rollcall.server.cli.remote.NodeClient;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A path with its encoded query parameters. The methods leave out a parameter that is null or false. */
record RequestPath(String text) {
    RequestPath with(String name, @Nullable Object value) {
        return value == null
                ? this
                : new RequestPath(
                        text + (text.contains("?") ? "&" : "?") + name + "=" + NodeClient.path(value.toString()));
    }

    RequestPath withEach(String name, List<String> values) {
        RequestPath query = this;
        for (String value : values) {
            query = query.with(name, value);
        }
        return query;
    }

    RequestPath withFlag(String name, boolean isSet) {
        return isSet ? with(name, "true") : this;
    }

    /** Rounds up to seconds. */
    RequestPath withTime(String name, @Nullable Duration time) {
        return time == null ? this : with(name, time.plusMillis(999).toSeconds() + "s");
    }
}
