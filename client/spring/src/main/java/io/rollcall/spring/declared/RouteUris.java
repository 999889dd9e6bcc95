package io.rollcall.spring.declared;

import java.net.URI;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the target of a gateway's route. */
final class RouteUris {
    private static final Pattern BALANCED = Pattern.compile("lb:(?:\\w+:)?//([^/:?#]+)", Pattern.CASE_INSENSITIVE);

    private RouteUris() {}

    /** Returns the service of {@code lb://orders} or {@code lb:ws://orders}, and null for any other target. */
    static @Nullable String service(@Nullable URI target) {
        Matcher balanced = BALANCED.matcher(Objects.toString(target, ""));
        return balanced.lookingAt() ? balanced.group(1) : null;
    }
}
