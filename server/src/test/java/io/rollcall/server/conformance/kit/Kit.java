package io.rollcall.server.conformance.kit;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.Ports;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The state that all tests of a run share: the target, the kit's peer and the results. Only this class starts a
 * Rollcall node.
 */
final class Kit implements AutoCloseable {
    private static final Duration FIRST_BATCH = Duration.ofSeconds(10);

    final OldPeer peer;
    final RegistryUnderTest target;
    final KitTable table;
    private final @Nullable LocalNode own;
    private @Nullable Boolean sends;

    Kit() {
        String url = System.getProperty("target", "");
        if (url.isBlank()) {
            // Samples carry the real time of day.
            VirtualTime time = new VirtualTime(Instant.now());
            peer = new OldPeer(Ports.free(), time);
            own = LocalNode.with("eureka-peers=" + peer.url(), "limits.instances=100000")
                    .on(time)
                    .start();
            time.passUntil(own.node::mayBeRead);
            target = new RegistryUnderTest(URI.create(own.serviceUrl()));
        } else {
            peer = new OldPeer(Integer.getInteger("kit.port", 18762), null);
            own = null;
            target = new RegistryUnderTest(URI.create(url));
        }
        target.awaitReady();
        table = new KitTable(System.getProperty("kit.name", own != null ? "Rollcall" : url));
    }

    /**
     * Returns why the tests of sent batches cannot run: the kit did not receive a registration made at the target.
     * Empty if they can.
     */
    synchronized Optional<String> whyNotSending() {
        if (sends == null) {
            sends = receivesRegistration();
            if (!sends) {
                // Test runners do not display the reason of a skipped test.
                System.err.println(howToStart());
            }
        }
        return sends ? Optional.empty() : Optional.of(howToStart());
    }

    private boolean receivesRegistration() {
        if (own != null) {
            return true;
        }
        Sample probe = Sample.up();
        target.register(probe);
        try {
            Awaitility.await().atMost(FIRST_BATCH).until(() -> peer.holds(probe));
            return true;
        } catch (ConditionTimeoutException never) {
            return false;
        }
    }

    private String howToStart() {
        return """
                %s sends the kit nothing, so the sending half is skipped. Start the target with the kit as its peer:
                  Rollcall:            rollcall serve --eureka-peers %s
                  Spring Cloud Eureka: --eureka.client.service-url.defaultZone=%s
                                       --eureka.instance.hostname=localhost
                (any host name but that of the kit's address; -Dkit.port=... chooses another port)""".formatted(target, peer.url(), peer.url());
    }

    @Override
    public void close() {
        table.write();
        peer.close();
        if (own != null) {
            own.close();
        }
    }
}
