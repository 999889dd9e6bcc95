package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.replica.LeaseReport;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.liveness.Survivors;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.State;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.Wait;
import io.rollcall.server.maintenance.documents.RuleDocuments;
import io.rollcall.server.maintenance.rounds.MaintenanceRequest.Flag;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.ClusterRules;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.maintenance.rules.TableFullException;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.selectors.TargetIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Begins a rule, and waits for the nodes, their watchers and the delay. A request succeeds only in a round in which all
 * nodes have confirmed the rule again, and each application still has a survivor.
 */
final class OnOperation implements Coordinator.Operation {
    /** After this many delays without a steady survivor, the others seem to be in a crash loop. */
    private static final int MOST_DELAYS = 3;

    private final Coordinator coordinator;
    private final MaintenanceRequest request;
    private final boolean isReadOnly;
    private final List<RuleTarget> targets;
    private final Duration delay;

    private boolean isFirstRound = true;
    private boolean hasChanged;

    OnOperation(Coordinator coordinator, MaintenanceRequest request, boolean isReadOnly) {
        this.coordinator = coordinator;
        this.request = request;
        this.isReadOnly = isReadOnly;
        targets = isReadOnly
                ? watched(coordinator, request)
                : coordinator.policy.scope(request.selector(), request::controls);
        delay = Objects.requireNonNullElseGet(request.delay(), coordinator::delay);
        Duration length = request.terms().length();
        MaintenanceRequest.require(
                length == null || length.compareTo(delay) > 0,
                "the rule would end within the delay of " + Words.time(delay) + "; give --for a longer time");
    }

    /** A reader of all namespaces may look at a rule that it could not write. */
    private static List<RuleTarget> watched(Coordinator coordinator, MaintenanceRequest request) {
        List<RuleTarget> everywhere = List.of(request.selector().in(RuleTarget.ALL));
        if (!request.has(Flag.ALL_NAMESPACES) || coordinator.active(everywhere).isEmpty()) {
            return coordinator.policy.scope(request.selector(), request::controls);
        }
        request.unseenNamespaces().ifPresent(why -> {
            throw new ProblemException(ProblemCode.NOT_ALLOWED, why);
        });
        return everywhere;
    }

    private Selection select() {
        return Selection.of(coordinator.node, request, targets);
    }

    private Baseline recorded() {
        return coordinator.baseline(coordinator.active(targets)).orElse(Baseline.EMPTY);
    }

    @Override
    public CompletionStage<Progress> round() {
        coordinator.policy.refusal(request.namespace(), targets).ifPresent(why -> {
            throw new ProblemException(ProblemCode.NO_MAINTENANCE, why);
        });
        if (isReadOnly || request.has(Flag.RESUME) || !isFirstRound) {
            requireRule();
        }
        if (!isReadOnly) {
            coordinator.requireOwn(request, false);
            Selection selection = select();
            if (coordinator.active(targets).isEmpty() && selection.matches().isEmpty()) {
                requireAnnounced(selection);
            }
            if (request.has(Flag.DRY_RUN)) {
                return CompletableFuture.completedFuture(Progress.of(
                        State.PREVIEW,
                        "the rule would cover "
                                + Words.counted(selection.matches().size(), "instance"),
                        selection.leftOut()));
            }
            write(selection);
        }
        isFirstRound = false;
        return confirm();
    }

    /** A rule without a match needs --expect, and a host that some instance could have. */
    private void requireAnnounced(Selection selection) {
        if (request.expect() == null) {
            throw selection.nothingMatches(
                    request.selector().application().isPresent()
                            ? "announce later instances with --expect"
                            : "see rollcall ls, or add --expect 0");
        }
        String host = request.selector().host();
        MaintenanceRequest.require(
                !host.matches(".*[*:/,\\s].*") || IpLiteral.ofHost(host).isPresent(),
                "name one host or IP address, without a port or a star");
    }

    private void requireRule() {
        if (coordinator.active(targets).isEmpty()) {
            throw new ProblemException(
                    ProblemCode.PRECONDITION_FAILED,
                    "the rule has ended, so its instances may receive traffic; run rollcall maintenance on again");
        }
    }

    private void write(Selection selection) {
        List<RuleTarget> absent = targets.stream()
                .filter(target -> coordinator.rules.active().find(target).isEmpty())
                .toList();
        Baseline recorded = recorded();
        Stream<Match> unrecorded = selection.matches().stream()
                .filter(match -> !recorded.byApplication().containsKey(match.application()));
        Baseline baseline = recorded.updatedBy(Match.count(Match.withoutReplaced(unrecorded)))
                .updatedBy(Match.count(selection.matches().stream()));
        int expected = Objects.requireNonNullElse(request.expect(), 0);
        if (expected > 0) {
            baseline = baseline.expecting(request.selector().application().orElseThrow(), expected);
        }
        // A new command always writes, so that its stamp beats an earlier end that only a stopped node has.
        boolean renews =
                isFirstRound && (!request.has(Flag.RESUME) || request.terms().length() != null);
        if (absent.isEmpty() && baseline.equals(recorded) && !renews) {
            return;
        }
        boolean isGuarded = !absent.isEmpty() && !request.has(Flag.TAKE_LAST);
        List<String> lastOf = isGuarded ? selection.lastOf(baseline) : List.of();
        if (!lastOf.isEmpty()) {
            throw lastInstance(lastOf, "nothing was changed");
        }
        hasChanged |= !absent.isEmpty() || changesTerms(recorded, baseline);
        begin(baseline);
        if (isFirstRound || !absent.isEmpty()) {
            coordinator.audit(
                    request,
                    (absent.isEmpty() ? "renewed" : "began") + " the maintenance of "
                            + Words.counted(selection.matches().size(), "instance"));
        }
        if (isGuarded) {
            absent.forEach(target -> coordinator
                    .timers(targets)
                    .created
                    .put(target, coordinator.rules.active().activation(target)));
        }
    }

