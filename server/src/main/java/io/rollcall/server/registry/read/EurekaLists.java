package io.rollcall.server.registry.read;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.OutsideHeap;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.DataCenterCorrection;
import io.rollcall.server.registry.format.EurekaXml;
import io.rollcall.server.registry.format.GzipRecompressor;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.format.JsonBytes;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ListVersion;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Renders lists and instances in Eureka's formats. An answer is rendered once for each view, query and format, and cached
 * until its version is replaced, so it is never stale. An answer for which the heap budget has no room is rendered while it
 * is sent. Thread-safe.
 */
public final class EurekaLists {
    private final ViewPublisher publisher;
    private final ComposedViews views;
    private final InstanceJson instances;
    private final AnswerRenderer renderer;
    private final Cache<Key, Rendered> answers;
    private final AnswerCollector collector;
    private final HeapBudget budget;
    private final long cacheBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final OutsideHeap outsideHeap = new OutsideHeap();
    private final Map<Rendering.Format, TimeHistogram> renderTimes = new EnumMap<>(Rendering.Format.class);

    private static final Key FULL = new Key(Query.ALL, new Rendering(Rendering.Format.JSON, false, true));

    private record Key(Query query, Rendering rendering) {}

    /**
     * The version is weak, because a rarely requested answer would otherwise keep a whole old view in memory.
     *
     * @param answer null if it must be streamed
     */
    private record Rendered(WeakReference<ListVersion> version, Answer.@Nullable Whole answer, boolean recompressed) {
        boolean isOf(ListVersion current) {
            return version.refersTo(current);
        }
    }

    EurekaLists(
            ViewPublisher publisher,
            ComposedViews views,
            InstanceJson instances,
            AnswerRenderer renderer,
            long cacheBytes) {
        this.publisher = publisher;
        this.views = views;
        this.instances = instances;
        this.renderer = renderer;
        this.cacheBytes = cacheBytes;
        this.budget = publisher.budget();
        this.collector = new AnswerCollector(budget);
        for (Rendering.Format format : Rendering.Format.values()) {
            renderTimes.put(format, new TimeHistogram());
        }
        // The cache's upkeep after some reads costs less than waking another thread for it.
        this.answers = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(cacheBytes)
                .weigher((Key key, Rendered rendered) -> weight(key.query, rendered.answer))
                .build();
        budget.report(Share.CACHED_ANSWERS, usedBytes::get);
    }

    /** Fits the answers and the forms of blocks to the room that all other users of their share leave. */
    void trim() {
        long capacity = budget.room(Share.CACHED_ANSWERS) + usedBytes.get();
        long blocks = renderer.trim(views::stored, capacity);
        var eviction = answers.policy().eviction().orElseThrow();
        eviction.setMaximum(Math.min(cacheBytes, Math.max(0, capacity - blocks)));
        usedBytes.set(blocks + eviction.weightedSize().orElseThrow());
    }

    /** Approximate memory of a cached answer. It includes the query, because clients choose its length. */
    static int weight(Query query, @Nullable Answer answer) {
        int name = query instanceof Query.VirtualAddress address
                ? 2 * address.vip().length()
                : 0;
        return 300
                + name
                + (query.namespace().isPublic() ? 0 : 2 * Namespace.MAX_LENGTH)
                + (answer instanceof Answer.Whole whole ? whole.length() : 0);
    }

    /** Returns the answer to a query, or null if the application does not exist. */
    public @Nullable Answer read(Query query, Rendering rendering) {
        Answer ready = ready(query, rendering);
        if (ready != null) {
            return ready;
        }
        // One thread renders, and the others wait for its result.
        Rendered made = answers.asMap().compute(new Key(query, rendering), (unused, other) -> {
            RegistryView view = view(query);
            ListVersion now = version(query, view);
            if (now == null || (other != null && other.isOf(now))) {
                return now == null ? null : other;
            }
            return render(renderer.plan(plain(query), rendering, view), rendering, now);
        });
        if (made != null && made.answer != null) {
            return made.answer;
        }
        return version(query, view(query)) == null ? null : out -> stream(query, rendering, out);
    }

    /** Takes the view only now, so that an answer keeps none while it waits for a thread. */
    private void stream(Query query, Rendering rendering, OutputStream out) throws IOException {
        AnswerRenderer.Plan plan = currentPlan(query, rendering);
        plan.blocks().whilePinned(() -> plan.content().writeTo(out::write));
    }

    /** In its own method, so that the stack of a waiting thread has no reference to the view. */
    private AnswerRenderer.Plan currentPlan(Query query, Rendering rendering) {
        RegistryView view = view(query);
        if (version(query, view) == null) {
            throw new ProblemException(ProblemCode.NO_SUCH_APPLICATION, "its last instance has just left");
        }
        return renderer.plan(plain(query), rendering, view);
    }

