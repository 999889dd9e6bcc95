package io.rollcall.server.node;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.protocol.eureka.EurekaFeature;
import io.rollcall.server.protocol.peers.PeersFeature;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the JVM before the node is ready, if {@code start.warm-up} is set. It sends the most common client requests
 * to a second node on a free loopback port, so they affect neither the real registry nor its counters. Each node needs
 * its own {@code WarmUp} object.
 */
public final class WarmUp implements Feature {
    /** No warm-up: the node is ready at once. */
    public static final WarmUp NONE = new WarmUp(Duration.ZERO);

    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    /** The registrations in each round. A round has several, because they run far more code than other requests. */
    private static final int REGISTRATIONS = 6;

    /** Settings of the second node. Its name is unusual, so that no configured node has it and shares its directory. */
    private static final Map<String, String> SETTINGS = Map.of(
            "port", "0",
            "name", "rollcall.warm-up",
            "data-dir", "rollcall-warm-up-keeps-nothing",
            "remember", "false",
            "health.enabled", "false",
            "workers", "4",
            "cache-mib", "8",
            "shutdown.grace", "0s");

    private final Duration duration;
    private final Environment secondNode;
    private volatile boolean over;

    public WarmUp(Duration duration) {
        this(duration, new SystemEnvironment());
    }

    WarmUp(Duration duration, Environment secondNode) {
        this.duration = duration;
        this.secondNode = secondNode;
    }

    @Override
    public boolean isOn(Config config) {
        return !duration.isZero();
    }

    @Override
    public Part open(NodeContext node) {
        return new Part() {
            @Override
            public void start() {
                // This loop ends the node's wait on time, even if a request of the warm-up is stuck.
                node.environment().loop("warm-up-clock").after(duration, WarmUp.this::end);
                begin();
            }

            @Override
            public List<NotReadyReason> notReadyBecause() {
                return over
                        ? List.of()
                        : List.of(new NotReadyReason(
                                NotReadyReason.Cause.WARM_UP,
                                "this node is warming up; it is about to be ready",
                                "the setting start.warm-up",
                                Map.of()));
            }

            @Override
            public void stopping() {
                end();
            }
        };
    }

    private void begin() {
        ThreadLoop loop = new ThreadLoop("warm-up");
        loop.execute(() -> {
            try {
                run();
            } finally {
                end();
                loop.close();
            }
        });
    }

    private void run() {
        List<Feature> needed = List.of(new PeersFeature(), new EurekaFeature());
        try (Node node = new Node(Config.of(SETTINGS), secondNode, needed)) {
            node.start();
            try (WarmUpClient client = new WarmUpClient(node.port(), secondNode.realLimit(ANSWER_TIMEOUT))) {
                int answered = 0;
                while (!over) {
                    answered += client.sendRound(REGISTRATIONS);
                }
                log.debug("warmed up with {} requests", answered);
            }
        } catch (IOException | RuntimeException failed) {
            if (!over) {
                log.warn("could not warm up, so the first requests take longer: {}", failed.toString());
            }
        }
    }

    /** Ends the warm-up soon, without waiting for it. */
    private void end() {
        over = true;
    }
}