    /** A repetition also records the running processes as old, which changes nothing that a user has asked for. */
    private boolean changesTerms(Baseline recorded, Baseline next) {
        return request.terms().length() != null
                || request.selector()
                        .application()
                        .filter(app ->
                                recorded.of(app).expected() != next.of(app).expected())
                        .isPresent()
                || coordinator.active(targets).stream()
                        .anyMatch(rule -> rule.until() != MaintenanceRule.FOREVER
                                || !rule.reason().equals(request.terms().reason())
                                || !rule.login()
                                        .equals(MaintenanceRule.loginOf(
                                                request.caller().author())));
    }

    private void begin(Baseline baseline) {
        try {
            coordinator.rules.begin(targets, request.terms(), request.caller().author(), baseline, coordinator.now());
        } catch (TableFullException full) {
            throw new ProblemException(
                    ProblemCode.NO_MAINTENANCE,
                    full.getMessage()
                            + "; use a selector that had a rule in that time, rollcall drain APP ID, or a larger heap");
        }
    }

    private CompletionStage<Progress> confirm() {
        return coordinator
                .spread(targets)
                .thenCompose(unconfirmed -> coordinator
                        .survey
                        .ask(new NodeSurvey.Asked(targets, List.of(), 0), coordinator)
                        .thenComposeAsync(answers -> judge(unconfirmed, answers), coordinator));
    }

    private CompletionStage<Progress> judge(List<String> unconfirmed, PeerAnswers<NodeSurvey.Said> answers) {
        requireRule();
        RuleTimers timers = coordinator.timers(targets);
        Selection selection = select();
        List<String> lastOf = withoutSurvivor(selection, any -> false);
        if (!lastOf.isEmpty()) {
            return withdraw(timers, lastOf, "it was withdrawn");
        }
        List<String> nodes = awaitedNodes(unconfirmed, answers, timers);
        if (!nodes.isEmpty()) {
            return CompletableFuture.completedFuture(
                    Progress.waitingForNodes(nodes, coordinator.node.peers().view()));
        }
        RuleTimers.Countdown countdown = timers.countdown(request.ignoredNodes());
        if (countdown.delivery == null) {
            countdown.delivery = coordinator.deliver(selection);
            return CompletableFuture.anyOf(countdown.delivery, coordinator.after(Coordinator.ROUND))
                    .thenComposeAsync(first -> confirm(), coordinator);
        }
        if (countdown.delayStart == null) {
            if (!countdown.delivery.isDone()) {
                return CompletableFuture.completedFuture(waitingForWatchers(List.of()));
            }
            List<String> behind = request.awaited(countdown.delivery.join());
            if (!behind.isEmpty()) {
                countdown.delivery = null;
                return CompletableFuture.completedFuture(waitingForWatchers(behind));
            }

            countdown.delayStart = coordinator.loop.nanos();
        }
        long sinceStall = coordinator.node.cluster().stalls().nanosSinceLast(request.ignoredNodes());
        long waited = Math.min(coordinator.loop.nanos() - countdown.delayStart, sinceStall);
        Duration left = countdown.left(delay, waited);
        if (left.toNanos() > 0) {
            return CompletableFuture.completedFuture(Progress.waitingForDelay(left));
        }
        List<String> unsteady = withoutSteadySurvivor(selection);
        if (unsteady.isEmpty()) {
            return CompletableFuture.completedFuture(conclude(selection, timers, unconfirmed));
        }
        return waited > MOST_DELAYS * delay.toNanos() && !withdrawable(timers).isEmpty()
                ? withdraw(timers, unsteady, "it was withdrawn, because the others keep restarting or changing")
                : CompletableFuture.completedFuture(Progress.waiting(
                        Wait.INSTANCES,
                        "another instance of " + unsteady.get(0) + " to stay in service unchanged for "
                                + Words.time(delay) + ", so that callers know it",
                        List.of(),
                        List.of()));
    }

    /** Callers need as long to find an instance as to forget one. The end of a rule changes no timestamp of an entry. */
    private List<String> withoutSteadySurvivor(Selection selection) {
        if (delay.isZero()) {
            return List.of();
        }
        long start = coordinator.now() - delay.toMillis();
        TargetIndex released = coordinator.rules.endedAfter(start);
        return withoutSurvivor(
                selection, each -> each.steadySinceMillis() > start || released.matches(each.key(), each.encoded()));
    }

