package io.rollcall.server.platform.config.checks;

import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Excerpt;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** How an entry is checked, always at its IP address. An empty port means the entry's own. */
public record CheckSpec(
        Kind kind, OptionalInt port, HttpCheckRequest request, CheckTiming timing, Thresholds thresholds) {
    /** Metadata key for the registrar's address. Only the server sets it, because it can permit a target. */
    public static final String REGISTERED_FROM = "rollcall.registered-from";

    /** Metadata key that shows that an operator has stored the entry. Only the server sets it. */
    public static final String REGISTERED_BY = "rollcall.registered-by";

    /** The value of {@link #REGISTERED_BY} that permits a target. An operator of some namespaces has another one. */
    public static final String OPERATOR = "operator";

    /** Metadata key for the kind of check that applies without a rule or other metadata. Only the server sets it. */
    public static final String DEFAULT_CHECK = "rollcall.default-check";

    public enum Kind {
        TCP,
        /** Healthy if a plain HTTP request gets an expected status. */
        HTTP,
        /** The same over TLS, with a trusted certificate for the entry's host name. */
        HTTPS;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How many equal results in a row change the health status. */
    public record Thresholds(int healthyAfter, int unhealthyAfter) {
        static final Thresholds DEFAULT = new Thresholds(2, 3);
        static final int MAX = 100;
    }

    static CheckSpec of(String kind) {
        return Stream.of(Kind.values())
                .filter(each -> each.word().equals(kind))
                .findFirst()
                .map(known -> new CheckSpec(
                        known, OptionalInt.empty(), HttpCheckRequest.DEFAULT, CheckTiming.DEFAULT, Thresholds.DEFAULT))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the check '" + Excerpt.of(kind) + "' is none of tcp, http, https and none"));
    }

    public static void requireSound(Map<String, String> metadata) {
        if (!CheckMetadata.isConfiguredIn(metadata)) {
            return;
        }
        try {
            CheckMetadata.over(null, metadata);
        } catch (IllegalArgumentException broken) {
            throw new InvalidInstanceException(String.valueOf(broken.getMessage()));
        }
    }

    /** Whether a metadata entry configures the health check. */
    public static boolean isSetting(String name) {
        return name.equals(CheckMetadata.KIND) || name.startsWith(CheckMetadata.SETTING);
    }

    /**
     * Throws if the metadata contains a setting of a health check. Call this for requests that do not record the
     * caller's address, because the node needs that address to apply {@code health.allow} to the check.
     */
    public static void requireNone(Map<String, String> pairs) {
        for (String name : pairs.keySet()) {
            if (isSetting(name)) {
                throw new InvalidInstanceException("the metadata entry " + name
                        + " of a persistent instance cannot be set by itself; register the instance with it");
            }
        }
    }

    @Override
    public String toString() {
        return kind == Kind.TCP ? kind.word() : kind.word() + " " + request;
    }
}
