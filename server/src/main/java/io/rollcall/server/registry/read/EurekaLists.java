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
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.EurekaXml;
import io.rollcall.server.registry.format.GzipRecompressor;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.format.InstanceJson.Renewed;
import io.rollcall.server.registry.format.JsonBytes;
import io.rollcall.server.registry.format.ListLayout;
import io.rollcall.server.registry.format.Pieces;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.ListVersion;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Renders lists and instances in Eureka's formats. An answer is cached for each query and format. After a change, the next
 * read renders only the changed {@link AnswerSegment}s again, so an answer shows each write that preceded its request. An answer
 * for which the heap budget has no room is rendered while it is sent. Thread-safe.
 */
public final class EurekaLists {

    /** The time of arrival of a read that has not waited. */
    public static final long NOW = Long.MAX_VALUE;

    /** Plain JSON is hardly more than a copy of the statements, so a list with more instances is not cached. */
    private static final int MOST_KEPT_PLAIN = 1_000;

    private static final Key FULL = new Key(Query.ALL, new Rendering(Rendering.Format.JSON, false, true));
    private static final Rendering PLAIN_JSON = new Rendering(Rendering.Format.JSON, false, false);

    private final ViewPublisher publisher;
    private final ComposedViews views;
    private final InstanceJson instances;
    private final ViewPins pins;
    private final VipIndex vips;
    private final Cache<Key, Rendered> answers;
    private final HeapBudget budget;
    private final long cacheBytes;
    private final OutsideHeap outsideHeap = new OutsideHeap();
    private final Map<Rendering.Format, TimeHistogram> renderTimes = new EnumMap<>(Rendering.Format.class);

    /** The cache's limit and size in bytes at the last {@link #trim}. */
    private volatile long maxBytes;

    private volatile long usedBytes;

    private record Key(Query query, Rendering rendering) {}

    /**
     * The version is weak, because a rarely requested answer would otherwise keep a whole old view in memory.
     *
     * @param begunNanos the answer has all changes before this time
     * @param answer null if it must be streamed
     * @param rows empty without an answer
     */
    private record Rendered(
            WeakReference<ListVersion> version,
            long begunNanos,
            Answer.@Nullable InMemory answer,
            List<RenderedRow> rows,
            boolean recompressed) {

        boolean isOf(ListVersion current) {
            return version.refersTo(current);
        }

        long heapBytes() {
            long bytes = answer instanceof Answer.Whole whole ? whole.length() : 0;
            for (RenderedRow row : rows) {
                bytes += Integer.BYTES + row.heapBytes();
            }
            return bytes;
        }
    }

    /** Caches nothing before the first {@link #trim}. */
    EurekaLists(
            ViewPublisher publisher,
            ComposedViews views,
            InstanceJson instances,
            ViewPins pins,
            VipIndex vips,
            long cacheBytes) {
        this.publisher = publisher;
        this.views = views;
        this.instances = instances;
        this.pins = pins;
        this.vips = vips;
        this.cacheBytes = cacheBytes;
        this.budget = publisher.budget();
        for (Rendering.Format format : Rendering.Format.values()) {
            renderTimes.put(format, new TimeHistogram());
        }
        // The cache's upkeep after some reads costs less than waking another thread for it.
        this.answers = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(0)
                .weigher((Key key, Rendered rendered) -> weight(key.query, rendered.heapBytes()))
                .build();
        budget.report(Share.CACHED_ANSWERS, this::bytes);
    }

    long bytes() {
        return usedBytes;
    }

    /** Fits the answers to the bytes that all other users of their share leave. */
    void trim(long room) {
        var eviction = answers.policy().eviction().orElseThrow();
        maxBytes = Math.min(cacheBytes, Math.max(0, room));
        eviction.setMaximum(maxBytes);
        usedBytes = eviction.weightedSize().orElseThrow();
    }

