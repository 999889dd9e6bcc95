package io.rollcall.server.registry.compose;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.holds.Census;
import io.rollcall.server.registry.holds.HoldEvidence;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.holds.SkippingViews;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.Composition;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The view that callers get of each namespace: its own instances, of which some may be skipped, with those of
 * remotes and fallbacks. Without any of these, that is the publisher's view itself. Thread-safe.
 */
public final class ComposedViews {
    private final ViewPublisher publisher;
    private final Fallbacks fallbacks;
    private final LentViews lent;
    private final BorrowedViews borrowed;
    private final RegionUnions unions;
    private final SkippingViews skipping;
    private final Map<Namespace, RemoteNamespace> remotes = new ConcurrentHashMap<>();

    private volatile boolean hasEurekaPeers;
    private volatile RemoteNamespace.Listener podListener = RemoteNamespace.Listener.NONE;

    private ComposedViews(ViewPublisher publisher, Fallbacks fallbacks) {
        this.publisher = publisher;
        this.fallbacks = fallbacks;
        this.lent = new LentViews(publisher.budget(), fallbacks.exceptsPersistent());
        this.skipping = new SkippingViews(publisher, lent::current);
        this.borrowed = new BorrowedViews(publisher, fallbacks, this::lent, skipping::own);
        this.unions = new RegionUnions(this::forEureka, this::copies, fallbacks);
    }

    /** Becomes the publisher's only {@link Composition}. With fallbacks, the publisher must still be empty. */
    public static ComposedViews attach(ViewPublisher publisher, Fallbacks fallbacks) {
        ComposedViews views = new ComposedViews(publisher, fallbacks);
        publisher.composeWith(views.new Updates());
        return views;
    }

    /** What callers of a namespace see, including what it borrows. */
    public RegistryView current(Namespace namespace) {
        List<Namespace> lenders = fallbacks.of(namespace);
        return lenders.isEmpty() ? skipping.own(namespace) : borrowed.current(namespace, lenders);
    }

    /** Must precede the first read. With Eureka peers, {@code public} has no fallback. */
    public void replicatesToEureka(boolean replicates) {
        hasEurekaPeers = replicates;
    }

    public boolean hasEurekaPeers() {
        return hasEurekaPeers;
    }

    /** The {@link #current} view for Eureka's lists. A starting Eureka peer stores them, so they then skip no instance. */
    public RegistryView forEureka(Namespace namespace) {
        return hasEurekaPeers && namespace.isPublic() ? publisher.own(namespace) : current(namespace);
    }

    /** What callers see of a namespace's own instances, unless a fallback hides them. */
    public RegistryView withSkips(Namespace namespace) {
        return skipping.own(namespace);
    }

    /** Explains the choice for an application, whose name may have any letter case. Empty without fallbacks. */
    public Optional<Ranking> ranking(Namespace namespace, String application) {
        return borrows(namespace)
                ? Optional.of(borrowed.explain(namespace, InstanceKey.appName(application)))
                : Optional.empty();
    }

    public SkippingViews skipping() {
        return skipping;
    }

    public Holds holds() {
        return skipping.holds();
    }

    /** See {@link SkippingViews#update}. */
    public List<InstanceKey> updateHolds(
            Map<StoredName, HoldEvidence> evidence, Skipping when, Set<InstanceKey> judged) {
        List<InstanceKey> unwritten = skipping.update(evidence, when, judged, this::isReplaced);
        borrowed.doubt(before -> before.withHolds(holds()));
        return unwritten;
    }

    /** Takes the targets of all maintenance rules. The caller must hold no lock of the publisher. */
    public void applyToFallbacks(Set<RuleTarget> targets) {
        borrowed.leaveOut(targets.stream()
                .filter(target -> !target.host().isEmpty())
                .filter(target -> target.isEverywhere() || borrows(new Namespace(target.namespace())))
                .collect(Collectors.toSet()));
    }

    private boolean isReplaced(StoredName name) {
        ApplicationView shown = borrows(name.namespace())
                ? current(name.namespace()).applications().get(name.text())
                : null;
        return shown != null && !shown.sources().containsKey(name.text());
    }

    /** The view {@link #forEureka}, together with all instances of some remotes. It has those of joined ones already. */
    public RegistryView withRegions(Namespace namespace, List<Namespace> regions) {
        return unions.view(
                namespace,
                regions.stream().filter(region -> !joins(namespace, region)).toList());
    }

