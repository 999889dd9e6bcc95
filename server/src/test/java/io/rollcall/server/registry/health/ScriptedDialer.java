package io.rollcall.server.registry.health;

import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/** A dialer with scripted targets: healthy, unhealthy, or silent until the test completes the dial. */
final class ScriptedDialer {
    private final Loop loop;
    private final Map<String, CheckResult> answers = new HashMap<>();
    private final Set<String> silent = new HashSet<>();
    private final Queue<Call> waiting = new ArrayDeque<>();

    final List<Call> calls = new ArrayList<>();

    private int running;
    int maxRunning;

    record Call(String node, CheckTarget target, long at, Consumer<CheckResult> whenDone) {}

    ScriptedDialer(Loop loop) {
        this.loop = loop;
    }

    /** The dialer of one node. */
    Dialer of(String node) {
        return (target, whenDone) -> dial(node, target, whenDone);
    }

    private void dial(String node, CheckTarget target, Consumer<CheckResult> whenDone) {
        Call call = new Call(node, target, loop.nanos(), whenDone);
        calls.add(call);
        running++;
        maxRunning = Math.max(maxRunning, running);
        if (silent.contains(target.where()) || silent.contains("all")) {
            waiting.add(call);
        } else {
            loop.after(
                    Duration.ofMillis(1),
                    () -> answer(call, answers.getOrDefault(target.where(), CheckResult.good("well"))));
        }
    }

    private void answer(Call call, CheckResult result) {
        running--;
        call.whenDone.accept(result);
    }

    void healthy(String where) {
        answers.put(where, CheckResult.good("well"));
    }

    void unhealthy(String where) {
        answers.put(where, CheckResult.bad("ill"));
    }

    void cannotTry(String where) {
        answers.put(where, CheckResult.untried("cannot"));
    }

    /** Dials of {@code where} end only with {@link #completeOldest}; {@code all} stands for every target. */
    void silence(String where) {
        silent.add(where);
    }

    /** Completes the oldest silent dial. */
    void completeOldest(CheckResult result) {
        answer(waiting.remove(), result);
    }

    List<Call> to(String where) {
        return calls.stream().filter(call -> call.target.where().equals(where)).toList();
    }
}
