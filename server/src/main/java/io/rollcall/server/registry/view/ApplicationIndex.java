package io.rollcall.server.registry.view;

import io.rollcall.client.model.internal.StatusCounts;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable hash table of applications by name. It has two levels, so that a change copies only the array of rows
 * and one short row. Each row is sorted by name.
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

    /**
     * An object whose identity changes with each change of a row; null if the row is empty. A reference to it keeps the
     * row's instances in memory.
     */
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
        ApplicationView[] row = rows[row(shown)];
        int place = place(row, shown);
        return place < 0 ? null : row[place];
    }

    private static int place(ApplicationView[] row, String shownName) {
        return Block.find(shownName, row.length, at -> row[at].shownName());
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
    ApplicationIndex replaced(
            Set<String> names, BiFunction<String, @Nullable ApplicationView, @Nullable ApplicationView> change) {
        ApplicationView[][] next = rows.clone();
        StatusCounts nextCounts = counts;
        int nextSize = size;
        for (String name : names) {
            ApplicationView before = get(name);
            ApplicationView after = change.apply(name, before);
            if (after != before) {
                String shown = Namespace.shown(name);
                next[row(shown)] = replaced(next[row(shown)], shown, after);
                nextCounts = nextCounts.replaced(counts(before), counts(after));
                nextSize += (after == null ? 0 : 1) - (before == null ? 0 : 1);
            }
        }
        return new ApplicationIndex(next, nextCounts, nextSize);
    }

    private static ApplicationView[] replaced(
            ApplicationView[] row, String shownName, @Nullable ApplicationView after) {
        int place = place(row, shownName);
        if (place >= 0 && after != null) {
            ApplicationView[] next = row.clone();
            next[place] = after;
            return next;
        }
        List<ApplicationView> applications = new ArrayList<>(List.of(row));
        if (after == null) {
            applications.remove(place);
        } else {
            applications.add(-place - 1, after);
        }
        return applications.toArray(NONE);
    }

    /**
     * Returns an index in which the named applications are replaced by their {@code versions}. Returns this index if
     * none of them differs, so that cached lists stay valid.
     *
     * @param similar an index whose rows are reused where they are equal, to save memory
     */
    ApplicationIndex replaced(
            Set<String> shownNames, Function<String, @Nullable ApplicationView> versions, ApplicationIndex similar) {
        ApplicationIndex next = replaced(shownNames, (name, before) -> versions.apply(name));
        for (String name : shownNames) {
            int row = row(name);
            if (Arrays.equals(next.rows[row], similar.rows[row])) {
                next.rows[row] = similar.rows[row];
            }
        }
        return Arrays.deepEquals(rows, next.rows) ? this : next;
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

    /** The applications that differ from those of another index. It skips the rows that both share. */
    @SuppressWarnings("ReferenceEquality") // rows are immutable, so a change has a new identity
    public List<ApplicationChange> changesSince(ApplicationIndex before) {
        if (before == this) {
            return List.of();
        }
        List<ApplicationChange> changes = new ArrayList<>();
        for (int row = 0; row < ROWS; row++) {
            if (rows[row] != before.rows[row]) {
                SortedLists.forEachDifference(
                        Arrays.asList(before.rows[row]),
                        Arrays.asList(rows[row]),
                        ApplicationView::shownName,
                        (was, is) -> changes.add(new ApplicationChange(
                                Objects.requireNonNull(is == null ? was : is).shownName(), was, is)));
            }
        }
        return Collections.unmodifiableList(changes);
    }
}
