package io.rollcall.server.registry.verdict;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.compose.FailedOver;
import io.rollcall.server.registry.holds.Census;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.server.registry.watch.CallerTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The verdicts of all applications. Each read computes the verdict from the current list by the rule in {@link Facts},
 * so a healthy application takes no memory. {@link VerdictUpdates} maintains the incidents, which record the recent
 * past of the other applications. Thread-safe.
 */
public final class Verdicts {
    /** How often a node examines its incidents, and searches for the callers of absent applications. */
    static final Duration REVIEW_INTERVAL = Duration.ofSeconds(10);

    /**
     * Incidents may use at most {@code 1/HEAP_PART} of the heap. That memory is outside the heap budget, so a full
     * registry cannot displace incidents.
     */
    private static final int HEAP_PART = 100;

    private static final long MAX_BYTES = 32 << 20;

    private final ViewPublisher publisher;
    private final ComposedViews views;
    private final InstantSource wall;
    private final Incidents incidents;

    private volatile BooleanSupplier isSynchronized = () -> false;
    private volatile BooleanSupplier isCutOff = () -> false;

    public Verdicts(ViewPublisher publisher, ComposedViews views, InstantSource wall) {
        this.publisher = publisher;
        this.views = views;
        this.wall = wall;
        incidents = new Incidents(Math.min(publisher.budget().heapBytes() / HEAP_PART, MAX_BYTES));
    }

    /** Follows the list from now on, and returns the listener that the replica must call. */
    public InstanceEventListener follow() {
        var recorder = new IncidentRecorder(incidents, publisher::nanos, this::isReady);
        publisher.onPublished(recorder::published);
        return recorder;
    }

    /**
     * Connects the verdicts to the node's state, and returns their updater. Neither supplier may take a lock.
     *
     * @param synced false while the node copies the registry or replays its log. The changes in that phase are old, and
     *     are not recorded
     */
    public VerdictUpdates start(
            RegistryReader reader, CallerTable callers, BooleanSupplier synced, BooleanSupplier cutOff) {
        isSynchronized = synced;
        isCutOff = cutOff;
        return new VerdictUpdates(
                this, incidents, new WaitingCallers(callers, reader, new Services(reader)), wall, publisher::nanos);
    }

    /**
     * Returns the verdict of an application. Returns empty if the node is not ready, or if the application is gone and
     * no caller asks for it.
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
                        facts.census().total(),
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
                incidents.applications().stream()
                        .filter(each -> each.namespace().equals(namespace))));
    }

    /**
     * The verdicts of the applications in all namespaces, the worst first. Applications copied from remotes are left
     * out.
     */
    public List<ApplicationVerdict> all() {
        return unsorted().sorted(ApplicationVerdict.WORST_FIRST).toList();
    }

    /** Like {@link #all}, but unsorted and as a stream, for a caller that keeps only some of the verdicts. */
    public Stream<ApplicationVerdict> unsorted() {
        Set<StoredName> remembered = new LinkedHashSet<>(incidents.applications());
        return Stream.concat(remembered.stream(), listed().filter(each -> !remembered.contains(each)))
                .flatMap(each -> of(each).stream());
    }

    /** The part of {@link #all} that is not healthy. */
    public List<ApplicationVerdict> inTrouble() {
        return unsorted()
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
        return unsorted()
                .flatMap(each -> each.failover(now).stream())
                .sorted(Comparator.comparingLong(FailedOver::sinceMillisAgo).reversed())
                .toList();
    }

    /** The applications that have lost their last living instance. */
    public List<StoredName> absent() {
        return remembered().stream()
                .filter(each -> census(own(each)).living() == 0)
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
     * within the last day.
     */
    public List<StoredName> remembered() {
        return incidents.applications();
    }

    /** How often the node has forgotten an application for lack of memory. */
    public long forgotten() {
        return incidents.dropped();
    }

    boolean isReady() {
        return isSynchronized.getAsBoolean();
    }

    Stream<StoredName> listed() {
        return publisher.all().entrySet().stream()
                .filter(each -> !views.isRemote(each.getKey()))
                .flatMap(each -> each.getValue().applications().all().stream())
                .map(each -> new StoredName(each.name()));
    }

    /**
     * Whether the application has instances or an incident in its own namespace. This is false for an application that
     * was always borrowed, for the copy of a remote, and for an unknown name.
     */
    boolean isOwn(StoredName application) {
        return incidents.has(application) || (own(application) != null && !views.isRemote(application.namespace()));
    }

    Facts facts(StoredName application) {
        if (!isOwn(application)) {
            return new Facts(census(shown(application)), Facts.Past.NONE, null, isCutOff.getAsBoolean());
        }
        Census census = census(own(application));
        ApplicationView shown = census.living() > 0 ? null : shown(application);
        return new Facts(
                census,
                incidents
                        .read(application, incident -> Optional.of(incident.past(publisher.nanos())))
                        .orElse(Facts.Past.NONE),
                shown == null || shown.name().equals(application.text()) ? null : Namespace.ofStored(shown.name()),
                isCutOff.getAsBoolean());
    }

    Census census(@Nullable ApplicationView view) {
        return views.holds().census(view);
    }

    @Nullable
    ApplicationView own(StoredName application) {
        return publisher.own(application.namespace()).applications().get(application.text());
    }

    private @Nullable ApplicationView shown(StoredName application) {
        return views.current(application.namespace()).applications().get(application.text());
    }
}
