package io.rollcall.server.cli.serve;

import ch.qos.logback.classic.Level;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.HttpAddress;
import io.rollcall.server.node.Node;
import io.rollcall.server.node.WarmUp;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Exposure;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.guard.RequestLog;
import io.rollcall.server.platform.logging.Logging;
import io.rollcall.server.platform.logging.StandardStreams;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Runs a node until this process is stopped. */
public final class NodeProcess {
    private NodeProcess() {}

    /**
     * Sets up logging, and starts a node with all features.
     *
     * @throws UncheckedIOException if the node cannot listen on an address now; the message says what to do
     */
    public static Node start(Config config, WarmUp warmUp) {
        StandardStreams.queue();
        if (config.get(Keys.LOG_FORMAT).equals("json")) {
            Logging.writeJson();
        }
        setLogLevel(Logger.ROOT_LOGGER_NAME, Level.toLevel(config.get(Keys.LOG_LEVEL)));
        if (config.get(Keys.LOG_REQUESTS)) {
            // log.level does not hide the lines that log.requests asks for.
            setLogLevel(RequestLog.NAME, Level.INFO);
        }
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        List<Feature> features = new ArrayList<>(Features.ALL);
        features.add(warmUp);
        Node node = new Node(config, new SystemEnvironment(), features);
        try {
            node.start();
        } catch (IOException taken) {
            throw new UncheckedIOException(taken.getMessage(), taken);
        }
        if (warmUp != WarmUp.NONE) {
            node.logForOperator();
        }
        return node;
    }

    public static void setLogLevel(String logger, Level level) {
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(logger)).setLevel(level);
    }

    /** Runs {@code close} when the process is asked to stop, which then ends with exit code 0. */
    public static void closeAtExit(Runnable close) {
        exitWith(() -> {
            close.run();
            return 0;
        });
    }

    /** Runs {@code close} when the process is asked to stop or exits, which then ends with the returned exit code. */
    public static void exitWith(IntSupplier close) {
        Runnable exit = () -> {
            int code;
            try {
                code = close.getAsInt();
            } finally {
                StandardStreams.awaitWritten();
            }
            // Without halt, the JVM would report the signal as code 143.
            Runtime.getRuntime().halt(code);
        };
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(exit, "shutdown"));
        } catch (IllegalStateException alreadyStopping) {
            exit.run(); // The signal came while the process started.
        }
    }

    public static int awaitExit() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    public static void greet(Config config, int port, PrintWriter out) {
        // Wait for the queued log lines, so that a terminal shows the greeting after them.
        StandardStreams.awaitWritten();
        String page = HttpAddress.url(config, port) + config.get(Keys.CONTEXT_PATH) + "/";
        out.println("Rollcall page:   " + page);
        out.println("Eureka clients:  " + page + "eureka/");
        out.println(protection(config));
    }

    /** Says who can use the node, and what others could do that should not. */
    private static String protection(Config config) {
        List<String> gaps = new ArrayList<>(config.isLoopback() ? List.of() : Exposure.gaps(config));
        gaps.addAll(Features.gaps(Features.ALL, config));
        if (!gaps.isEmpty()) {
            return "WARNING (--insecure): " + String.join("; ", gaps) + ".";
        }
        if (config.get(Keys.ACCESS_FILE).isPresent()) {
            boolean isOpen = config.get(Keys.ACCESS_ANONYMOUS).equals("all");
            return (isOpen ? "Clients need no credentials (access.anonymous)." : "Every client needs credentials.")
                    + (config.isLoopback() ? " Only this machine can reach the node." : "");
        }
        String node =
                config.get(Keys.PEERS).isEmpty() ? "One node" : "Node " + config.get(Keys.NAME) + " of a cluster,";
        return node + " in development mode: only this machine can reach it, and clients need no credentials.";
    }
}
