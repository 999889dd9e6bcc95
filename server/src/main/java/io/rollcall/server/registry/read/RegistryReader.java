package io.rollcall.server.registry.read;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.compose.Ranking;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.holds.Census;
import io.rollcall.server.registry.holds.HoldEvidence;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.holds.SkippingViews;
import io.rollcall.server.registry.view.BlockCache;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;

/** The entry to all reads of the registry. It keeps their caches and pins within the heap budget. Thread-safe. */
public final class RegistryReader {
    private final ChangeFeed changes;
    private final ComposedViews views;
    private final ViewPins pins;
    private final OwnInstances own;
    private final BlockCache blockForms = new BlockCache();
    private final InstanceFinder listedIds;
    private final InstanceFinder ownIds;
    private final EurekaLists eureka;
    private final HeapBudget budget;
    private final long cacheBytes;
    private final List<DerivedCache<?, ?>> derivedCaches = new CopyOnWriteArrayList<>();

    /**
     * @param renewedAtMillis time of a lease's last renewal in milliseconds since the epoch, by this node's clock
     * @param cacheBytes limit of the cached answers, which the publisher's heap budget may lower
     */
    public RegistryReader(
            ViewPublisher publisher, ComposedViews views, ToLongFunction<Lease> renewedAtMillis, long cacheBytes) {
        this.changes = publisher.changes();
        this.views = views;
        this.budget = publisher.budget();
        this.cacheBytes = cacheBytes;
        this.pins = new ViewPins(publisher, views);
        this.own = new OwnInstances(publisher, InstanceFinder.byHost(this));
        this.listedIds = InstanceFinder.byId(this);
        this.ownIds = InstanceFinder.byId(this);
        InstanceJson instances = new InstanceJson(renewedAtMillis, views::hasEurekaPeers);
        VipIndex vips = new VipIndex(newCache((namespace, index) -> index.bytes()));
        this.eureka = new EurekaLists(publisher, views, instances, pins, vips, cacheBytes);
        budget.report(Share.CACHED_ANSWERS, blockForms::bytes);
        trim();
    }

    /** Fits the caches and the pins to the room that the heap budget has for them now. Must be called regularly. */
    public void trim() {
        pins.all().count();
        long left = budget.capacity(Share.CACHED_ANSWERS);
        for (DerivedCache<?, ?> cache : derivedCaches) {
            cache.trim(left);
            left -= cache.bytes();
        }
        long room = budget.room(Share.CACHED_ANSWERS) + blockForms.bytes() + eureka.bytes();
        blockForms.trim(views::stored, room / 2);
        eureka.trim(room - blockForms.bytes());
    }

    /** What callers of a namespace get now. It includes every change that has returned. */
    public CallerList list(Namespace namespace) {
        return new CallerList(namespace, views, pins, blockForms);
    }

    /**
     * An instance with this id in the {@link #list}, or else among the namespace's own instances. A drained client reads its
     * status by its id, also while a fallback hides it.
     */
    public Optional<LiveInstance> firstWithId(Namespace namespace, String id) {
        return listedIds
                .find(namespace, list(namespace).index(), Set.of(id))
                .findFirst()
                .or(() ->
                        ownIds.find(namespace, own.index(namespace), Set.of(id)).findFirst());
    }

    public EurekaLists eureka() {
        return eureka;
    }

    public OwnInstances own() {
        return own;
    }

    /** Whether a namespace shows the copies of a remote. */
    public boolean isRemote(Namespace namespace) {
        return views.isRemote(namespace);
    }

    /** The namespaces that show the copies of a remote, sorted. */
    public List<Namespace> remotes() {
        return views.remotes();
    }

    public SkippingViews skipping() {
        return views.skipping();
    }

    /** See {@link ComposedViews#updateHolds}. */
    public List<InstanceKey> updateHolds(
            Map<StoredName, HoldEvidence> evidence, Skipping when, Set<InstanceKey> judged) {
        return views.updateHolds(evidence, when, judged);
    }

    public Holds holds() {
        return views.holds();
    }

    /** See {@link ComposedViews#joinedCensus}. */
    public Census joinedCensus(StoredName application) {
        return views.joinedCensus(application);
    }

    /** See {@link ComposedViews#unconfirmed}. */
    public List<String> unconfirmed(Namespace namespace) {
        return views.unconfirmed(namespace);
    }

    /** Empty if the namespace has no fallback. */
    public Optional<Ranking> ranking(Namespace namespace, String application) {
        return views.ranking(namespace, application);
    }

    /** See {@link ComposedViews#overruledBy}. */
    public Optional<Namespace> overruledBy(InstanceKey own) {
        return views.overruledBy(own);
    }

    /** Whether an application has instances in its namespace, or in a fallback from which it may be borrowed. */
    public boolean isOwnOrLent(StoredName application) {
        Namespace namespace = application.namespace();
        String name = application.shown();
        return origins(namespace).stream()
                .filter(origin -> !own.instances(StoredName.of(origin, name)).isEmpty())
                .anyMatch(origin -> origin.equals(namespace)
                        || ranking(namespace, name).filter(Ranking::excepted).isEmpty());
    }

    /** The namespaces whose changes can concern the {@link #list} of a namespace. They are fixed, so this reads no view. */
    public List<Namespace> origins(Namespace namespace) {
        return views.origins(namespace);
    }

    public ChangeFeed changes() {
        return changes;
    }

    public ViewPins pins() {
        return pins;
    }

    /** An empty grant, for a read that no {@link DerivedCache} keeps. */
    public Grant grant() {
        return new Grant(budget);
    }

    /**
     * Creates a cache for what a protocol derives from a {@link CallerList}. It gets an eighth of the room for cached answers.
     *
     * @param bytes the heap of a key and its value
     */
    public <K, V> DerivedCache<K, V> newCache(ToLongBiFunction<K, V> bytes) {
        DerivedCache<K, V> cache = new DerivedCache<>(
                budget, () -> Math.min(cacheBytes, budget.capacity(Share.CACHED_ANSWERS)) / 8, bytes);
        derivedCaches.add(cache);
        budget.report(Share.CACHED_ANSWERS, cache::bytes);
        return cache;
    }

    public byte[] summary(Namespace namespace) {
        try (Grant grant = grant()) {
            return RegistrySummary.counts(namespace, views.current(namespace), grant);
        }
    }
}
