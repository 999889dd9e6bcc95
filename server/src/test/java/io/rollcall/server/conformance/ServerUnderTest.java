package io.rollcall.server.conformance;

import io.rollcall.server.node.LocalNode;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Provides the server under test. Apart from {@code RecordedAnomaliesTest}, no other class of this package uses classes
 * of Rollcall. By default the server is a node in this process that runs until the tests end.
 *
 * <p>{@code -Drollcall.test.url=http://host:port/eureka/} selects another server, and {@code
 * -Drollcall.test.url.nodelta=...} one with deltas disabled. {@code -Drollcall.test.deviations=off} declares that the
 * server is the reference, for which no deviation is allowed.
 */
public final class ServerUnderTest {
    private static final Map<String, EurekaUnderTest> STARTED = new HashMap<>();

    private ServerUnderTest() {}

    /** A server with test settings: no peers, no response cache, deltas enabled. */
    public static EurekaUnderTest standard() {
        return named("rollcall.test.url", Map.of());
    }

    /** A server with deltas disabled. */
    public static EurekaUnderTest withoutDelta() {
        return named("rollcall.test.url.nodelta", Map.of("delta.enabled", "false"));
    }

    /** Whether the server is Rollcall with its deliberate deviations, not the reference. */
    public static boolean deviates() {
        return !"off".equals(System.getProperty("rollcall.test.deviations"));
    }

    private static synchronized EurekaUnderTest named(String property, Map<String, String> settings) {
        @Nullable String url = System.getProperty(property);
        if (url != null && !url.isBlank()) {
            URI base = URI.create(url);
            return () -> base;
        }
        return STARTED.computeIfAbsent(property, unused -> start(settings));
    }

    private static EurekaUnderTest start(Map<String, String> settings) {
        URI base = URI.create(LocalNode.inRealTime(settings).serviceUrl());
        return () -> base;
    }
}
