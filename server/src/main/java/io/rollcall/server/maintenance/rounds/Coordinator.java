package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.maintenance.hosts.RulePolicy;
import io.rollcall.server.maintenance.rounds.MaintenanceRequest.Flag;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.MaintenanceParts;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs each request in rounds, until it has a result or its time is over. Each round judges the present state, so a
 * repetition may reach any node. All rounds run on one loop, so two requests at this node cannot both count on the same
 * survivor.
 */
public final class Coordinator implements Executor {
    static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration LONGEST_DELIVERY = Duration.ofSeconds(10);

    /** Each open request costs a round in each second. Requests that change nothing leave most places to the others. */
    static final int MOST_OPEN = 256;

    private static final int MOST_OPEN_FOR_READERS = 64;

    final MaintenanceParts node;
    final Rulebook rules;
    final RulePolicy policy;
    final NodeSurvey survey;
    final Loop loop;

    private final AtomicInteger open = new AtomicInteger();

    /** Has entries only for rules, so the limits of the tables bound it. */
    private final Map<List<RuleTarget>, RuleTimers> timers = new HashMap<>();

    /** One request. Its methods run on the loop, and throw a {@link ProblemException} to refuse it. */
    interface Operation {
        CompletionStage<Progress> round();

        MaintenanceDocument document(Progress last);
    }

