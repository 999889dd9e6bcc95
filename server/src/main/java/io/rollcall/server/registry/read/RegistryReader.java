package io.rollcall.server.registry.read;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.compose.FailedOver;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.BlockCache;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The entry to all reads of the registry. It keeps their caches and pins within the heap budget. Thread-safe.
 */
public final class RegistryReader {
    private final ViewPublisher publisher;
    private final ComposedViews views;
    private final ViewPins pins;
    private final OwnInstances own;
    private final BlockCache blockForms = new BlockCache();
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
        this.publisher = publisher;
        this.views = views;
        this.budget = publisher.budget();
        this.cacheBytes = cacheBytes;
        this.pins = new ViewPins(publisher, views);
        this.own = new OwnInstances(publisher, pins);
        InstanceJson instances = new InstanceJson(renewedAtMillis);
        this.eureka = new EurekaLists(
                publisher, views, instances, new AnswerRenderer(instances, pins, blockForms), cacheBytes);
        trim();
    }

    /** Fits the caches and the pins to the room that the heap budget has for them now. Must be called regularly. */
    public void trim() {
        pins.all().count();
        derivedCaches.forEach(DerivedCache::trim);
        eureka.trim();
    }

    public @Nullable LiveInstance firstWithId(Namespace namespace, String id) {
        return views.current(namespace).firstWithId(id);
    }

    public EurekaLists eureka() {
        return eureka;
    }

    public OwnInstances own() {
        return own;
    }

    /**
     * The instances of an application, given by its stored name, sorted by id; empty if it has none. Borrowed ones have the
     * keys of their origin, which must not be used for a write.
     */
    public List<LiveInstance> instances(String application) {
        return views.current(Namespace.ofStored(application)).instances(application);
    }

    /** The stored name of an application at its origin. It differs from the given one if the application is borrowed. */
    public String nameAtOrigin(String application) {
        ApplicationView view = index(Namespace.ofStored(application)).get(application);
        return view == null ? application : view.name();
    }

    /** The instance that a namespace lists under a stored key, if the namespace borrows or is that of a remote. */
    public @Nullable LiveInstance fromElsewhere(InstanceKey key) {
        Namespace namespace = Namespace.of(key);
        return views.isDerived(namespace) ? views.current(namespace).get(key) : null;
    }

    /** The namespaces that show the copies of a remote, sorted. */
    public List<Namespace> remotes() {
        return views.remotes();
    }

    public List<FailedOver> failovers() {
        return views.failovers();
    }

    public Fallbacks fallbacks() {
        return views.fallbacks();
    }

    public ChangeFeed changes() {
        return publisher.changes();
    }

    /** The sorted names of a namespace's applications, in upper case and without the namespace. */
    public List<String> applications(Namespace namespace) {
        return index(namespace).names().stream().sorted().toList();
    }

    /**
     * The instances of an application in any status, sorted by id; empty if it does not exist. The result is the same
     * object until the application changes, so callers can cache by its identity. It parses a few instances at a time
     * while it is iterated, and must not be kept while a client is awaited. A caller that collects something for each
     * instance needs a {@link #grant} first.
     *
     * @param application in any letter case
     */
    public List<Endpoint> endpoints(Namespace namespace, String application) {
        ApplicationView view = application(namespace, application);
        return view == null ? List.of() : view.endpoints(blockForms);
    }

    /** Code that writes an endpoint. */
    @FunctionalInterface
    public interface EndpointWriter {
        void write(Endpoint endpoint) throws IOException;
    }

    /** Passes the {@link #endpoints} to a writer that may wait for its client. */
    public void writeEndpoints(Namespace namespace, String application, EndpointWriter writer) throws IOException {
        PinnedList<Block> blocks = pins.ofBlocks(blocks(namespace, application));
        blocks.whilePinned(() -> {
            for (Block block : blocks) {
                for (Endpoint endpoint : block.endpoints(blockForms)) {
                    writer.write(endpoint);
                }
            }
        });
    }

    /** The instances of an application, sorted by id, for a read that may wait for its client. */
    public PinnedList<LiveInstance> pinnedInstances(Namespace namespace, String application) {
        ApplicationView view = application(namespace, application);
        return pins.of(view == null ? List.of() : view.instances(), shown -> shown);
    }

    private List<Block> blocks(Namespace namespace, String application) {
        ApplicationView view = application(namespace, application);
        return view == null ? List.of() : view.blocks();
    }

    private @Nullable ApplicationView application(Namespace namespace, String application) {
        return application.isBlank() ? null : index(namespace).get(namespace.stored(application));
    }

    public ViewPins pins() {
        return pins;
    }

    /** An empty grant, for a read that no {@link DerivedCache} keeps. */
    public Grant grant() {
        return new Grant(budget);
    }

    /** The object that each change in a namespace replaces. */
    public Object source(Namespace namespace) {
        return index(namespace);
    }

    /** The object that each change of an application replaces; null if the application does not exist. */
    public @Nullable Object source(Namespace namespace, String application) {
        return index(namespace).get(namespace.stored(application));
    }

    /**
     * Creates a cache for what a protocol derives from a {@link #source}. It gets an eighth of the room for cached answers.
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

    /** The version of a namespace's view on this node. It rises with each change while the namespace exists. */
    public long version(Namespace namespace) {
        return views.current(namespace).version();
    }

    public int applicationCount(Namespace namespace) {
        return index(namespace).size();
    }

    private ApplicationIndex index(Namespace namespace) {
        return views.current(namespace).applications();
    }

    public byte[] summary(Namespace namespace) {
        try (Grant grant = grant()) {
            return RegistrySummary.counts(views.current(namespace), grant);
        }
    }
}
