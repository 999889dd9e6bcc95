package io.rollcall.server.outages;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.outages.OutagePolicy.Expectation;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.compose.FailedOver;
import io.rollcall.server.registry.holds.Census;
import io.rollcall.server.registry.holds.HeldIds;
import io.rollcall.server.registry.pods.JoinedPods;
import io.rollcall.server.registry.pods.Roster;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The verdicts of all applications. Each read computes the verdict from the current list by the rule in {@link Facts},
 * so a healthy application takes no memory. {@link VerdictUpdates} maintains the incidents, which record the recent
 * past of the other applications. Thread-safe.
 */
public final class Verdicts {
    /** How often a node examines its incidents. */
    static final Duration REVIEW_INTERVAL = Duration.ofSeconds(10);

    /**
     * Incidents may use at most {@code 1/HEAP_PART} of the heap. That memory is outside the heap budget, so a full
     * registry cannot displace incidents.
     */
    private static final int HEAP_PART = 100;

    private static final long MAX_BYTES = 32 << 20;

    private final ViewPublisher publisher;
    private final ComposedViews views;
    private final JoinedPods pods;
    private final InstantSource wall;
    private final Incidents incidents;
    private final IncidentRecorder recorder;
    private final OutagePolicy policy;

    /** The required applications that had neither an instance nor an incident at the last review. */
    private volatile Set<StoredName> missed = Set.of();

    private volatile BooleanSupplier isSynchronized = () -> false;
    private volatile BooleanSupplier isCutOff = () -> false;

    public Verdicts(
            ViewPublisher publisher, ComposedViews views, JoinedPods pods, InstantSource wall, OutagePolicy policy) {
        this.policy = policy;
        this.publisher = publisher;
        this.views = views;
        this.pods = pods;
        this.wall = wall;
        incidents = new Incidents(Math.min(publisher.budget().heapBytes() / HEAP_PART, MAX_BYTES));
        recorder = new IncidentRecorder(incidents, publisher::nanos, this::isReady, views::holds);
    }

    /** Records incidents from now on. Call it before any instance is loaded. */
    public void follow(Replica replica) {
        pods.follow(recorder);
        publisher.onPublished(recorder::published);
        replica.onInstanceEvent(recorder);
    }

    /**
     * Connects the verdicts to the node's state, and returns their updater. No supplier may take a lock.
     *
     * @param synced false while the node copies the registry or replays its log. The changes in that phase are old, and
     *     are not recorded
     */
    public VerdictUpdates start(BooleanSupplier synced, BooleanSupplier cutOff, BooleanSupplier hasSilentPeer) {
        isSynchronized = synced;
        isCutOff = cutOff;
        return new VerdictUpdates(this, incidents, policy, hasSilentPeer, wall, publisher::nanos);
    }

    /**
     * Returns the verdict of an application. Returns empty if the node is not ready, or if the application is gone and
     * not missed.
     */
    public Optional<ApplicationVerdict> of(StoredName application) {
        if (!isReady()) {
            return Optional.empty();
        }
        Facts facts = facts(application);
        return facts.verdict()
                .map(verdict -> new ApplicationVerdict(
                        application,
                        verdict,
                        verdict.isTrouble() ? since(application, verdict) : null,
                        facts.census().living(),
                        facts.census().held(),
                        facts.census().skipped(),
                        facts.listed(),
                        facts.reason(),
                        facts.past().flapping(),
                        facts.fallback()));
    }

    private @Nullable Instant since(StoredName application, VerdictKind verdict) {
        return incidents
                .read(
                        application,
                        incident -> Optional.of(Objects.requireNonNullElseGet(incident.since(verdict), wall::instant)))
                .orElse(null);
    }

    /** The verdicts that callers in a namespace see, including absent and borrowed applications; the worst first. */
    public List<ApplicationVerdict> in(Namespace namespace) {
        return judge(Stream.concat(
                views.current(namespace).applications().names().stream().map(name -> StoredName.of(namespace, name)),
                tracked().filter(each -> each.namespace().equals(namespace))));
    }

    /**
     * The verdicts of the applications in all namespaces, the worst first. Applications copied from remotes are left
     * out, except for joined pods.
     */
    public List<ApplicationVerdict> all() {
        return unsorted().sorted(ApplicationVerdict.WORST_FIRST).toList();
    }

