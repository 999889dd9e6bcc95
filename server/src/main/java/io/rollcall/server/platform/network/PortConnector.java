package io.rollcall.server.platform.network;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;

/** Finds out whether a TCP port accepts connections. It sends no byte, and never blocks. Confined to one loop. */
@FunctionalInterface
public interface PortConnector {
    Duration TIMEOUT = Duration.ofSeconds(2);

    /** How a connect has ended. */
    enum Result {
        ACCEPTED,
        REFUSED,

        /** No answer came within {@link #TIMEOUT}, or the network reported the host as unreachable. */
        UNANSWERED,

        /** This node could not connect, or stood still meanwhile. That says nothing about the port. */
        LOCAL_FAILURE
    }

    /** Starts a connect. A later task of the loop calls {@code whenDone}. The caller limits the number of connects. */
    void connect(InetSocketAddress target, Consumer<Result> whenDone);

    /** Whether an interface of this machine has the address. The answer may be some seconds old. */
    default boolean isOwn(InetAddress address) {
        return false;
    }
}
