package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.State;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.Wait;
import io.rollcall.server.maintenance.documents.RuleDocuments;
import io.rollcall.server.maintenance.rounds.MaintenanceRequest.Flag;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Waits for the new instances of a rule, sets their weight, ends the rule, and waits for the nodes. */
final class OffOperation implements Coordinator.Operation {
    private final Coordinator coordinator;
    private final MaintenanceRequest request;
    private final Registry registry;

    /** The instances whose weight this request has delivered to all nodes. */
    private final Set<InstanceKey> weighted = new HashSet<>();

    private boolean hasEndedRule;
    private boolean hasChangedWeight;

    OffOperation(Coordinator coordinator, MaintenanceRequest request) {
        this.coordinator = coordinator;
        this.request = request;
        registry = coordinator.node.registry();
    }

    private Stream<MaintenanceRule> rows() {
        return coordinator.rules.withConditionsOf(request.selector()).stream()
                .filter(row -> request.controls(row.target()));
    }

    /** Includes the rules of namespaces that have lost all their instances. */
    private List<RuleTarget> targets() {
        return Stream.concat(
                        coordinator.policy.scope(request.selector(), request::controls).stream(),
                        rows().map(MaintenanceRule::target))
                .distinct()
                .toList();
    }

    /** While there are rules, only their instances count. */
    private Selection select() {
        List<RuleTarget> all = targets();
        List<RuleTarget> active =
                coordinator.active(all).stream().map(MaintenanceRule::target).toList();
        return Selection.of(coordinator.node, request, active.isEmpty() ? all : active);
    }

    /** The active rules, or else those that have expired, because their instances have passed no check yet. */
    private List<MaintenanceRule> openRules(Selection selection) {
        List<MaintenanceRule> active = coordinator.active(selection.targets());
        long lastWrite = rows().mapToLong(MaintenanceRule::stamp).max().orElse(0);
        return active.isEmpty()
                ? rows().filter(row -> row.until() > lastWrite
                                && coordinator.rules.baseline(row).isPresent())
                        .toList()
                : active;
    }

    @Override
    public CompletionStage<Progress> round() {
        return checks(select()).thenComposeAsync(this::advance, coordinator);
    }

    /** Asks the nodes that run the health checks. A stored health status may be older than the deployment. */
    private CompletionStage<Set<InstanceKey>> checks(Selection selection) {
        List<InstanceKey> entries = checkedEntries(selection).toList();
        if (entries.isEmpty()
                || request.has(Flag.DRY_RUN)
                || openRules(selection).isEmpty()) {
            return CompletableFuture.completedFuture(Set.of());
        }
        Duration within = coordinator.timers(selection.targets()).offRunsFor(coordinator.loop.nanos());
        return coordinator
                .survey
                .ask(new NodeSurvey.Asked(List.of(), entries, within.toMillis()), coordinator)
                .thenApply(answers -> answers.byNode().values().stream()
                        .flatMap(said -> said.passed().stream())
                        .collect(Collectors.toSet()));
    }

    private Stream<InstanceKey> checkedEntries(Selection selection) {
        return request.has(Flag.NO_RESTART)
                ? Stream.empty()
                : selection.matches().stream().map(Match::key).filter(this::isChecked);
    }

    private boolean isChecked(InstanceKey key) {
        return registry.check(key)
                .filter(check -> check.standing() == CheckState.Standing.CHECKED
                        || check.standing() == CheckState.Standing.ELSEWHERE)
                .isPresent();
    }