    /** Like {@link #all}, but unsorted and as a stream, for a caller that keeps only some of the verdicts. */
    public Stream<ApplicationVerdict> unsorted() {
        return trackedAnd(listed());
    }

    private Stream<ApplicationVerdict> trackedAnd(Stream<StoredName> listed) {
        Set<StoredName> remembered = new LinkedHashSet<>(tracked().toList());
        return Stream.concat(remembered.stream(), listed.filter(each -> !remembered.contains(each)))
                .flatMap(each -> of(each).stream());
    }

    /** The part of {@link #all} that is not healthy. */
    public List<ApplicationVerdict> inTrouble() {
        return trackedAnd(listed(this::mayBeInTrouble))
                .filter(each -> each.verdict().isTrouble())
                .sorted(ApplicationVerdict.WORST_FIRST)
                .toList();
    }

    /** The applications that a fallback serves in place of a namespace's own instances, oldest first. */
    public List<FailedOver> failovers() {
        if (!views.hasFallbacks()) {
            return List.of();
        }
        Instant now = wall.instant();
        return trackedAnd(listed(this::mayBeInTrouble))
                .flatMap(each -> each.failover(now).stream())
                .sorted(Comparator.comparingLong(FailedOver::sinceMillisAgo).reversed())
                .toList();
    }

    /** The applications that have lost their last living instance. */
    public List<StoredName> absent() {
        return remembered().stream()
                .filter(each -> ownCensus(each).living() == 0)
                .toList();
    }

    private List<ApplicationVerdict> judge(Stream<StoredName> applications) {
        return applications
                .distinct()
                .flatMap(each -> of(each).stream())
                .sorted(ApplicationVerdict.WORST_FIRST)
                .toList();
    }

    /**
     * Returns the applications with an incident: those in trouble, and those that lost an instance recently or stopped
     * within the last day. A retired one is left out once it is unlisted.
     */
    public List<StoredName> remembered() {
        return incidents.applications().stream().filter(this::isOwn).toList();
    }

    private Stream<StoredName> tracked() {
        return Stream.concat(remembered().stream(), missed.stream().sorted(Comparator.comparing(StoredName::text)));
    }

    /** Searches for required applications that this node does not know, and returns them. */
    Set<StoredName> findMissed() {
        missed = policy.missedAmong(Stream.concat(listed(), remembered().stream()));
        return missed;
    }

    boolean isMissed(StoredName application) {
        return missed.contains(application);
    }

    /** Ends the outage of an application at this node, until an instance registers or is living again. */
    public Retirement.Result retire(Retirement retirement) {
        StoredName application = retirement.application();
        if (ownCensus(application).living() > 0) {
            return Retirement.Result.RUNNING;
        }
        if (policy.names(application)) {
            return Retirement.Result.REQUIRED;
        }
        if (!incidents.has(application) && !isOwn(application)) {
            return Retirement.Result.UNKNOWN;
        }
        long now = publisher.nanos();
        incidents.open(application, now, incident -> incident.retire(retirement.atMillis(), now));
        return isRetired(application) ? Retirement.Result.RETIRED : Retirement.Result.RUNNING;
    }

    private boolean isRetired(StoredName application) {
        return incidents.read(application, Incident::retirement).isPresent();
    }

    /** How often the node has forgotten an application for lack of memory. */
    public long forgotten() {
        return incidents.dropped();
    }

    boolean isReady() {
        return isSynchronized.getAsBoolean();
    }

    /** Without an incident and joined sources, an application is healthy if all its instances are UP and none is held. */
    private Predicate<ApplicationView> mayBeInTrouble(Namespace namespace) {
        boolean joins = views.origins(namespace).stream().anyMatch(source -> views.joins(namespace, source));
        Map<StoredName, HeldIds> held = views.holds().byApplication();
        return each -> joins
                || each.counts().of(InstanceStatus.UP) < each.counts().total()
                || (!held.isEmpty() && held.containsKey(new StoredName(each.name())));
    }

    Stream<StoredName> listed() {
        return listed(namespace -> any -> true);
    }

    private Stream<StoredName> listed(Function<Namespace, Predicate<ApplicationView>> isWanted) {
        Stream<StoredName> registered = publisher.all().entrySet().stream()
                .filter(each -> !views.isRemote(each.getKey()))
                .flatMap(each -> each.getValue().applications().all().stream().filter(isWanted.apply(each.getKey())))
                .map(each -> new StoredName(each.name()));
        return Stream.concat(registered, pods.applications().distinct().filter(each -> !isRegistered(each)));
    }

