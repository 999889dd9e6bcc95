package io.rollcall.server.maintenance.rounds;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.Wait;
import io.rollcall.server.maintenance.hosts.Inventory;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * One round of the wait for processes that stay ready. A release that crashes soon after its start reports UP first, and a
 * node may need a whole lease to find the crash. So each process must also give a sign of life after the stable time.
 */
record StableTime(Coordinator coordinator, ReturnCheck check) {
    private static final String SILENT =
            "may have crashed: it has not sent a heartbeat, accepted a probe or passed a check since the stable time";

    /** Returns what a request would wait for first. */
    static Optional<Progress> preview(ReturnCheck check) {
        Duration stable = check.selection().request().stable();
        return check.waiting()
                .or(() ->
                        stable.isZero() ? Optional.empty() : Optional.of(Progress.waitingForStability(stable, stable)));
    }

    /**
     * Returns empty if the rule may end now.
     *
     * @param nextRound runs after new signs have arrived, because the instances may have changed meanwhile
     */
    Optional<CompletionStage<Progress>> await(Supplier<CompletionStage<Progress>> nextRound) {
        Selection selection = check.selection();
        Duration stable = selection.request().stable();
        RuleTimers timers = coordinator.timers(selection.targets());
        timers.noteRules(coordinator.active(selection.targets()).stream()
                .map(MaintenanceRule::stamp)
                .toList());
        Optional<Progress> unready = check.waiting();
        if (unready.isPresent()) {
            timers.noteUnready();
            return unready.map(this::waiting);
        }
        long now = coordinator.loop.nanos();
        long end = timers.readySince(
                        selection.matches().stream().filter(Match::isFit).toList(), now)
                + stable.toNanos();
        if (end - now > 0) {
            return Optional.of(waiting(Progress.waitingForStability(stable, Duration.ofNanos(end - now))));
        }
        List<LiveInstance> doubted = check.watched()
                .filter(each -> !stable.isZero() && !timers.isAliveSince(each.key(), end))
                .limit(Inventory.MAX_LISTED)
                .toList();
        if (doubted.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(coordinator
                .survey
                .findAlive(doubted, Duration.ofNanos(now - end), coordinator)
                .thenComposeAsync(
                        alive -> {
                            alive.forEach(key -> timers.noteAlive(key, end));
                            List<Progress.Finding> silent = doubted.stream()
                                    .filter(each -> !timers.isAliveSince(each.key(), end))
                                    .map(each -> new Progress.Finding(each, SILENT))
                                    .toList();
                            return silent.isEmpty()
                                    ? nextRound.get()
                                    : waiting(Progress.waiting(Wait.INSTANCES, "a sign of life", List.of(), silent));
                        },
                        coordinator));
    }

    private CompletionStage<Progress> waiting(Progress wait) {
        Progress progress = coordinator.timers(check.selection().targets()).hasRestarted()
                ? wait.after("instances have restarted after they were ready, so look for a crash in their logs")
                : wait;
        return CompletableFuture.completedFuture(
                coordinator.active(check.selection().targets()).isEmpty()
                        ? progress.after("the rule has expired, so its instances may receive traffic")
                        : progress);
    }
}
