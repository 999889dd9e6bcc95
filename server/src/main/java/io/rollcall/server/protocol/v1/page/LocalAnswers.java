package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.diagnosis.why.Borrowed;
import io.rollcall.server.diagnosis.why.HoldWords;
import io.rollcall.server.diagnosis.why.InstanceFacts;
import io.rollcall.server.diagnosis.why.InstanceStory;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.release.Commit;
import io.rollcall.server.platform.release.Release;
import io.rollcall.server.protocol.v1.ClusterResource;
import io.rollcall.server.protocol.v1.HistoryResource;
import io.rollcall.server.protocol.v1.InstanceReport;
import io.rollcall.server.protocol.v1.InstanceResponses;
import io.rollcall.server.protocol.v1.ProtectionResource;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.compose.Ranking;
import io.rollcall.server.registry.history.EventType;
import io.rollcall.server.registry.history.InstanceAddress;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.history.InstanceHistory.EventOf;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.view.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers a {@link Question} from this node's own state. Its methods do not wait, and any thread may call them. */
final class LocalAnswers {
    static final int MOST_EVENTS = 500;
    static final int MOST_HELD = 5_000;
    private static final int MOST_CHECK_PROBLEMS = 5_000;
    private static final int MOST_MARKED = 20_000;

    static final Duration LOST_FOR = Duration.ofHours(1);

    private final NodeContext node;
    private final Registry registry;
    private final String name;
    private final HistoryResource histories;
    private volatile @Nullable Supplier<Optional<String>> demoOutage;

    LocalAnswers(NodeContext node) {
        this.node = node;
        registry = node.registry();
        name = node.config().get(Keys.NAME);
        histories = new HistoryResource(registry, name);
    }

    void markAsDemo(Supplier<Optional<String>> outage) {
        demoOutage = outage;
    }

    /** Needs no other node, so the page also learns from it whether this one answers. */
    PageDocuments.PageState state(Namespace namespace) {
        Instant now = node.environment().wall().instant();

        Question all = new Question(Question.Topic.GONE, namespace.name(), "", List.of(), "", null, false);
        return new PageDocuments.PageState(
                name,
                Release.VERSION,
                Commit.OF_THIS_BUILD.map(Commit::id).orElse(null),
                Commit.OF_THIS_BUILD.map(Commit::date).orElse(null),
                now.toString(),
                demoOutage != null,
                new Answers(List.of(newest(lost(), all)), List.of()).events(null),
                node.core().entries().checkProblems().entrySet().stream()
                        .filter(problem -> namespace.contains(problem.getKey()))
                        .limit(MOST_CHECK_PROBLEMS)
                        .map(problem -> new PageDocuments.CheckProblem(
                                Namespace.shown(problem.getKey().app()),
                                problem.getKey().id(),
                                problem.getValue().why()))
                        .toList(),
                node.core()
                        .replica()
                        .lastList()
                        .rememberedKeys()
                        .filter(namespace::contains)
                        .limit(MOST_MARKED)
                        .map(key -> new PageDocuments.Name(Namespace.shown(key.app()), key.id()))
                        .toList(),
                held(namespace));
    }

    /** The held instances in the list of a namespace, including borrowed ones. */
    private List<PageDocuments.Name> held(Namespace namespace) {
        CallerList list = node.reader().list(namespace);
        return node.reader()
                .holds()
                .keys()
                .filter(key -> Optional.ofNullable(list.find(key))
                        .filter(shown -> shown.key().equals(key))
                        .isPresent())
                .map(key -> new PageDocuments.Name(Namespace.shown(key.app()), key.id()))
                .limit(MOST_MARKED)
                .toList();
    }

    /** Returns the last events of the instances that have failed lately, or that a limit has refused. */
    private Stream<EventOf> lost() {
        long since = node.environment().wall().millis() - LOST_FOR.toMillis();
        return registry.history().gone().stream()
                .filter(each -> (each.event().isFailure() || each.event().type() == EventType.REFUSED)
                        && each.event().atMillis() >= since);
    }

