package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.liveness.Survivors;
import io.rollcall.server.maintenance.hosts.HostSearch;
import io.rollcall.server.maintenance.hosts.Inventory;
import io.rollcall.server.maintenance.rules.ActiveRules;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.MaintenanceParts;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.NearNames;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.compose.Origin;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.selectors.InstanceSelector;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.selectors.TargetIndex;
import io.rollcall.server.registry.view.ProcessAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The instances that the rules of a request cover at one moment, and those around them. */
record Selection(MaintenanceParts node, MaintenanceRequest request, List<RuleTarget> targets, List<Match> matches) {
    static Selection of(MaintenanceParts node, MaintenanceRequest request, List<RuleTarget> targets) {
        TargetIndex index = new TargetIndex(targets);
        Registry registry = node.registry();
        boolean readsMetadata = !Set.of(RuleTarget.APP, RuleTarget.ID, RuleTarget.HOST)
                .containsAll(request.selector().conditions().keySet());
        // Rules that apply have flagged their instances, which saves reading all other statements in each round.
        ActiveRules active = node.rules().active();
        boolean areFlagged = targets.stream().map(active::activation).allMatch(Optional::isPresent);
        List<Match> matches = ownInstances(node, request, covered(targets), hosts(request))
                .filter(shown -> !areFlagged || shown.isInMaintenance())
                .map(shown -> readsMetadata ? registry.registered(shown.key()) : shown)
                .filter(each -> each != null && index.matches(each.key(), each.encoded()))
                .flatMap(each -> Match.of(each.key(), targets, node).stream())
                .toList();
        return new Selection(node, request, targets, matches);
    }

    private static Predicate<Namespace> covered(List<RuleTarget> targets) {
        return namespace -> targets.stream().anyMatch(target -> target.covers(namespace));
    }

    private static Stream<Namespace> namespaces(MaintenanceParts node, MaintenanceRequest request) {
        return Stream.concat(Stream.of(request.namespace()), node.reader().own().namespaces().keySet().stream())
                .distinct()
                .filter(namespace -> !node.reader().isRemote(namespace));
    }

    private static Set<String> hosts(MaintenanceRequest request) {
        String host = request.selector().host();
        return host.isEmpty() ? Set.of() : Set.of(host);
    }

    /**
     * The instances of the request's application, or else of the wanted namespaces.
     *
     * @param hosts empty for any host
     */
    private static Stream<LiveInstance> ownInstances(
            MaintenanceParts node, MaintenanceRequest request, Predicate<Namespace> wanted, Set<String> hosts) {
        Inventory inventory = new Inventory(node.reader());
        return request.selector()
                .application()
                .map(app -> inventory.instances(app.namespace(), app.shown(), hosts))
                .orElseGet(() -> namespaces(node, request)
                        .filter(wanted)
                        .flatMap(each -> inventory.instances(each, null, hosts)));
    }

    /** The namespaces whose watchers must get the change. */
    Stream<Namespace> namespaces() {
        return Stream.concat(Stream.of(request.namespace()), matches.stream().map(match -> Namespace.of(match.key())))
                .distinct();
    }

    /** The stored names of the applications whose subscribers must get the change; empty for all. */
    Set<String> applications(Namespace namespace) {
        return request.selector()
                .application()
                .map(named -> Set.of(named.text()))
                .orElseGet(() -> node.deliveries().applicationsOfHost(namespace, keys().stream()));
    }

    private Set<InstanceKey> keys() {
        return matches.stream().map(Match::key).collect(Collectors.toSet());
    }

    /** Returns the applications and virtual addresses from which the rules take the last living instance. */
    List<String> lastOf(Baseline baseline) {
        return lastOf(baseline, any -> false);
    }

    /** The same if some living instances do not count as survivors. */
    List<String> lastOf(Baseline baseline, Predicate<LiveInstance> isDoubtful) {
        Set<InstanceKey> keys = keys();
        Map<StoredName, List<LiveInstance>> taken = matches.stream()
                // Two racing rules can cover the same instance, and each is then the obstacle for the other.
                .filter(match -> match.isFit()
                        && (match.obstacle() == null
                                || baseline.of(match.application()).expected() > 0))
                .collect(Collectors.groupingBy(
                        Match::application, LinkedHashMap::new, Collectors.mapping(Match::shown, Collectors.toList())));
        return taken.entrySet().stream()
                .flatMap(each -> new Survivors(
                                node.core(),
                                other -> !keys.contains(other.key()) && !isDoubtful.test(other),
                                node.config().fallbacks().joined(each.getKey().namespace()))
                                .lossBy(each.getKey(), each.getValue())
                                .map(loss -> loss.describe(request.name(each.getKey())))
                                .stream())
                .limit(Inventory.MAX_LISTED)
                .toList();
    }