    private static Progress waitingForWatchers(List<String> nodes) {
        return Progress.waiting(Wait.WATCHERS, "watchers to confirm; rollcall callers lists them", nodes, List.of());
    }

    /** Also restarts the delay if it no longer counts for some node. */
    private List<String> awaitedNodes(
            List<String> unconfirmed, PeerAnswers<NodeSurvey.Said> answers, RuleTimers timers) {
        ClusterRules cluster = coordinator.node.cluster();
        Set<String> nodes = new TreeSet<>(cluster.withoutDead(answers.missing()));
        nodes.addAll(unconfirmed);
        answers.byNode().forEach((node, said) -> {
            timers.note(node, said.activations());
            if (said.activations().size() < targets.size()) {
                nodes.add(node);
            }
        });
        return request.awaited(nodes);
    }

    /** An instance whose home is silent stays listed, but may have gone down together with that node. */
    private Progress conclude(Selection selection, RuleTimers timers, List<String> silent) {
        LeaseReport leases = coordinator.node.registry().leases();
        List<String> unproven = withoutSurvivor(
                selection,
                each -> each.isRemembered()
                        || leases.otherHome(each.lease())
                                .filter(home -> silent.contains(home.name()))
                                .isPresent());
        if (!unproven.isEmpty()) {
            return Progress.waiting(
                    Wait.INSTANCES,
                    "another instance of " + unproven.get(0)
                            + " to send a heartbeat, because its node has restarted or is silent",
                    List.of(),
                    List.of());
        }
        // From now on, the operator may stop the instances.
        timers.created.clear();
        List<Progress.Finding> leftOut = selection.leftOut();
        return leftOut.stream()
                .findFirst()
                .map(first -> "the rule leaves out " + Words.counted(leftOut.size(), "instance") + ": "
                        + first.describe(request))
                .or(this::unseenNamespaces)
                .map(cause -> Progress.of(State.INCOMPLETE, cause, leftOut))
                .orElseGet(() -> Progress.of(
                        State.DONE,
                        "the rule covers " + Words.counted(selection.matches().size(), "instance")
                                + ", and it is safe to continue",
                        List.of()));
    }

    /** A rule for a whole host precedes its stop, which ends the instances of all namespaces. */
    private Optional<String> unseenNamespaces() {
        return request.selector().isWholeHost() ? request.limitOfLogin() : request.unseenNamespaces();
    }

    private List<String> withoutSurvivor(Selection selection, Predicate<LiveInstance> isDoubtful) {
        return request.has(Flag.TAKE_LAST) ? List.of() : selection.lastOf(recorded(), isDoubtful);
    }

    private List<RuleTarget> withdrawable(RuleTimers timers) {
        return targets.stream()
                .filter(target -> !isReadOnly
                        && coordinator.rules.active().activation(target).equals(timers.created.get(target)))
                .toList();
    }

    private CompletionStage<Progress> withdraw(RuleTimers timers, List<String> lastOf, String outcome) {
        List<RuleTarget> created = withdrawable(timers);
        if (created.isEmpty()) {
            throw lastInstance(lastOf, "it stays until rollcall maintenance off --no-restart");
        }
        coordinator.rules.end(created, coordinator.now());
        coordinator.audit(request, "withdrew the maintenance, because no other instance is healthy");
        return coordinator.spread(created).thenApply(unconfirmed -> {
            throw lastInstance(lastOf, outcome);
        });
    }

    /** Names another rule for these applications, because a failed script leaves its rule behind. */
    private ProblemException lastInstance(List<String> lastOf, String outcome) {
        String remedy = coordinator.rules.active().all().stream()
                .filter(rule -> !targets.contains(rule.target()))
                .filter(rule -> coordinator.rules.baseline(rule).orElse(Baseline.EMPTY).applications().stream()
                        .map(request::name)
                        .anyMatch(name -> lastOf.stream()
                                .anyMatch(lost -> lost.equals(name) || lost.startsWith(name + Survivors.Loss.AT))))
                .findFirst()
                .map(rule -> RuleDocuments.of(rule, false))
                .map(rule -> "another maintenance must end first" + rule.reasonNote() + "; if it is yours, run "
                        + rule.offCommand())
                .orElse("start another instance");
        return new ProblemException(
                ProblemCode.LAST_INSTANCE,
                "the rule takes the last healthy instance of " + Excerpt.of(String.join(", ", lastOf), 120) + "; "
                        + outcome + "; " + remedy + ", or add --take-last");
    }

    @Override
    public MaintenanceDocument document(Progress last) {
        Selection selection = select();
        List<String> warnings =
                new ArrayList<>(coordinator.policy.warnings(request.selector().host(), request.terms()));
        // The final result itself names this limit.
        if (last.state() == State.PREVIEW) {
            unseenNamespaces().ifPresent(warnings::add);
        }
        selection.unknownKeys().forEach(warnings::add);
        selection.unknownHost().ifPresent(warnings::add);
        return last.document(selection, delay, selection.lastOf(recorded()), hasChanged, warnings);
    }
}