    /** Approximate memory of a cached answer. It includes the query, because clients choose its length. */
    static int weight(Query query, long answerBytes) {
        int name = query instanceof Query.VirtualAddress address
                ? 2 * address.vip().length()
                : 0;
        return (int) Math.min(
                Integer.MAX_VALUE,
                300L + name + (query.namespace().isPublic() ? 0 : 2 * Namespace.MAX_LENGTH) + answerBytes);
    }

    /** Returns the current answer to a query, or null if the application does not exist. */
    public @Nullable Answer read(Query query, Rendering rendering) {
        return read(query, rendering, NOW);
    }

    /**
     * The same for a read that has waited. It takes any answer that was begun after its arrival, so that waiting readers
     * share one rendering, however often the registry changes.
     *
     * @param arrivedNanos by the clock of the {@link ViewPublisher}
     */
    public @Nullable Answer read(Query query, Rendering rendering, long arrivedNanos) {
        Key key = new Key(query, rendering);
        Rendered made = answers.getIfPresent(key);
        if (made == null || !serves(made, query, arrivedNanos)) {
            // One thread renders, and the others wait for its result.
            made = answers.asMap()
                    .compute(
                            key,
                            (_, other) ->
                                    other != null && serves(other, query, arrivedNanos) ? other : render(key, other));
        }
        if (made != null && made.answer != null) {
            return made.answer;
        }
        return version(query, view(query)) == null ? null : out -> stream(key, out);
    }

    private boolean serves(Rendered known, Query query, long arrivedNanos) {
        if (known.begunNanos > arrivedNanos) {
            return true;
        }
        ListVersion current = version(query, view(query));
        return current != null && known.isOf(current);
    }

    /** Returns null if the application does not exist. */
    private @Nullable Rendered render(Key key, @Nullable Rendered earlier) {
        long begin = publisher.nanos();
        RegistryView view = view(key.query);
        ListVersion current = version(key.query, view);
        if (current == null) {
            return null;
        }
        WeakReference<ListVersion> version = new WeakReference<>(current);
        List<RenderedRow> known = earlier == null ? List.of() : earlier.rows;
        try (Grant grant = new Grant(budget)) {
            if (key.rendering.equals(PLAIN_JSON) && listedInstances(key.query, view) > MOST_KEPT_PLAIN) {
                return new Rendered(version, begin, null, List.of(), false);
            }
            // A slow client keeps the answer in memory after the cache has dropped it.
            long limit = Math.min(Math.min(maxBytes, budget.capacity(Share.READS)), budget.heapBytes() / 16);
            AnswerCollector collector = new AnswerCollector(grant, limit);
            AnswerContent content = content(key.query, view);
            AnswerRenderer renderer =
                    new AnswerRenderer(instances, layout(key, content), key.rendering.gzip(), collector);
            List<RenderedRow> rows = new ArrayList<>(content.rows().size());
            for (AnswerContent.Row row : content.rows()) {
                RenderedRow before = known.isEmpty() ? RenderedRow.EMPTY : known.get(rows.size());
                rows.add(before.addTo(renderer, row, collector));
            }
            renderer.end();
            return new Rendered(version, begin, collector.answer(), rows, false);
        } catch (AnswerCollector.MustStreamException noRoom) {
            // If other reads have taken the room, the next read tries again.
            return noRoom.isTooLarge
                    ? new Rendered(version, begin, null, List.of(), false)
                    : new Rendered(new WeakReference<>(null), Long.MIN_VALUE, null, known, false);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        } finally {
            Objects.requireNonNull(renderTimes.get(key.rendering.format())).add(publisher.nanos() - begin);
        }
    }

    /** The size of a list or a delta; 0 for other answers. */
    private static int listedInstances(Query query, RegistryView view) {
        if (plain(query) instanceof Query.Delta) {
            return view.recent().shown().counts().total()
                    + view.recent().gone().counts().total();
        }
        return query instanceof Query.OneApplication || query instanceof Query.VirtualAddress
                ? 0
                : view.applications().counts().total();
    }

