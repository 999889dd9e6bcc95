package io.rollcall.server.cli.demo;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

final class ReadinessProbe {
    private static final long PAUSE_MILLIS = 200;
    private static final int MOST_QUESTIONS = 500;
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final RegistryHttp http = new RegistryHttp(TIMEOUT, TIMEOUT, Optional.empty());

    /** Asks a node until it is ready. Gives up after 100 s to 350 s, or when {@code ended} reaches zero. */
    boolean await(String page, CountDownLatch ended) throws InterruptedException {
        for (int asked = 0; asked < MOST_QUESTIONS; asked++) {
            if (isReady(page)) {
                return true;
            }
            if (ended.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                return false;
            }
        }
        return false;
    }

    private boolean isReady(String page) {
        try {
            return http.probe(RegistryAddress.parse("the demo", page), "health/ready")
                            .status()
                    == 200;
        } catch (CommandFailedException notYet) {
            return false;
        }
    }
}