    /**
     * Whether the application has instances, pods or an incident in its own namespace. This is false for an application
     * that was always borrowed, for the copy of a remote, and for an unknown or retired name.
     */
    boolean isOwn(StoredName application) {
        return (incidents.has(application) && !isRetired(application))
                || isRegistered(application)
                || pods.isOwner(application);
    }

    private boolean isRegistered(StoredName application) {
        return own(application) != null && !views.isRemote(application.namespace());
    }

    Facts facts(StoredName application) {
        Roster roster = pods.hasPods(application) ? pods.roster(application) : null;
        boolean isOwn = roster != null || isOwn(application);
        ApplicationView view = isOwn ? own(application) : shown(application);
        Census census = (roster == null ? census(view) : roster.census(views.holds()))
                .plus(isOwn ? views.joinedCensus(application) : Census.NONE);
        List<LiveInstance> remaining = census.living() > 0
                ? List.of()
                : Stream.concat(
                                roster == null ? instances(view) : roster.instances(),
                                isOwn ? joined(application) : Stream.empty())
                        .toList();
        Facts.Past past = incidents
                .read(application, incident -> Optional.of(incident.past(publisher.nanos())))
                .filter(any -> isOwn || view == null)
                .orElse(Facts.Past.NONE);
        Expectation expectation = Expectation.DEFAULT;
        if (past.isRetired()) {
            expectation = Expectation.RETIRED;
        } else if ((isOwn || isMissed(application))
                && (census.living() == 0 || !past.flapping().isEmpty())) {
            expectation = policy.expectation(
                    application,
                    remaining.isEmpty()
                            ? past.wasOptional()
                            : remaining.stream().map(LiveInstance::encoded).allMatch(OutagePolicy::isOptional));
        }
        ApplicationView shown = isOwn && census.living() == 0 ? shown(application) : null;
        return new Facts(
                census,
                roster == null ? 0 : roster.unconfirmed(),
                Facts.Remaining.of(remaining),
                past,
                expectation,
                shown == null ? null : fallback(application, shown),
                isCutOff.getAsBoolean());
    }

    private Stream<LiveInstance> joined(StoredName application) {
        return instances(shown(application))
                .filter(each -> views.joins(application.namespace(), Namespace.of(each.key())))
                .filter(each -> !pods.isPodSource(application.namespace(), Namespace.of(each.key())));
    }

    private static Stream<LiveInstance> instances(@Nullable ApplicationView view) {
        return view == null ? Stream.empty() : view.instances().stream();
    }

    /** Returns the applications with own instances or pods that join one of the given applications. */
    List<StoredName> joining(Set<StoredName> sources) {
        List<StoredName> joined = sources.stream()
                .filter(each -> views.isJoined(each.namespace()))
                .toList();
        if (joined.isEmpty()) {
            return joined;
        }
        Stream<StoredName> registered = publisher.all().entrySet().stream()
                .flatMap(own -> joined.stream()
                        .filter(source -> own.getValue().applications().get(source.text()) != null
                                && views.joins(own.getKey(), source.namespace()))
                        .map(source -> StoredName.of(own.getKey(), source.shown())));
        return Stream.concat(registered, joined.stream().flatMap(pods::owners)).toList();
    }

    /** Returns the first source with an instance that is UP, or null if that source has the application's own instances. */
    private @Nullable Namespace fallback(StoredName application, ApplicationView shown) {
        return shown.sources().entrySet().stream()
                .filter(source -> source.getValue().of(InstanceStatus.UP) > 0)
                .findFirst()
                .map(source -> Namespace.ofStored(source.getKey()))
                .filter(source ->
                        !source.equals(application.namespace()) && !pods.isPodSource(application.namespace(), source))
                .orElse(null);
    }

    /** Counts the registered instances and the pods. Without pods, it visits only the held instances. */
    Census ownCensus(StoredName application) {
        return pods.hasPods(application) ? pods.roster(application).census(views.holds()) : census(own(application));
    }

    private Census census(@Nullable ApplicationView view) {
        return views.holds().census(view);
    }

    private @Nullable ApplicationView own(StoredName application) {
        return publisher.own(application.namespace()).applications().get(application.text());
    }

    private @Nullable ApplicationView shown(StoredName application) {
        return views.current(application.namespace()).applications().get(application.text());
    }
}