    private AnswerContent content(Query query, RegistryView view) {
        ApplicationIndex applications = view.applications();
        if (query instanceof Query.OneApplication one) {
            return AnswerContent.of(Objects.requireNonNull(applications.get(one.name())));
        }
        if (query instanceof Query.VirtualAddress address) {
            return AnswerContent.of(address, applications, vips.candidates(applications, address));
        }
        return plain(query) instanceof Query.Delta ? AnswerContent.delta(view) : AnswerContent.all(applications);
    }

    private ListLayout<Renewed> layout(Key key, AnswerContent content) {
        return AnswerRenderer.layout(key.query, key.rendering, content, instances);
    }

    /** All that a streamed answer keeps of the view. */
    private record Pinned(ListLayout<Renewed> layout, PinnedList<Block> blocks, BitSet firsts) {}

    /** Takes the view only now, so that an answer keeps none while it waits for a thread. */
    private void stream(Key key, OutputStream out) throws IOException {
        Pinned pinned = pinCurrent(key);
        BlockRun run = new BlockRun(pinned.blocks, pinned.firsts);
        pinned.blocks.whilePinned(() -> {
            AnswerRenderer renderer = new AnswerRenderer(instances, pinned.layout, key.rendering.gzip(), out::write);
            for (int from = 0, to; from < run.blocks().size(); from = to) {
                to = run.endOfSegment(from);
                renderer.add(renderer.render(run, from, to, null));
            }
            renderer.end();
        });
    }

    /** In its own method, so that the stack of a waiting thread has no reference to the view. */
    private Pinned pinCurrent(Key key) {
        RegistryView view = view(key.query);
        if (version(key.query, view) == null) {
            throw new ProblemException(ProblemCode.NO_SUCH_APPLICATION, "its last instance has just left");
        }
        AnswerContent content = content(key.query, view);
        BlockRun run = BlockRun.of(content.applications());
        return new Pinned(layout(key, content), pins.ofBlocks(run.blocks()), run.firsts());
    }

    /** Like {@link #read}, but never renders: returns null if the cache has no current answer. */
    public Answer.@Nullable InMemory ready(Query query, Rendering rendering) {
        Rendered kept = answers.getIfPresent(new Key(query, rendering));
        return kept != null && serves(kept, query, NOW) ? kept.answer : null;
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
        if (cached == null || cached.recompressed || cached.answer == null || !cached.isOf(applications())) {
            return;
        }
        if (cached.heapBytes() > Math.min(cacheBytes / 8, maxBytes / 2)) {
            return;
        }
        byte[] original = cached.answer instanceof Answer.InPieces large
                ? Pieces.join(large.pieces())
                : ((Answer.Whole) cached.answer).bytes().array();
        byte[] smaller = GzipRecompressor.recompress(original, goOn);
        if (smaller != null || goOn.getAsBoolean()) {
            Answer.Whole kept = new Answer.Whole(outsideHeap.hold(smaller == null ? original : smaller));
            answers.asMap()
                    .replace(FULL, cached, new Rendered(cached.version, cached.begunNanos, kept, cached.rows, true));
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
                ? EurekaXml.instance(instances.renewed(outgoing(known)).decoded())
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
        instances.write(json, instances.renewed(shown));
        return json.toArray();
    }

    /** Eureka servers get registered instances, which no view has corrected or freed from the mark of their report. */
    private static LiveInstance outgoing(LiveInstance known) {
        return StatusState.markOf(known.encoded()).isPresent()
                ? known.withEncoded(
                        EncodedInstance.of(StatusState.unmarked(known.encoded().instance())))
                : known;
    }

    /** All status overrides as a JSON object from instance id to status. */
    public byte[] overrides(Namespace namespace) {
        try (Grant grant = new Grant(budget)) {
            return RegistrySummary.overrides(views.current(namespace), grant);
        }
    }
}