    public Coordinator(MaintenanceParts node) {
        this.node = node;
        rules = node.rules();
        policy = new RulePolicy(node);
        survey = new NodeSurvey(node);
        loop = node.environment().loop("maintenance");
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    public void answerPeers() {
        survey.answerPeers();
    }

    /** Begins or continues a rule. The rounds stop when {@code hasHungUp} returns true. */
    public CompletionStage<MaintenanceDocument> on(MaintenanceRequest request, BooleanSupplier hasHungUp) {
        return run(() -> new OnOperation(this, request, false), MOST_OPEN, request.timeout(), hasHungUp);
    }

    /** Answers what a repeated {@link #on} would, but writes nothing. */
    public CompletionStage<MaintenanceDocument> progress(
            MaintenanceRequest request, Duration timeout, BooleanSupplier hasHungUp) {
        return run(() -> new OnOperation(this, request, true), MOST_OPEN_FOR_READERS, timeout, hasHungUp);
    }

    /** Ends a rule when its instances are back. */
    public CompletionStage<MaintenanceDocument> off(MaintenanceRequest request, BooleanSupplier hasHungUp) {
        return run(() -> new OffOperation(this, request), MOST_OPEN, request.timeout(), hasHungUp);
    }

    private CompletionStage<MaintenanceDocument> run(
            Supplier<Operation> operation, int mostOpen, Duration timeout, BooleanSupplier hasHungUp) {
        if (open.getAndUpdate(count -> count < mostOpen ? count + 1 : count) >= mostOpen) {
            throw new ProblemException(
                    Problem.overloaded(mostOpen + " maintenance requests already wait at this node"));
        }
        long deadline = loop.nanos() + timeout.toNanos();
        return node.cluster()
                .catchUp()
                .thenComposeAsync(missing -> repeat(operation.get(), deadline, hasHungUp), this)
                .whenComplete((answer, failure) -> open.decrementAndGet());
    }

    private CompletionStage<MaintenanceDocument> repeat(Operation operation, long deadline, BooleanSupplier hasHungUp) {
        return operation
                .round()
                .thenComposeAsync(
                        progress -> {
                            Supplier<CompletionStage<MaintenanceDocument>> answer =
                                    () -> CompletableFuture.completedFuture(operation.document(progress));
                            if (progress.state() != MaintenanceDocument.State.WAITING || loop.nanos() - deadline >= 0) {
                                return answer.get();
                            }
                            Duration pause = Collections.min(List.of(
                                    ROUND,
                                    Duration.ofNanos(deadline - loop.nanos()),
                                    Objects.requireNonNullElse(progress.delayLeft(), ROUND)));
                            return after(pause)
                                    .thenCompose(later -> hasHungUp.getAsBoolean()
                                            ? answer.get()
                                            : repeat(operation, deadline, hasHungUp));
                        },
                        this);
    }

    CompletableFuture<Void> after(Duration pause) {
        return CompletableFuture.runAsync(() -> {}, task -> loop.after(pause, task));
    }

    RuleTimers timers(List<RuleTarget> targets) {
        if (!timers.containsKey(targets)) {
            timers.keySet().removeIf(known -> rules.rowsFor(known).stream().allMatch(MaintenanceRule::isEnd));
        }
        return timers.computeIfAbsent(targets, first -> new RuleTimers());
    }

    List<MaintenanceRule> active(List<RuleTarget> targets) {
        return targets.stream()
                .flatMap(target -> rules.active().find(target).stream())
                .toList();
    }

    /**
     * Refuses a request that would replace or end a rule of another login, or one with another reason.
     *
     * @param ends true for {@code off}, which may omit the reason if it comes from the address that has set the rule
     */
    void requireOwn(MaintenanceRequest request, boolean ends) {
        String reason = request.terms().reason();
        String author = request.caller().author();
        String login = MaintenanceRule.loginOf(author);
        for (MaintenanceRule rule : rules.active().withConditionsOf(request.selector())) {
            boolean hasOtherLogin = !login.isEmpty() && !rule.login().isEmpty() && !login.equals(rule.login());
            boolean mayOmitReason = ends && !author.isEmpty() && author.equals(rule.author());
            boolean hasOtherReason = !reason.equals(rule.reason()) && !(mayOmitReason && reason.isEmpty());
            if ((hasOtherLogin || hasOtherReason) && request.controls(rule.target()) && !request.has(Flag.TAKE_OVER)) {
                throw new ProblemException(
                        ProblemCode.FOREIGN_RULE,
                        (hasOtherLogin ? "another account" : "somebody") + " has set this rule "
                                + (rule.reason().isEmpty()
                                        ? "without a reason"
                                        : "for the reason '" + Excerpt.of(rule.reason(), 120) + "'")
                                + ", so it stays; "
                                + (hasOtherLogin ? "ask them" : "if it is yours, give the same --reason")
                                + ", or add --take-over");
            }
        }
    }

    Optional<Baseline> baseline(List<MaintenanceRule> rows) {
        return rows.stream().flatMap(row -> rules.baseline(row).stream()).reduce(Baseline::updatedBy);
    }

    /** Saves the rows of some targets, and sends them once. Completes with the peers that may run without them. */
    CompletionStage<List<String>> spread(List<RuleTarget> targets) {
        return node.cluster().spread(rules.rowsFor(targets)).thenApply(spread -> {
            RulePolicy.requireSaved(spread);
            return spread.unconfirmed();
        });
    }

    /** Completes with the nodes whose watchers have not confirmed this node's changes, except dead nodes. */
    CompletableFuture<List<String>> deliver(Selection selection) {
        return selection
                .namespaces()
                .map(namespace -> node.deliveries()
                        .begin(
                                namespace,
                                selection.applications(namespace),
                                0,
                                LONGEST_DELIVERY,
                                selection.request().ignoredNodes())
                        .thenApply(report -> report.unfinished(DeliveryTracker::isDone)))
                .reduce((some, others) -> some.thenCombine(
                        others,
                        (first, second) -> Stream.concat(first.stream(), second.stream())
                                .distinct()
                                .toList()))
                .orElseThrow();
    }

    /** A request gets no line of its own while it waits, or if its sender lacks the role operate. */
    void audit(MaintenanceRequest request, String outcome) {
        node.registry().permissions().audit(request.caller(), outcome);
    }

    /** The longest time for which a caller may use an old list, unless the request names another. */
    public Duration delay() {
        Config config = node.config();
        Duration configured = config.get(Keys.MAINTENANCE_DELAY);
        return config.setting(Keys.MAINTENANCE_DELAY).source().equals("default")
                ? Collections.max(
                        List.of(configured, node.core().watches().pollers().answerLifetime()))
                : configured;
    }

    long now() {
        return node.environment().wall().millis();
    }
}
