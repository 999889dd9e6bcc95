package io.rollcall.server.conformance;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Provides the service URL of the server under test. Apart from {@code RecordedAnomaliesTest}, no other class of this
 * package uses classes of Rollcall. By default the server is a node in virtual time that runs until the tests end.
 *
 * <p>{@code -Drollcall.test.url=http://host:port/eureka/} selects another server, and {@code
 * -Drollcall.test.url.nodelta=...} one with deltas disabled. {@code -Drollcall.test.deviations=off} declares that the
 * server is the reference, for which no deviation is allowed.
 */
public final class ServerUnderTest {
    /** A start for virtual clocks that lies after the timestamps of the recordings. */
    public static final Instant START = Instant.parse("2026-12-01T00:00:00Z");

    private static final String URL = "rollcall.test.url";
    private static final Map<String, String> STARTED = new HashMap<>();
    private static final VirtualTime TIME = new VirtualTime(START);

    private ServerUnderTest() {}

    /** A server with test settings: no peers, no response cache, deltas enabled. */
    public static URI standard() {
        return named(URL);
    }

    /** A server with deltas disabled. */
    public static URI withoutDelta() {
        return named("rollcall.test.url.nodelta", "delta.enabled=false");
    }

    /** Whether the server is Rollcall with its deliberate deviations, not the reference. */
    public static boolean deviates() {
        return !"off".equals(System.getProperty("rollcall.test.deviations"));
    }

    /** Reads the clock of the standard server. A virtual clock first moves on, so that two changes differ in time. */
    public static long millis() {
        TIME.pass(Duration.ofMillis(1));
        return System.getProperty(URL, "").isBlank() ? TIME.millis() : System.currentTimeMillis();
    }

    private static synchronized URI named(String property, String... settings) {
        String url = System.getProperty(property, "");
        return URI.create(url.isBlank() ? STARTED.computeIfAbsent(property, _ -> start(settings)) : url);
    }

    private static String start(String... settings) {
        return LocalNode.with(settings).on(TIME).start().trustingEurekaServers().serviceUrl();
    }
}