    /** Returns null if other answers that are being rendered leave no room for this one. */
    private @Nullable Rendered render(AnswerRenderer.Plan plan, Rendering rendering, ListVersion version) {
        long begin = publisher.nanos();
        try {
            Answer.Whole whole = plan.isWorthKeeping() ? collector.collect(plan.content()) : null;
            return new Rendered(new WeakReference<>(version), whole, false);
        } catch (AnswerCollector.MustStreamException noRoom) {
            return noRoom.isTooLarge ? new Rendered(new WeakReference<>(version), null, false) : null;
        } finally {
            Objects.requireNonNull(renderTimes.get(rendering.format())).add(publisher.nanos() - begin);
        }
    }

    /** The same, but never renders: returns null if the cache has no current answer. */
    public @Nullable Answer ready(Query query, Rendering rendering) {
        ListVersion version = version(query, view(query));
        Rendered kept = answers.getIfPresent(new Key(query, rendering));
        return kept != null && version != null && kept.isOf(version) ? kept.answer : null;
    }

    /** A query without its regions. */
    private static Query plain(Query query) {
        return query instanceof Query.WithRegions with ? with.list() : query;
    }

    private RegistryView view(Query query) {
        if (query instanceof Query.WithRegions with) {
            return views.withRegions(with.namespace(), with.regions());
        }
        return query instanceof Query.Own ? publisher.own(query.namespace()) : views.forEureka(query.namespace());
    }

    /** Returns the part of the view that an answer depends on. The answer changes only if this object is replaced. */
    private static @Nullable ListVersion version(Query query, RegistryView view) {
        if (plain(query) instanceof Query.Delta) {
            return view;
        }
        return query instanceof Query.OneApplication one ? view.applications().get(one.name()) : view.applications();
    }

    /** Every change replaces this object. */
    ApplicationIndex applications() {
        return views.forEureka(Namespace.PUBLIC).applications();
    }

    /**
     * Replaces the cached full list in compressed JSON by a smaller encoding, unless {@code goOn} returns false. This can
     * take seconds, blocks no reader, and is discarded if the list changes meanwhile. Not thread-safe.
     */
    void recompress(BooleanSupplier goOn) {
        Rendered cached = answers.getIfPresent(FULL);
        Answer.Whole whole = cached == null ? null : cached.answer;
        if (cached == null
                || cached.recompressed
                || !cached.isOf(applications())
                || whole == null
                || whole.length() > Math.min(cacheBytes / 8, budget.capacity(Share.CACHED_ANSWERS) / 2)) {
            return;
        }
        byte[] original = whole.bytes().array();
        byte[] smaller = GzipRecompressor.recompress(original, goOn);
        if (smaller != null || goOn.getAsBoolean()) {
            Answer.Whole kept = new Answer.Whole(outsideHeap.hold(smaller == null ? original : smaller));
            answers.asMap().replace(FULL, cached, new Rendered(cached.version, kept, true));
        }
    }

    /** Whether {@link #recompress} has any work to do. */
    boolean canRecompress() {
        Rendered cached = answers.getIfPresent(FULL);
        return cached != null && !cached.recompressed && cached.isOf(applications());
    }

    /** How long it took to render the answers that no cache had. */
    public Map<Rendering.Format, TimeHistogram> renderTimes() {
        return Collections.unmodifiableMap(renderTimes);
    }

    public long renderings() {
        return renderTimes.values().stream().mapToLong(TimeHistogram::count).sum();
    }

    /** Renders the answer for one instance, with its latest renewal. */
    public byte[] instance(LiveInstance known, Rendering.Format format) {
        return format == Rendering.Format.XML
                ? EurekaXml.instance(instances.decode(outgoing(known)))
                : new JsonBytes(1_500)
                        .add("{\"instance\":")
                        .add(entity(known))
                        .add('}')
                        .toArray();
    }

    /** Renders one instance as a JSON object without a wrapper, for the items of a batch. */
    public byte[] entity(LiveInstance known) {
        return shownEntity(outgoing(known));
    }

    /** The same for an instance of a view, which needs no correction. */
    public byte[] shownEntity(LiveInstance shown) {
        JsonBytes json = new JsonBytes(1_500);
        instances.write(json, shown);
        return json.toArray();
    }

    /** Eureka servers get registered instances, which no view has corrected or freed from the mark of their report. */
    private static LiveInstance outgoing(LiveInstance known) {
        return StatusState.markOf(known.encoded()).isPresent()
                ? known.withEncoded(
                        EncodedInstance.of(StatusState.unmarked(known.encoded().instance())))
                : DataCenterCorrection.of(known);
    }

    /** All status overrides as a JSON object from instance id to status. */
    public byte[] overrides(Namespace namespace) {
        try (Grant grant = new Grant(budget)) {
            return RegistrySummary.overrides(views.current(namespace), grant);
        }
    }
}