    /** The weights and shares of some instances, among all that are UP. */
    PageDocuments.Traffic traffic(Namespace namespace, String app, Set<String> ids) {
        List<Endpoint> wanted = new ArrayList<>();
        DoubleSummaryStatistics up = new DoubleSummaryStatistics();
        boolean hasOperatorWeight = false;
        for (Endpoint endpoint : node.reader().list(namespace).endpoints(app)) {
            if (endpoint.status() == InstanceStatus.UP) {
                up.accept(endpoint.destination().weight());
                hasOperatorWeight |= endpoint.destination().hasOperatorWeight();
            }
            if (ids.contains(endpoint.id())) {
                wanted.add(endpoint);
            }
        }
        PageDocuments.Weights weights = PageDocuments.Weights.EQUAL;
        if (up.getMin() < up.getMax()) {
            weights = hasOperatorWeight ? PageDocuments.Weights.SET : PageDocuments.Weights.REGISTERED;
        }
        List<PageDocuments.TrafficShare> shares = new ArrayList<>();
        for (Endpoint endpoint : wanted) {
            Destination destination = endpoint.destination();
            double share = endpoint.status() == InstanceStatus.UP
                    ? Destination.share(destination.weight(), up.getSum(), (int) up.getCount())
                    : 0;
            shares.add(new PageDocuments.TrafficShare(
                    endpoint.id(), destination.weight(), share, destination.hasOperatorWeight(), weights));
        }
        return new PageDocuments.Traffic(shares);
    }

    NodeAnswer answer(Question question) {
        InstanceHistory history = registry.history();
        return switch (question.topic()) {
            case SUMMARY -> new NodeAnswer(name, summary(question.scope()), List.of(), null, Map.of());
            case LEASES -> new NodeAnswer(name, null, leases(question), null, Map.of());
            case STORY -> new NodeAnswer(name, null, List.of(), findings(question), Map.of());
            case CHANGES ->
                newest(history.latest(question.scope(), application(question), troubled(question)).stream(), question);
            case GONE -> newest(history.gone().stream(), question);
        };
    }

    /** A search also covers the gone and held instances, which many registrations may have pushed out of the latest. */
    private Stream<InstanceKey> troubled(Question question) {
        return question.kind() == null && question.filter().isBlank()
                ? Stream.empty()
                : Stream.concat(
                        registry.history().gone(question.scope()).stream().map(EventOf::key),
                        node.reader().holds().keys().filter(question.scope()::contains));
    }

    private static @Nullable String application(Question question) {
        return question.app().isEmpty() ? null : question.scope().stored(question.app());
    }

    /** Returns the newest of the events that the question asks for. */
    private NodeAnswer newest(Stream<EventOf> events, Question question) {
        Namespace namespace = question.scope();
        String app = application(question);
        List<String> words = List.of(question.filter().toLowerCase(Locale.ROOT).split("\\s+", -1));
        List<EventOf> wanted = events.filter(each -> app == null
                        ? Namespace.of(each.key()).equals(namespace)
                        : each.key().app().equals(app))
                .filter(each -> question.kind() == null
                        || question.kind()
                                .equals(PageDocuments.Happening.kindOf(
                                        each.event().type().name(), each.event().says())))
                .filter(each -> question.filter().isBlank() || words.stream().allMatch(text(each)::contains))
                .sorted(Comparator.comparingLong(each -> each.event().atMillis()))
                .toList();
        Map<String, HistoryDocument> byApplication = wanted.stream()
                .skip(Math.max(0, wanted.size() - MOST_EVENTS))
                .collect(Collectors.groupingBy(
                        each -> Namespace.shown(each.key().app()),
                        TreeMap::new,
                        Collectors.collectingAndThen(
                                Collectors.toList(), own -> histories.document(own, question.showsAuthors()))));
        return new NodeAnswer(name, null, List.of(), null, byApplication);
    }

    /** Leaves out the author, whom not every reader may learn. */
    private static String text(EventOf each) {
        InstanceAddress address = each.event().address();
        return String.join(
                        "\n",
                        address == null ? "" : address.ipAndPort() + " " + address.hostName() + " " + address.zone(),
                        Namespace.shown(each.key().app()),
                        each.key().id(),
                        each.event().says())
                .toLowerCase(Locale.ROOT);
    }

