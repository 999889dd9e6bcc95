package io.rollcall.server.outages;

import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that say which applications must run.
 *
 * @param grace how long a starting node waits before it misses a required application that it has never seen
 */
public record OutagePolicy(List<String> required, List<String> optional, Duration grace) {
    /** No JSON string can contain this text, because quotes in strings are escaped. */
    private static final String OPTIONAL_METADATA = "\"rollcall.optional\":\"true\"";

    enum Expectation {
        REQUIRED,
        OPTIONAL,
        RETIRED,
        DEFAULT
    }

    public static OutagePolicy of(Config config) {
        return new OutagePolicy(
                config.get(Keys.OUTAGES_REQUIRED), config.get(Keys.OUTAGES_OPTIONAL), config.get(Keys.RESTART_GRACE));
    }

    Expectation expectation(StoredName application, boolean hasOptionalMetadata) {
        if (matches(required, application)) {
            return Expectation.REQUIRED;
        }
        return hasOptionalMetadata || matches(optional, application) ? Expectation.OPTIONAL : Expectation.DEFAULT;
    }

    private static boolean matches(List<String> patterns, StoredName application) {
        return patterns.stream().anyMatch(pattern -> Namespace.matches(pattern, application.text()));
    }

    /** Whether the application is required by its name, so that a node would miss it after forgetting it. */
    boolean names(StoredName application) {
        return required.stream().flatMap(OutagePolicy::exactName).anyMatch(application::equals);
    }

    /** Returns the required names that no known application has. Any namespace may have a name without a namespace. */
    Set<StoredName> missedAmong(Stream<StoredName> known) {
        Set<String> missed = new HashSet<>(required);
        known.forEach(each -> {
            missed.remove(each.shown());
            missed.remove(each.namespace().isPublic() ? "PUBLIC/" + each.text() : each.text());
        });
        return missed.stream().flatMap(OutagePolicy::exactName).collect(Collectors.toSet());
    }

    private static Stream<StoredName> exactName(String pattern) {
        int slash = pattern.indexOf('/');
        String namespace = slash < 0
                ? Namespace.PUBLIC.name()
                : pattern.substring(0, slash).toLowerCase(Locale.ROOT);
        String name = pattern.substring(slash + 1);
        return pattern.contains("*") || name.isBlank() || !Namespace.isName(namespace)
                ? Stream.empty()
                : Stream.of(StoredName.of(new Namespace(namespace), name));
    }

    /** Does not decode the statement, because each cancel passes here. */
    static boolean isOptional(EncodedInstance statement) {
        return new String(statement.members(), StandardCharsets.ISO_8859_1).contains(OPTIONAL_METADATA);
    }
}
