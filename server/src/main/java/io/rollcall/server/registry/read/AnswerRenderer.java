package io.rollcall.server.registry.read;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.model.StatusCounts;
import io.rollcall.client.model.Vips;
import io.rollcall.server.platform.memory.MappedList;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.registry.format.CompactJson;
import io.rollcall.server.registry.format.Content;
import io.rollcall.server.registry.format.EurekaXml;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.format.ListLayout;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.BlockCache;
import io.rollcall.server.registry.view.RegistryView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Renders answers from a view. {@link FullJson} writes the most common format; compact JSON and XML are rendered and
 * cached for each block. Thread-safe.
 */
final class AnswerRenderer {
    /** Java clients that read -1 would fetch the full list without end. */
    private static final String FULL_VERSION = "1";

    private static final String VIP_VERSION = "-1";
    private static final int MOST_KEPT_PLAIN = 1_000;

    private final InstanceJson instances;
    private final ViewPins pins;
    private final BlockCache compressed;
    private final FullJson fullJson;

    private final Cache<Block, byte[]> xml = perBlock();
    private final Cache<Block, byte[]> compactXml = perBlock();
    private final Cache<Block, byte[]> compactJson = perBlock();

    /** The content of a list, in any format. */
    private record Listing(String version, StatusCounts counts, Collection<List<Block>> applications) {}

    /**
     * @param blocks all that {@code content} keeps of the view
     * @param isWorthKeeping false if the answer is better streamed than rendered into memory
     */
    record Plan(Content content, PinnedList<Block> blocks, boolean isWorthKeeping) {}

    /** Caches nothing before the first {@link #trim}. */
    AnswerRenderer(InstanceJson instances, ViewPins pins, BlockCache compressed) {
        this.compressed = compressed;
        this.pins = pins;
        this.instances = instances;
        this.fullJson = new FullJson(instances, compressed);
    }

    private static Cache<Block, byte[]> perBlock() {
        return Caffeine.newBuilder()
                .weakKeys()
                .maximumWeight(0)
                .weigher((Block block, byte[] bytes) -> BlockCache.OVERHEAD_BYTES + bytes.length)
                .build();
    }

    /**
     * Limits the compressed blocks to half of {@code capacity} bytes, and the blocks in other formats to a quarter.
     * Returns what all of them take.
     */
    long trim(Supplier<Collection<RegistryView>> views, long capacity) {
        compressed.trim(views, capacity / 2);
        long used = 0;
        for (Cache<Block, byte[]> cache : List.of(compactJson, xml, compactXml)) {
            var eviction = cache.policy().eviction().orElseThrow();
            eviction.setMaximum(Math.max(0, capacity / 4 - used));
            used += eviction.weightedSize().orElseThrow();
        }
        return used + compressed.bytes();
    }

    Plan plan(Query query, Rendering rendering, RegistryView view) {
        boolean isXml = rendering.format() == Rendering.Format.XML;
        boolean isFullJson = !isXml && !rendering.compact();
        if (query instanceof Query.OneApplication one) {
            PinnedList<Block> blocks = pins.ofBlocks(
                    Objects.requireNonNull(view.applications().get(one.name())).blocks());
            if (isFullJson) {
                return new Plan(fullJson.application(blocks, rendering.gzip()), blocks, true);
            }
            ListLayout layout = isXml ? EurekaXml.application(rendering.compact()) : CompactJson.application();
            return new Plan(content(layout, List.of(blocks), rendering, false), blocks, true);
        }
        Listing listing = listing(query, view);
        String hash = listing.counts.appsHashCode();
        PinnedList<Block> blocks = pins.ofBlocks(
                listing.applications.stream().flatMap(List::stream).toList());
        List<List<Block>> applications = byApplication(blocks, listing);
        if (isFullJson) {
            boolean isWorthKeeping =
                    rendering.gzip() || query instanceof Query.VirtualAddress || size(listing) <= MOST_KEPT_PLAIN;
            return new Plan(
                    fullJson.list(listing.version, hash, applications, rendering.gzip()), blocks, isWorthKeeping);
        }
        ListLayout layout = isXml
                ? EurekaXml.list(listing.version, hash, rendering.compact())
                : CompactJson.list(listing.version, hash);
        return new Plan(content(layout, applications, rendering, query instanceof Query.All), blocks, true);
    }

    /** Divides the blocks of a listing again, without another reference to them. */
    private static List<List<Block>> byApplication(List<Block> blocks, Listing listing) {
        List<List<Block>> applications = new ArrayList<>();
        int from = 0;
        for (List<Block> application : listing.applications) {
            applications.add(blocks.subList(from, from + application.size()));
            from += application.size();
        }
        return applications;
    }

    private static int size(Listing listing) {
        return listing.applications.stream()
                .flatMap(List::stream)
                .mapToInt(Block::size)
                .sum();
    }

    private static Listing listing(Query query, RegistryView view) {
        if (query instanceof Query.VirtualAddress address) {
            List<List<Block>> found = view.matching(shown -> Vips.contains(
                    address.secure()
                            ? shown.encoded().secureVips()
                            : shown.encoded().vips(),
                    address.vip()));
            StatusCounts counts = found.stream()
                    .flatMap(List::stream)
                    .map(Block::counts)
                    .reduce(StatusCounts.ZERO, (sum, next) -> sum.replaced(StatusCounts.ZERO, next));
            return new Listing(VIP_VERSION, counts, found);
        }
        return query instanceof Query.Delta
                ? new Listing(
                        Long.toString(view.version()),
                        view.applications().counts(),
                        view.recent().blocks().values())
                : new Listing(
                        FULL_VERSION,
                        view.applications().counts(),
                        view.applications().all().stream()
                                .map(ApplicationView::blocks)
                                .toList());
    }

    private Content content(
            ListLayout layout, Collection<List<Block>> applications, Rendering rendering, boolean keepsBlocks) {
        Function<Block, byte[]> render =
                block -> layout.instances().apply(new MappedList<>(block.instances(), instances::decode));
        Cache<Block, byte[]> cache =
                rendering.format() == Rendering.Format.JSON ? compactJson : rendering.compact() ? compactXml : xml;
        Content plain = out -> layout.write(
                out, applications, Block::application, keepsBlocks ? block -> cache.get(block, render) : render);
        return rendering.gzip() ? plain.gzipped() : plain;
    }
}