    private CompletionStage<Progress> advance(Set<InstanceKey> passed) {
        Selection selection = select();
        List<MaintenanceRule> rules = openRules(selection);
        coordinator.requireOwn(request, true);
        ReturnCheck check = rules.isEmpty() || request.has(Flag.FORCE) ? null : check(selection, rules, passed);
        if (request.has(Flag.DRY_RUN)) {
            return CompletableFuture.completedFuture(Optional.ofNullable(check)
                    .flatMap(StableTime::preview)
                    .map(Progress::asPreview)
                    .orElseGet(() -> Progress.of(
                            State.PREVIEW,
                            rules.isEmpty() ? conclude(selection).message() : "the rule would end now",
                            findings(selection.matches().stream()))));
        }
        Optional<CompletionStage<Progress>> waiting =
                check == null ? Optional.empty() : new StableTime(coordinator, check).await(this::round);
        if (waiting.isPresent()) {
            return waiting.get();
        }
        ValueEdit weight = request.weight();
        if (weight != null && !selection.matches().stream().map(Match::key).allMatch(weighted::contains)) {
            return setWeight(selection, weight);
        }
        if (!rules.isEmpty()) {
            coordinator.rules.end(
                    selection.targets(),
                    coordinator.baseline(rules).orElseGet(() -> Match.count(selection.matches().stream())),
                    coordinator.now());
            coordinator.audit(
                    request,
                    "ended the maintenance of "
                            + Words.counted(selection.matches().size(), "instance"));
            hasEndedRule = true;
        }
        return coordinator
                .spread(targets())
                .thenApplyAsync(
                        unconfirmed -> {
                            if (!request.awaited(unconfirmed).isEmpty()) {
                                return Progress.waitingForNodes(
                                                request.awaited(unconfirmed),
                                                coordinator.node.peers().view())
                                        .after("the rule has ended at this node");
                            }
                            return coordinator.active(targets()).isEmpty()
                                    ? conclude(select())
                                    : Progress.waiting(
                                            Wait.INSTANCES,
                                            "the instances of a newer rule with this selector",
                                            List.of(),
                                            List.of());
                        },
                        coordinator);
    }

    /** If a rule has no baseline, its time tells the old processes from the new ones. */
    private ReturnCheck check(Selection selection, List<MaintenanceRule> rules, Set<InstanceKey> passed) {
        Baseline baseline = coordinator.baseline(rules).orElse(Baseline.EMPTY);
        long unrecorded = rules.stream()
                .filter(rule -> coordinator.rules.baseline(rule).isEmpty())
                .mapToLong(MaintenanceRule::stamp)
                .max()
                .orElse(0);
        return new ReturnCheck(
                selection,
                baseline,
                application -> baseline.byApplication().containsKey(application)
                        ? baseline.of(application).newestDirty()
                        : unrecorded,
                checkedEntries(selection).collect(Collectors.toMap(key -> key, passed::contains)),
                this::isChecked);
    }

    /** All nodes must have the weight before the rule ends, or a canary would get a full share there. */
    private CompletionStage<Progress> setWeight(Selection selection, ValueEdit weight) {
        coordinator.audit(
                request,
                "sets the weight of " + Words.counted(selection.matches().size(), "instance"));
        CompletableFuture<Long> lastSeq = CompletableFuture.completedFuture(0L);
        for (Match match : selection.matches()) {
            lastSeq = lastSeq.thenComposeAsync(
                    seq -> registry.apply(new Change.SetValues(match.key(), weight), request.caller())
                            .settled()
                            .thenApply(outcome -> {
                                if (outcome instanceof Outcome.Refused refused) {
                                    throw new ProblemException(Refusals.problem(refused));
                                }
                                return outcome instanceof Outcome.Committed committed ? committed.seq() : seq;
                            }),
                    coordinator);
        }
        return lastSeq.thenCompose(seq -> coordinator
                        .node
                        .deliveries()
                        .begin(
                                request.namespace(),
                                selection.applications(request.namespace()),
                                seq,
                                Coordinator.ROUND,
                                request.ignoredNodes()))
                .thenComposeAsync(
                        report -> {
                            hasChangedWeight |= selection.matches().stream()
                                    .anyMatch(match -> !Objects.equals(
                                            weightOf(match.shown()), weightOf(registry.own(match.key()))));
                            List<String> behind = request.awaited(
                                    report.unfinished(node -> node.state() != PeerAnswer.Watching.State.BEHIND));
                            if (!behind.isEmpty()) {
                                return CompletableFuture.completedFuture(Progress.waitingForNodes(
                                        behind, coordinator.node.peers().view()));
                            }
                            selection.matches().forEach(match -> weighted.add(match.key()));
                            return round();
                        },
                        coordinator);
    }

