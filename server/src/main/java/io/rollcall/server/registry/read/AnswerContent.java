package io.rollcall.server.registry.read;

import io.rollcall.client.model.Vips;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.RecentChanges;
import io.rollcall.server.registry.view.RegistryView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances of an answer, in any format. For a list or a delta, the factory visits no application.
 *
 * @param version Eureka's {@code versions__delta}
 * @param rows as many for each answer to the same query
 */
record AnswerContent(String version, StatusCounts counts, List<Row> rows) {

    /** Java clients that read -1 would fetch the full list without end. */
    private static final String FULL_VERSION = "1";

    private static final String VIP_VERSION = "-1";

    /**
     * Consecutive applications. Their blocks stay the same as long as both versions are the same objects.
     *
     * @param applications returns the blocks of each application, at least one
     */
    record Row(@Nullable Object version, @Nullable Object removedVersion, Supplier<List<List<Block>>> applications) {}

    static AnswerContent all(ApplicationIndex index) {
        return ofIndex(
                FULL_VERSION,
                index,
                row -> new Row(
                        index.versionOfRow(row),
                        null,
                        () -> index.inRow(row).stream()
                                .map(ApplicationView::blocks)
                                .toList()));
    }

    static AnswerContent delta(RegistryView view) {
        RecentChanges recent = view.recent();
        return ofIndex(
                Long.toString(view.version()),
                view.applications(),
                row -> new Row(
                        recent.shown().versionOfRow(row), recent.gone().versionOfRow(row), () -> recent.inRow(row)));
    }

    private static AnswerContent ofIndex(String version, ApplicationIndex index, IntFunction<Row> row) {
        return new AnswerContent(
                version,
                index.counts(),
                IntStream.range(0, ApplicationIndex.ROWS).mapToObj(row).toList());
    }

    static AnswerContent of(ApplicationView application) {
        return new AnswerContent(
                FULL_VERSION,
                application.counts(),
                List.of(new Row(application, null, () -> List.of(application.blocks()))));
    }

    /** @param candidates at least the applications of {@code index} that have the address */
    static AnswerContent of(Query.VirtualAddress address, ApplicationIndex index, List<ApplicationView> candidates) {
        List<List<Block>> found = new ArrayList<>();
        StatusCounts counts = StatusCounts.ZERO;
        for (ApplicationView application : candidates) {
            List<Block> blocks = application.blocks().stream()
                    .flatMap(block -> Stream.ofNullable(block.selection(shown -> Vips.contains(
                            address.secure()
                                    ? shown.encoded().secureVips()
                                    : shown.encoded().vips(),
                            address.vip()))))
                    .toList();
            for (Block block : blocks) {
                counts = counts.replaced(StatusCounts.ZERO, block.counts());
            }
            if (!blocks.isEmpty()) {
                found.add(blocks);
            }
        }
        return new AnswerContent(VIP_VERSION, counts, List.of(new Row(index, null, () -> found)));
    }

    List<List<Block>> applications() {
        return rows.stream().flatMap(row -> row.applications.get().stream()).toList();
    }
}