    /** A fallback as its borrowers see it. The copies of a remote have their {@link Origin} already. */
    public RegistryView lent(Namespace namespace) {
        return remotes.containsKey(namespace) ? copies(namespace) : skipping.lent(namespace);
    }

    /** The copies of a remote that other namespaces may show. */
    private RegistryView copies(Namespace remote) {
        return fallbacks.exceptsPersistent() ? lent.current(remote) : publisher.own(remote);
    }

    /** The views whose blocks may keep rendered forms. */
    public List<RegistryView> stored() {
        return Stream.of(skipping.all().toList(), publisher.all().values(), lent.all(), borrowed.unions())
                .flatMap(Collection::stream)
                .toList();
    }

    /** Whether a list with joined sources has this block. */
    public boolean hasJoined(Block block) {
        return borrowed.hasJoined(block);
    }

    /** Whether a namespace lists the instances of a source beside its own. */
    public boolean joins(Namespace namespace, Namespace source) {
        return fallbacks.joined(namespace).contains(source);
    }

    /** Whether any namespace joins this one. */
    public boolean isJoined(Namespace source) {
        return fallbacks.isJoined(source);
    }

    /** The own and the joined instances that callers get, or would get without a failover. Null without joined ones. */
    public @Nullable ApplicationView joined(StoredName application) {
        return borrowed.joined(application.namespace(), application.shown());
    }

    /** Whether the node cannot read the remote's application at present. */
    public boolean isStale(StoredName copied) {
        return borrowed.doubts().isStale(copied);
    }

    /**
     * The sorted applications for which a namespace can offer another region only held instances or stale pods. A failover
     * of this namespace does not change the result, so two regions that borrow from each other cannot switch back and forth.
     */
    public List<String> unconfirmed(Namespace namespace) {
        Doubts doubts = borrowed.doubts();
        List<Namespace> pods = origins(namespace).stream()
                .filter(source ->
                        podsIn(source).filter(RemoteNamespace::isShared).isPresent())
                .toList();
        Stream<StoredName> doubted = Stream.concat(
                doubts.holds().byApplication().keySet().stream()
                        .filter(held -> held.namespace().equals(namespace)),
                pods.stream()
                        .flatMap(source -> publisher.own(source).applications().names().stream()
                                .map(name -> StoredName.of(source, name)))
                        .filter(doubts::isStale));
        return doubted.map(StoredName::shown)
                .distinct()
                .filter(name -> Stream.concat(
                                Stream.of(namespace),
                                fallbacks.excepts(namespace, name) ? Stream.empty() : pods.stream())
                        .flatMap(source -> Stream.ofNullable(
                                publisher.own(source).applications().get(name)))
                        .map(doubts::source)
                        .noneMatch(source -> !source.isStale() && source.hasLiving()))
                .sorted()
                .toList();
    }

    /** Counts the instances that callers get from joined sources, except pods and stale copies. */
    public Census joinedCensus(StoredName application) {
        List<Namespace> joined = fallbacks.joined(application.namespace());
        return joined.isEmpty()
                ? Census.NONE
                : borrowed.doubts()
                        .censusOfCurrent(
                                current(application.namespace()).applications().get(application.text()),
                                source -> joined.contains(source)
                                        && podsIn(source).isEmpty());
    }

    /** If an own instance gets no calls because of its pod, returns the first joined remote with pods of its application. */
    public Optional<Namespace> overruledBy(InstanceKey own) {
        return fallbacks.joined(Namespace.of(own)).stream()
                .filter(source -> podsIn(source).isPresent()
                        && lent(source).applications().get(Namespace.shown(own.app())) != null)
                .findFirst()
                .filter(any -> borrowed.isFiltered(own));
    }

    /** The namespaces whose instances callers of a namespace may get: that namespace, then its fallbacks. */
    public List<Namespace> origins(Namespace namespace) {
        List<Namespace> lenders = fallbacks.of(namespace);
        return lenders.isEmpty()
                ? List.of(namespace)
                : Stream.concat(Stream.of(namespace), lenders.stream()).toList();
    }

    /** Whether a namespace can show instances that no write stream of its own explains. */
    public boolean isDerived(Namespace namespace) {
        return remotes.containsKey(namespace) || borrows(namespace);
    }

