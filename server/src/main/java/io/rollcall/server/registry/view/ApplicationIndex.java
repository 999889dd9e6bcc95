package io.rollcall.server.registry.view;

import io.rollcall.client.model.StatusCounts;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable hash table of applications by name. It has two levels, so that a change copies only the array of rows
 * and one short row. A change of an application keeps its place in the order.
 *
 * <p>Look-ups ignore the namespace of a name, so that an index can hold borrowed applications.
 */
public final class ApplicationIndex implements ListVersion {
    public static final int ROWS = 256;

    private static final ApplicationView[] NONE = {};

    public static final ApplicationIndex EMPTY = new ApplicationIndex(
            Collections.nCopies(ROWS, NONE).toArray(ApplicationView[][]::new), StatusCounts.ZERO, 0);

    private final ApplicationView[][] rows;
    private final StatusCounts counts;
    private final int size;

    private ApplicationIndex(ApplicationView[][] rows, StatusCounts counts, int size) {
        this.rows = rows;
        this.counts = counts;
        this.size = size;
    }

    /** The number of applications. */
    public int size() {
        return size;
    }

    public StatusCounts counts() {
        return counts;
    }

    /** An object that each change in a row replaces; null if the row is empty. It keeps the row's instances in memory. */
    public @Nullable Object versionOfRow(int row) {
        return rows[row].length == 0 ? null : rows[row];
    }

    public List<ApplicationView> inRow(int row) {
        return List.of(rows[row]);
    }

    public static int row(String name) {
        int hash = Namespace.shown(name).hashCode();
        return (hash ^ (hash >>> 8) ^ (hash >>> 16)) & (ROWS - 1);
    }

    public @Nullable ApplicationView get(String name) {
        String shown = Namespace.shown(name);
        for (ApplicationView application : rows[row(name)]) {
            if (application.shownName().equals(shown)) {
                return application;
            }
        }
        return null;
    }

    /**
     * Returns a copy with instances added or replaced.
     *
     * @param changed by application, sorted by id
     */
    ApplicationIndex with(Map<String, List<LiveInstance>> changed) {
        return replaced(changed.keySet(), (name, before) -> {
            List<LiveInstance> instances = Objects.requireNonNull(changed.get(name));
            return before == null ? ApplicationView.of(instances) : before.with(instances);
        });
    }

    /** Returns a copy without instances that are given by application. */
    ApplicationIndex without(Map<String, Set<String>> ids) {
        return replaced(
                ids.keySet(),
                (name, before) -> before == null ? null : before.without(Objects.requireNonNull(ids.get(name))));
    }

    @SuppressWarnings("ReferenceEquality") // views are immutable, so a change has a new identity
    public ApplicationIndex replaced(
            Set<String> names, BiFunction<String, @Nullable ApplicationView, @Nullable ApplicationView> change) {
        ApplicationView[][] next = rows.clone();
        StatusCounts nextCounts = counts;
        int nextSize = size;
        for (String name : names) {
            ApplicationView before = get(name);
            ApplicationView after = change.apply(name, before);
            if (after != before) {
                next[row(name)] = replaced(next[row(name)], before, after);
                nextCounts = nextCounts.replaced(counts(before), counts(after));
                nextSize += (after == null ? 0 : 1) - (before == null ? 0 : 1);
            }
        }
        return new ApplicationIndex(next, nextCounts, nextSize);
    }

    private static ApplicationView[] replaced(
            ApplicationView[] row, @Nullable ApplicationView before, @Nullable ApplicationView after) {
        if (before != null && after != null) {
            ApplicationView[] next = row.clone();
            next[Arrays.asList(row).indexOf(before)] = after;
            return next;
        }
        List<ApplicationView> applications = new ArrayList<>(List.of(row));
        int place = before == null ? applications.size() : applications.indexOf(before);
        if (before != null) {
            applications.remove(place);
        }
        if (after != null) {
            applications.add(place, after);
        }
        return applications.toArray(NONE);
    }

    private static StatusCounts counts(@Nullable ApplicationView application) {
        return application == null ? StatusCounts.ZERO : application.counts();
    }

    public List<ApplicationView> all() {
        List<ApplicationView> all = new ArrayList<>();
        for (ApplicationView[] row : rows) {
            Collections.addAll(all, row);
        }
        return all;
    }

    /** The names without the namespace. */
    public List<String> names() {
        return all().stream().map(ApplicationView::shownName).toList();
    }

    /** Whether both have the same objects in the same order. */
    public boolean hasSame(ApplicationIndex other) {
        return Arrays.deepEquals(rows, other.rows);
    }

    /** Passes on each instance that {@code other} lacks, or has in another version. Skips the parts that both share. */
    @SuppressWarnings("ReferenceEquality") // views are immutable, so a change has a new identity
    public void forEachNotIn(ApplicationIndex other, Consumer<LiveInstance> action) {
        for (int row = 0; row < ROWS; row++) {
            for (ApplicationView ours : Arrays.equals(rows[row], other.rows[row]) ? NONE : rows[row]) {
                ApplicationView theirs = other.get(ours.name());
                if (theirs != ours) {
                    ours.blocks().stream()
                            .filter(block -> theirs == null || !theirs.has(block))
                            .flatMap(block -> block.instances().stream())
                            .filter(shown ->
                                    theirs == null || theirs.get(shown.key().id()) != shown)
                            .forEach(action);
                }
            }
        }
    }
}