    /** Returns the instances that the operator probably means too, but that still get calls. */
    List<Progress.Finding> leftOut() {
        RuleTarget selector = request.selector();
        TargetIndex anywhere = new TargetIndex(List.of(selector));
        Predicate<LiveInstance> seemsToMatch =
                each -> anywhere.matchesIn(selector.namespace(), each.key(), each.encoded());
        Predicate<Namespace> isCovered = covered(targets);
        Predicate<Namespace> isMeant = selector.isWholeHost() || request.has(MaintenanceRequest.Flag.ALL_NAMESPACES)
                ? request::mayRead
                : isCovered;
        Function<Set<String>, Stream<LiveInstance>> own = hosts -> ownInstances(node, request, isMeant, hosts);
        Set<InstanceKey> seen = keys();
        List<Progress.Finding> found = new ArrayList<>();
        BiConsumer<LiveInstance, String> add = (each, why) -> {
            if (each.status() == InstanceStatus.UP && seen.add(each.key())) {
                found.add(new Progress.Finding(each, why));
            }
        };
        own.apply(hosts(request))
                .filter(seemsToMatch)
                .forEach(each -> add.accept(
                        each,
                        isCovered.test(Namespace.of(each.key()))
                                ? "matches only by metadata that an operator has set; select it by its id"
                                : "belongs to another namespace; use --all-namespaces with the role operate there"));
        neighbours(own)
                .forEach(each -> add.accept(
                        each,
                        "seems to run on this host under another name; "
                                + "one rule for a shared IP address covers all, so use it in place of this one"));
        // A rule for a whole application moves its calls to the joined instances.
        if (!selector.conditions().keySet().equals(Set.of(RuleTarget.APP))) {
            namespaces(node, request)
                    .filter(isCovered)
                    .flatMap(this::joined)
                    .filter(seemsToMatch)
                    .forEach(each -> add.accept(
                            each,
                            Origin.isPod(each.encoded().instance().metadata())
                                    ? Origin.POD_ADVICE
                                    : "comes from a joined source; take it out of service there"));
        }
        return found;
    }

    /** Containers on different hosts often share an IP address, so within one application only those without a name count. */
    private Stream<LiveInstance> neighbours(Function<Set<String>, Stream<LiveInstance>> instances) {
        RuleTarget selector = request.selector();
        Map<String, String> rest = new HashMap<>(selector.conditions());
        if (rest.remove(RuleTarget.HOST) == null) {
            return Stream.empty();
        }
        TargetIndex index = new TargetIndex(List.of(new RuleTarget(rest, RuleTarget.ALL)));
        return HostSearch.of(instances, selector.host(), "").neighbours().stream()
                .filter(each -> index.matches(each.key(), each.encoded()))
                .filter(each -> selector.application().isEmpty()
                        || ProcessAddress.of(each).hostName().isEmpty());
    }

    private Stream<LiveInstance> joined(Namespace namespace) {
        List<Namespace> sources = node.config().fallbacks().joined(namespace);
        if (sources.isEmpty()) {
            return Stream.empty();
        }
        CallerList list = node.reader().list(namespace);
        return list.applications().stream()
                .flatMap(app -> list.instances(app).stream())
                .filter(each -> sources.contains(Namespace.of(each.key())));
    }

    /** Warns of metadata keys that no instance uses, because --expect accepts a rule without a match. */
    Stream<String> unknownKeys() {
        return metadataKeys().stream()
                .filter(key -> request.expect() != null)
                .filter(key -> ownInstances(node, request, covered(targets), Set.of())
                        .noneMatch(each -> each.encoded().instance().metadata().containsKey(key)))
                .map(key -> "no instance has the metadata key '" + Excerpt.of(key)
                        + "'; if it is misspelled, new instances receive traffic at once");
    }

    /** Warns of a host without instances, because its name may be misspelled. */
    Optional<String> unknownHost() {
        return request.selector().isWholeHost() && matches.isEmpty() ? Optional.of(absence()) : Optional.empty();
    }

    /** Names the part of the selector that fails. {@code advice} follows unless there is a better one. */
    ProblemException nothingMatches(String advice) {
        return new ProblemException(
                ProblemCode.NO_SUCH_INSTANCE,
                leftOut().stream()
                        .findFirst()
                        .map(near -> "the rule would cover no instance: " + near.describe(request))
                        .orElseGet(() -> {
                            String cause = absence();
                            return cause.endsWith("?") ? cause : cause + "; " + advice;
                        }));
    }

    private String absence() {
        RuleTarget selector = request.selector();
        StoredName app = selector.application().orElse(null);
        if (app != null && node.reader().own().instances(app).isEmpty()) {
            if (node.core().pods().hasPods(app)) {
                return "each instance of " + Excerpt.of(app.shown()) + " " + Origin.POD_ADVICE;
            }
            return "the namespace " + selector.namespace() + " has no instance of " + Excerpt.of(app.shown())
                    + NearNames.nearest(app.shown(), node.reader().own().applications(app.namespace()))
                            .map(name -> "; did you mean " + name + "?")
                            .orElse("");
        }
        String which = app == null ? "" : " of " + Excerpt.of(app.shown());
        String ofHost = selector.host().isEmpty()
                ? null
                : HostSearch.of(hosts -> ownInstances(node, request, covered(targets), hosts), selector.host(), which)
                        .absence();
        return ofHost != null
                ? ofHost
                : "no instance" + which + " matches the selector" + InstanceSelector.metadataNote(metadataKeys());
    }

    private List<String> metadataKeys() {
        return request.selector().conditions().keySet().stream()
                .filter(name -> name.startsWith(RuleTarget.METADATA))
                .map(name -> name.substring(RuleTarget.METADATA.length()))
                .sorted()
                .toList();
    }
}