    private boolean borrows(Namespace namespace) {
        return !fallbacks.of(namespace).isEmpty();
    }

    /** Makes a namespace that of a remote. Further calls return the same object. */
    public RemoteNamespace remote(Namespace namespace) {
        return remote(namespace, List.of(Origin.KEY), RemoteNamespace.Listener.NONE);
    }

    /** The same for a Kubernetes remote. Other registries copy its pods only if it is shared. */
    public RemoteNamespace kubernetes(Namespace namespace, boolean isShared) {
        return remote(
                namespace,
                isShared ? List.of(Destination.KUBERNETES) : List.of(Destination.KUBERNETES, Origin.KEY),
                podListener);
    }

    /** Must precede {@link #kubernetes}. */
    public void onPodChange(RemoteNamespace.Listener listener) {
        podListener = listener;
    }

    /** Empty unless the namespace shows the pods of a Kubernetes remote. */
    public Optional<RemoteNamespace> podsIn(Namespace namespace) {
        return Optional.ofNullable(remotes.get(namespace)).filter(remote -> remote.hasPods() && !remote.isOccupied());
    }

    private RemoteNamespace remote(Namespace namespace, List<String> marks, RemoteNamespace.Listener listener) {
        publisher.locked(() -> {
            RemoteNamespace remote = new RemoteNamespace(namespace, publisher, borrowed, marks, listener);
            if (remotes.putIfAbsent(namespace, remote) == null) {
                for (Block block : publisher.own(namespace).blocks(application -> true)) {
                    block.instances().forEach(remote::showRegistered);
                }
            }
        });
        return Objects.requireNonNull(remotes.get(namespace));
    }

    /** Whether a namespace shows the copies of a remote, and therefore takes no writes. */
    public boolean isRemote(Namespace namespace) {
        RemoteNamespace remote = remotes.get(namespace);
        return remote != null && !remote.isOccupied();
    }

    /** The same for the namespace of a stored key. */
    public boolean isInRemote(InstanceKey key) {
        return !remotes.isEmpty() && isRemote(Namespace.of(key));
    }

    /** The namespaces that show the copies of a remote, sorted. */
    public List<Namespace> remotes() {
        return remotes.keySet().stream().filter(this::isRemote).sorted().toList();
    }

    public boolean hasFallbacks() {
        return !fallbacks.isEmpty();
    }

    /**
     * Returns the present need for each application of a remote, by its name without the namespace.
     *
     * @param absent the applications that have lost their last living instance
     */
    public Function<String, Need> needs(Namespace remote, List<StoredName> absent) {
        Map<String, Need> needs = new HashMap<>();
        publisher.all().forEach((namespace, own) -> {
            if (fallbacks.of(namespace).contains(remote)) {
                own.applications()
                        .names()
                        .forEach(name -> needs.put(
                                name,
                                fallbacks.isJoined(remote) && !fallbacks.excepts(namespace, name)
                                        ? Need.BORROWED
                                        : Need.STANDBY));
            }
        });
        absent.stream()
                .filter(name -> fallbacks.of(name.namespace()).contains(remote))
                .forEach(name -> needs.put(name.shown(), Need.FAILOVER));
        return name -> needs.getOrDefault(name, fallbacks.lends(remote) ? Need.BORROWED : Need.NONE);
    }

    private final class Updates implements Composition {
        @Override
        public boolean intercept(LiveInstance changed) {
            RemoteNamespace remote = remotes.isEmpty() ? null : remotes.get(Namespace.of(changed.key()));
            if (remote != null) {
                remote.showRegistered(changed);
            }
            return remote != null;
        }

        @Override
        public void published(Namespace namespace, LiveInstance changed) {
            if (remotes.containsKey(namespace)) {
                if (fallbacks.exceptsPersistent()) {
                    lent.addCopy(namespace, changed);
                }
            } else if (fallbacks.lends(namespace)) {
                lent.add(namespace, changed);
            }
        }

        @Override
        public void droppedFromDeltas(Namespace namespace, List<InstanceKey> keys) {
            if (fallbacks.lends(namespace) || remotes.containsKey(namespace)) {
                lent.dropFromDeltas(namespace, keys);
            }
        }

        @Override
        public void expire(long oldestNanos) {
            lent.addPending();
            borrowed.expire(oldestNanos);
            unions.updateAll();
        }
    }
}
