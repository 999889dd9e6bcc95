package io.rollcall.server.cli.serve;

import ch.qos.logback.classic.Level;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.Node;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A node within the JVM of an application's tests. The module for these tests loads this class by its name, in a class
 * loader of its own.
 */
public final class EmbeddedNode implements Function<Boolean, List<Integer>>, BooleanSupplier {
    private volatile @Nullable DeliveryTracker deliveries;

    /** Starts the node at free ports of loopback. Returns the main port, and then that for Nacos clients, or 0. */
    @Override
    public List<Integer> apply(Boolean servesNacos) {
        // Each run begins empty, and leaves no files in the project under test.
        Map<String, String> settings = new TreeMap<>(
                Map.of("bind", "127.0.0.1", "port", "0", "remember", "false", "proxies.restart-grace", "0s"));
        // A test may register a stub and close it, or count its connections.
        settings.put("health.ephemeral", "false");
        if (servesNacos) {
            settings.put("nacos.port", "0");
        }
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.WARN);
        // The libraries of the HTTP server write to the log of the tests, and warn needlessly when they start.
        var libraries = java.util.logging.Logger.getLogger("org.glassfish");
        java.util.logging.Level before = libraries.getLevel();
        libraries.setLevel(java.util.logging.Level.SEVERE);
        try {
            Node node = new Node(Features.config(settings), new SystemEnvironment(), Features.ALL);
            node.start();
            deliveries = node.deliveries();
            return List.of(node.port(), servesNacos ? node.part(NacosPart.class).port() : 0);
        } catch (IOException failed) {
            throw new UncheckedIOException("no registry could start at 127.0.0.1", failed);
        } finally {
            libraries.setLevel(before);
        }
    }

    /** Waits for up to a second, and returns whether all watchers of the default namespace know each change so far. */
    @Override
    public boolean getAsBoolean() {
        return Objects.requireNonNull(deliveries)
                .begin(Namespace.PUBLIC, Set.of(), 0, Duration.ofSeconds(1))
                .join()
                .complete();
    }
}
