package io.rollcall.server.system.hosts;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Calls URLs four times a second, and prints the port and the result of each call. */
public final class SteadyCalls {
    /** A call to a host without power hangs, so a slower call counts as failed. */
    private static final Duration TIME_OUT = Duration.ofSeconds(2);

    private SteadyCalls() {}

    public static void main(String[] urls) {
        ExecutorService threads = Executors.newCachedThreadPool();
        while (true) {
            for (String url : urls) {
                threads.execute(
                        () -> System.out.println("call " + URI.create(url).getPort() + " "
                                + HttpTarget.of(url)
                                        .trySend("GET", "/call/orders", "", TIME_OUT)
                                        .isGood()));
            }
            Eventually.pass(Duration.ofMillis(250));
        }
    }
}
