package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.Overlay;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.Wait;
import io.rollcall.server.maintenance.rounds.MaintenanceRequest.Flag;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.logging.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the instances of a rule are ready for calls.
 *
 * @param oldUntil the newest lastDirtyTimestamp of each application's old processes, for those that name no process
 * @param checks whether each entry with a health check has passed it since the command began; empty if no restart is needed
 */
record ReturnCheck(
        Selection selection,
        Baseline baseline,
        ToLongFunction<StoredName> oldUntil,
        Map<InstanceKey, Boolean> checks,
        Predicate<InstanceKey> isChecked) {

    /** Returns what the end of the rule still waits for. */
    Optional<Progress> waiting() {
        MaintenanceRequest request = selection.request();
        List<Match> ready = new ArrayList<>();
        List<Progress.Finding> unready = new ArrayList<>();
        Set<StoredName> restarted = selection.matches().stream()
                .filter(this::isNew)
                .map(Match::application)
                .collect(Collectors.toSet());
        int harmful = 0;
        for (Match match : selection.matches()) {
            String why = whyNotReady(match, restarted);
            if (why == null) {
                ready.add(match);
                continue;
            }
            unready.add(new Progress.Finding(match.shown(), why));
            if (match.fault() == null && !staysOut(match)) {
                harmful++;
            }
        }
        Baseline present = Match.count(Match.withoutReplaced(running()));
        for (StoredName application : baseline.applications()) {
            // Those that were kept out count on both sides, so none stands in for an instance that had calls.
            int returned = present.of(application).running();
            int awaited = baseline.of(application).running();
            if (returned < awaited) {
                // A line of progress names only the first instances.
                unready.sort(Comparator.comparing(
                        each -> !StoredName.of(each.instance().key()).equals(application)));
                return waiting(request.name(application) + " (" + returned + " of " + awaited + " ready)", unready);
            }
        }
        if (ready.isEmpty()) {
            return waiting("one instance to be ready", unready);
        }
        return harmful == 0
                ? Optional.empty()
                : waiting(Words.counted(harmful, "instance") + " that must not receive traffic yet", unready);
    }

    /** Whether an instance gets no calls after the end of the rule either. A new weight can remove its obstacle. */
    private boolean staysOut(Match match) {
        return match.obstacle() != null
                && (selection.request().weight() == null
                        || !Overlay.hasWeightZero(match.shown().encoded()));
    }

    /** A reboot also restarts the instances that are kept out. A deployment may not, so their old processes count too. */
    private Stream<Match> running() {
        boolean isReboot = selection.request().selector().isWholeHost();
        return selection.matches().stream()
                .filter(match ->
                        whyNotReady(match, Set.of()) == null || (!isReboot && match.isFit() && staysOut(match)));
    }

    /** The running instances that can give a sign of life. An entry without a health check cannot. */
    Stream<LiveInstance> watched() {
        return running().map(Match::shown).filter(each -> !each.kind().isPersistent() || isChecked.test(each.key()));
    }

    private static Optional<Progress> waiting(String subject, List<Progress.Finding> unready) {
        String advice = unready.isEmpty() ? "; if no more will register, add --force" : "";
        return Optional.of(Progress.waiting(Wait.INSTANCES, subject + advice, List.of(), unready));
    }

    private @Nullable String whyNotReady(Match match, Set<StoredName> restarted) {
        if (!match.isFit()) {
            return match.whyNotLiving();
        }
        if (match.shown().isRemembered()) {
            return "has sent no heartbeat since the restart of the registry";
        }
        Boolean hasPassed = checks.get(match.key());
        if (hasPassed != null) {
            return hasPassed ? null : "has not passed its next health check yet";
        }
        if (selection.request().has(Flag.NO_RESTART) || isNew(match)) {
            return null;
        }
        if (match.shown().kind().isPersistent()) {
            return "is an entry without a health check; register it again, or add --no-restart";
        }
        return restarted.contains(match.application())
                ? "is an old registration; if its process has ended, wait for its lease or use "
                        + Match.command("cancel", match.key())
                : "has not restarted; if it need not, add --no-restart";
    }

    private boolean isNew(Match match) {
        Baseline.Counts recorded = baseline.byApplication().get(match.application());
        Set<Integer> old = recorded == null ? null : recorded.processes();
        return match.processHash()
                .map(process -> old == null ? null : !old.contains(process))
                .orElseGet(() -> match.dirty() > oldUntil.applyAsLong(match.application()));
    }
}