    private Progress conclude(Selection selection) {
        Optional<Baseline> ended = coordinator.baseline(
                rows().filter(row -> row.isEnd() && coordinator.now() - row.stamp() < Rulebook.REPETITION.toMillis())
                        .toList());
        boolean hadRule = hasEndedRule || ended.isPresent();
        Optional<String> elsewhere = hadRule ? Optional.empty() : ruleElsewhere();
        if (elsewhere.isPresent()) {
            throw new ProblemException(ProblemCode.PRECONDITION_FAILED, elsewhere.get());
        }
        if (!hadRule && selection.matches().isEmpty()) {
            throw selection.nothingMatches("no rule has this selector either; see rollcall maintenance ls");
        }
        String start = hadRule ? "the rule has ended" : "no rule has this selector";
        List<Progress.Finding> out = findings(selection.matches().stream());
        Optional<String> cause = Optional.empty();
        if (!hadRule || !request.has(Flag.FORCE)) {
            cause = ended.isEmpty()
                            || (!out.isEmpty()
                                    && out.size() == selection.matches().size())
                    ? out.stream().findFirst().map(first -> first.describe(request))
                    : shortfall(selection, ended.get());
        }
        return cause.or(request::unseenNamespaces)
                .map(why -> Progress.of(State.INCOMPLETE, start + ", but " + why, out))
                .orElseGet(() -> Progress.of(
                        State.DONE,
                        start + ", and traffic goes to "
                                + Words.counted(selection.matches().size() - out.size(), "matching instance"),
                        out));
    }

    /** The command may have got its namespace from a variable. A rule for all namespaces shows as an obstacle instead. */
    private Optional<String> ruleElsewhere() {
        return coordinator.rules.active().withConditionsOf(request.selector()).stream()
                .filter(rule -> !rule.target().isEverywhere()
                        && request.mayRead(new Namespace(rule.target().namespace())))
                .findFirst()
                .map(rule -> RuleDocuments.of(rule, false))
                .map(rule -> "no rule in " + request.namespace() + " has this selector; if you mean the one in "
                        + rule.namespace() + rule.reasonNote() + ", run " + rule.offCommand());
    }

    private Optional<String> shortfall(Selection selection, Baseline baseline) {
        if (selection.matches().isEmpty()) {
            return Optional.of("no instance matches");
        }
        Baseline living = Match.count(selection.matches().stream());
        return baseline.applications().stream()
                .filter(application -> living.of(application).expected()
                        < baseline.of(application).expected())
                .findFirst()
                .map(application ->
                        findings(selection.matches().stream()
                                        .filter(match -> match.application().equals(application)))
                                .stream()
                                .findFirst()
                                .map(first -> first.describe(request))
                                .orElse("an instance of " + request.name(application) + " is missing"));
    }

    private static List<Progress.Finding> findings(Stream<Match> matches) {
        return matches.flatMap(match ->
                        Stream.ofNullable(match.whyNotLiving()).map(why -> new Progress.Finding(match.shown(), why)))
                .toList();
    }

    @Override
    public MaintenanceDocument document(Progress last) {
        Selection selection = select();
        Optional<String> warning = last.state() == State.PREVIEW
                ? keptOut(selection)
                : last.state() == State.DONE ? keptWeight(selection) : Optional.empty();
        return last.document(
                selection,
                request.stable(),
                List.of(),
                hasEndedRule || hasChangedWeight,
                request.weight() == null ? warning.stream().toList() : List.of());
    }

    private Optional<String> keptOut(Selection selection) {
        List<Progress.Finding> out = findings(selection.matches().stream().filter(Match::isFit));
        return out.stream()
                .findFirst()
                .map(first -> Words.counted(out.size(), "instance") + " will still receive no traffic: "
                        + first.describe(request));
    }

    /** The weight of a canary can survive its restart. */
    private Optional<String> keptWeight(Selection selection) {
        return selection.matches().stream()
                .flatMap(match -> {
                    String weight = weightOf(match.shown());
                    return weight == null || weight.equals(weightOf(registry.registered(match.key())))
                            ? Stream.<String>empty()
                            : Stream.of(new Progress.Finding(
                                            match.shown(),
                                            "keeps the weight " + weight + "; remove it with "
                                                    + Match.command("set --weight none", match.key()))
                                    .describe(request));
                })
                .findFirst();
    }

    private static @Nullable String weightOf(@Nullable LiveInstance instance) {
        return instance == null
                ? null
                : instance.encoded().instance().metadata().get(Destination.OPERATOR_WEIGHT);
    }
}
