package io.rollcall.testkit;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/** Waits for a condition that must hold soon, or lets time pass. Only for tests without an exact time. */
public final class Eventually {
    /** The one limit of all waits. It only ends a test that would wait forever. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    private Eventually() {}

    /** Waits until the condition holds.  */
    public static void until(Callable<Boolean> condition) {
        until("the condition", condition);
    }

    /** Waits until the condition holds.  A failure has the description. */
    public static void until(String what, Callable<Boolean> condition) {
        soon(what).until(condition);
    }

    /** Waits until the assertion holds. A failure has its message. */
    public static void asserted(ThrowingRunnable assertion) {
        soon("the assertion").untilAsserted(assertion);
    }

    /** Waits until the search has a result, and returns it. */
    public static <T> T present(String what, Callable<Optional<T>> search) {
        return soon(what).until(search, Optional::isPresent).orElseThrow();
    }

    /** Lets time pass. Only for tests without a condition to wait for, because a lease must expire or must not. */
    public static void pass(Duration duration) {
        Awaitility.await().pollDelay(duration).forever().until(() -> true);
    }

    private static ConditionFactory soon(String what) {
        // Polls less often the longer it waits, and so leaves the processors to the work that it waits for.
        return Awaitility.await(what)
                .atMost(PATIENCE)
                .pollDelay(Duration.ofMillis(5))
                .pollInterval((count, last) -> Duration.ofMillis(Math.min(100, 5L * count)));
    }
}
