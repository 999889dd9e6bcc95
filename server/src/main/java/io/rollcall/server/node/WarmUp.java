package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.protocol.Feature;
import io.rollcall.server.protocol.NodeContext;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and compiles most of the code before a node reports that it is ready. It sends the most common client requests to
 * a second node on a free loopback port, which keeps them out of the real registry and its counters. On a small machine,
 * reading and copying the registry come first, and the node does not wait for a warm-up that they have delayed.
 * An instance serves one node.
 */
public final class WarmUp implements Feature {
    /** No warm-up: the node is ready at once. */
    public static final WarmUp NONE = new WarmUp(Duration.ZERO);

    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    /** Settings of the second node. Its name is unusual, so that no configured node has it and shares its directory. */
    private static final Map<String, String> SETTINGS = Map.of(
            "port", "0",
            "name", "rollcall.warm-up",
            "data-dir", "rollcall-warm-up-keeps-nothing",
            "health.enabled", "false",
            "workers", "4",
            "cache-mib", "8",
            "shutdown.grace", "0s");

    /**
     * What the compilers of the JVM need.
     *
     * @param rounds number of rounds, unless the time is over before
     * @param registrations in each round, beside one renewal and one read of each kind
     * @param yields whether it begins only when the node has its registry, and then runs all rounds
     */
    record Load(int rounds, int registrations, boolean yields) {
        /** The first compiler compiles a method after 200 calls. */
        static final Load FIRST_COMPILER = new Load(250, 1, true);

        /** The second compiler needs thousands of calls. Registrations run by far the most code. */
        static final Load BOTH_COMPILERS = new Load(Integer.MAX_VALUE, 6, false);

        static Load of(List<String> jvmFlags) {
            return jvmFlags.contains("-XX:TieredStopAtLevel=1") ? FIRST_COMPILER : BOTH_COMPILERS;
        }
    }

    private final Duration duration;
    private final Load load;
    private final Environment secondNode;
    /** Whether the node no longer waits for the warm-up. */
    private volatile boolean over;

    private volatile boolean closed;

    /** @param duration the longest time that the node waits for it */
    public WarmUp(Duration duration) {
        this(duration, Load.of(ManagementFactory.getRuntimeMXBean().getInputArguments()), new SystemEnvironment());
    }

    WarmUp(Duration duration, Load load, Environment secondNode) {
        this.duration = duration;
        this.load = load;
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
                WarmUp.this.start(node.environment().loop("warm-up-clock"), node::mayBeRead);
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

    /**
     * Begins the warm-up, at once or in its turn.
     *
     * @param clock loop that ends the node's wait on time, even if a request of the warm-up is stuck
     * @param hasRegistry whether the node has read its log and copied its peers' instances
     */
    void start(Loop clock, BooleanSupplier hasRegistry) {
        clock.after(duration, () -> over = true);
        beginInTurn(clock, hasRegistry);
    }

    private void beginInTurn(Loop clock, BooleanSupplier hasRegistry) {
        if (load.yields && !hasRegistry.getAsBoolean()) {
            clock.after(POLL_INTERVAL, () -> beginInTurn(clock, hasRegistry));
        } else if (!closed) {
            begin();
        }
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
        try (Node node = new Node(Config.of(SETTINGS), secondNode, Features.ALL)) {
            node.start();
            try (WarmUpClient client = new WarmUpClient(node.port(), secondNode.realLimit(ANSWER_TIMEOUT))) {
                int answered = 0;
                for (int i = 0; i < load.rounds && goesOn(); i++) {
                    answered += client.sendRound(load.registrations);
                }
                log.debug("warmed up with {} requests", answered);
            }
        } catch (IOException | RuntimeException failed) {
            if (goesOn()) {
                log.warn("could not warm up, so the first requests take longer: {}", failed.toString());
            }
        }
    }

    private boolean goesOn() {
        return !closed && (load.yields || !over);
    }

    boolean isOver() {
        return over;
    }

    /** Ends the warm-up soon, without waiting for it. */
    void end() {
        closed = true;
        over = true;
    }
}
