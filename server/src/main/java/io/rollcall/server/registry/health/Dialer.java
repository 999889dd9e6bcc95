package io.rollcall.server.registry.health;

import java.util.function.Consumer;

@FunctionalInterface
public interface Dialer {
    /** Does not block. Reports one result, on any thread, shortly after the target's timeout at the latest. */
    void dial(CheckTarget target, Consumer<CheckResult> whenDone);
}
