package io.rollcall.server.conformance;

import io.rollcall.server.node.LocalNode;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/**
 * Provides the service URL of the server under test. Apart from {@code RecordedAnomaliesTest}, no other class of this
 * package uses classes of Rollcall. By default the server is a node in this process that runs until the tests end.
 *
 * <p>{@code -Drollcall.test.url=http://host:port/eureka/} selects another server, and {@code
 * -Drollcall.test.url.nodelta=...} one with deltas disabled. {@code -Drollcall.test.deviations=off} declares that the
 * server is the reference, for which no deviation is allowed.
 */
public final class ServerUnderTest {
    private static final Map<String, String> STARTED = new HashMap<>();

    private ServerUnderTest() {}

    /** A server with test settings: no peers, no response cache, deltas enabled. */
    public static URI standard() {
        return named("rollcall.test.url");
    }

    /** A server with deltas disabled. */
    public static URI withoutDelta() {
        return named("rollcall.test.url.nodelta", "delta.enabled=false");
    }

    /** Whether the server is Rollcall with its deliberate deviations, not the reference. */
    public static boolean deviates() {
        return !"off".equals(System.getProperty("rollcall.test.deviations"));
    }

    private static synchronized URI named(String property, String... settings) {
        String url = System.getProperty(property, "");
        return URI.create(
                url.isBlank()
                        ? STARTED.computeIfAbsent(property, unused -> LocalNode.inRealTime(settings)
                                .serviceUrl())
                        : url);
    }
}