    private PageDocuments.Summary summary(Namespace namespace) {
        Map<String, String> links = new TreeMap<>();
        for (ClusterView.Peer peer : node.peers().view().peers()) {
            if (peer.link() != ClusterView.Link.SELF && peer.link() != ClusterView.Link.DUPLICATE) {
                peer.node()
                        .ifPresent(other -> links.put(other.name(), peer.link().name()));
            }
        }
        Protection protection = registry.protection(namespace);
        Instant since = Instant.ofEpochMilli(protection.sinceMillis());
        List<PageDocuments.Hold> holds = new ArrayList<>();
        String reason = protection.active() ? protection.reason() : HoldWords.SILENT_ROUTE;
        holds.add(hold(null, since, null, reason, protection.held()));
        for (Protection.SilentHome home : protection.silentHomes()) {
            holds.add(hold(home.node(), home.since(), home.until(), home.reason(), home.held()));
        }
        holds.removeIf(hold -> hold.count() == 0);
        Supplier<Optional<String>> outage = demoOutage;
        return new PageDocuments.Summary(
                name, links, holds, outage == null ? null : outage.get().orElse(null));
    }

    private static PageDocuments.Hold hold(
            @Nullable String silentNode,
            Instant since,
            @Nullable Instant until,
            String reason,
            Collection<InstanceKey> keys) {
        List<ProtectionDocument.Held> held = keys.stream()
                .limit(MOST_HELD)
                .map(key -> new ProtectionDocument.Held(Namespace.shown(key.app()), key.id()))
                .toList();
        return new PageDocuments.Hold(
                silentNode, since.toString(), until == null ? null : until.toString(), reason, keys.size(), held);
    }

    private List<PageDocuments.LeaseFacts> leases(Question question) {
        InstanceReport report = new InstanceReport(node, question.showsAuthors());
        List<PageDocuments.LeaseFacts> leases = new ArrayList<>();
        for (InstanceKey key : question.keys()) {
            LiveInstance instance = registry.own(key);
            if (instance != null) {
                leases.add(lease(key, report.of(instance), question.showsAuthors()));
            }
        }
        return leases;
    }

    private PageDocuments.LeaseFacts lease(InstanceKey key, ListedInstance listed, boolean showsAuthors) {
        boolean isHome = listed.vouchedBy() == null;
        String protocol =
                Marks.isOfNacos(listed.metadata()) ? "Nacos" : listed.onlyThroughEureka() ? "Eureka server" : "HTTP";
        return new PageDocuments.LeaseFacts(
                listed.id(),
                !listed.hasLease() || listed.remembered() ? null : Objects.requireNonNullElse(listed.vouchedBy(), name),
                isHome && !listed.remembered() ? listed.renewedSecondsAgo() : null,
                isHome ? listed.leaseSecondsLeft() : null,
                protocol,
                showsAuthors ? registrar(key) : null,
                listed.values());
    }

    /** Null unless this node received the last registration and remembers it. */
    private @Nullable String registrar(InstanceKey key) {
        return registry.history().of(key).stream()
                .filter(event -> event.type() == EventType.REGISTERED)
                .reduce((earlier, later) -> later)
                .map(event -> Documents.textOrNull(event.by()))
                .orElse(null);
    }

    private NodeAnswer.Findings findings(Question question) {
        InstanceKey key = question.keys().get(0);
        Instant now = node.environment().wall().instant();
        HistoryDocument history = histories.document(key, question.showsAuthors());
        List<String> memory = InstanceStory.ofMemory(history, now);
        InstanceResponses responses = new InstanceResponses(node);
        LiveInstance instance = responses.find(key);
        if (instance == null) {
            ClusterDocument cluster = new ClusterResource(node).document(null);
            return new NodeAnswer.Findings(null, null, history, joined(InstanceStory.ofMissing(cluster), memory));
        }
        InstanceFacts facts = new InstanceFacts(
                responses.document(instance, registry.entry(key)),
                new InstanceReport(node, question.showsAuthors()).of(instance));
        ProtectionDocument protection = new ProtectionResource(registry).document(question.scope());
        List<String> story = InstanceStory.ofKnown(Namespace.shown(key), facts, protection, history, now);
        if (node.reader().list(question.scope()).isDerived()) {
            ClusterDocument cluster = new ClusterResource(node).document(null);
            Optional<Ranking> ranking = node.reader().ranking(question.scope(), Namespace.shown(key.app()));
            story = joined(story, Borrowed.story(key.app(), Borrowed.origin(facts.listed()), ranking, cluster));
        }
        return new NodeAnswer.Findings(facts.document(), facts.listed(), history, joined(story, memory));
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
