package io.rollcall.server.cli.serve;

import ch.qos.logback.classic.Level;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.Node;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.IntSupplier;
import org.slf4j.Logger;

/**
 * A node within the JVM of an application's tests. The module for these tests loads this class by its name, in a class
 * loader of its own.
 */
public final class EmbeddedNode implements IntSupplier {
    /** Starts the node at a free port of loopback, and returns the port. It runs until the JVM ends. */
    @Override
    public int getAsInt() {
        NodeProcess.setLogLevel(Logger.ROOT_LOGGER_NAME, Level.WARN);
        // The libraries of the HTTP server write to the log of the tests, and warn needlessly when they start.
        var libraries = java.util.logging.Logger.getLogger("org.glassfish");
        java.util.logging.Level before = libraries.getLevel();
        libraries.setLevel(java.util.logging.Level.SEVERE);
        try {
            Node node = new Node(
                    Config.of(Map.of("bind", "127.0.0.1", "port", "0")), new SystemEnvironment(), Features.ALL);
            node.start();
            return node.port();
        } catch (IOException failed) {
            throw new UncheckedIOException("no registry could start at 127.0.0.1", failed);
        } finally {
            libraries.setLevel(before);
        }
    }
}
