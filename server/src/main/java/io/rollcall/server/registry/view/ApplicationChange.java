package io.rollcall.server.registry.view;

import io.rollcall.replication.replica.state.LiveInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One application in two versions of a list. The two may come from different sources, for example after a failover. A
 * version is null if its list does not have the application.
 *
 * @param name the application's name without the namespace
 */
public record ApplicationChange(
        String name,
        @Nullable ApplicationView before,
        @Nullable ApplicationView now) {
    /**
     * The ids of the instances that differ. Removals come last, so that a watcher's list is never empty while a
     * failover arrives in several frames.
     */
    public List<String> ids() {
        return ids(before, now);
    }

    public static List<String> ids(@Nullable ApplicationView before, @Nullable ApplicationView now) {
        List<LiveInstance> earlier = new ArrayList<>();
        List<LiveInstance> later = new ArrayList<>();
        SortedLists.forEachDifference(blocks(before), blocks(now), Block::firstId, (was, is) -> {
            earlier.addAll(was == null ? List.of() : was.instances());
            later.addAll(is == null ? List.of() : is.instances());
        });
        List<String> ids = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        SortedLists.forEachDifference(earlier, later, shown -> shown.key().id(), (was, is) -> {
            if (is != null) {
                ids.add(is.key().id());
            } else if (was != null) {
                removed.add(was.key().id());
            }
        });
        ids.addAll(removed);
        return ids;
    }

    private static List<Block> blocks(@Nullable ApplicationView application) {
        return application == null ? List.of() : application.blocks();
    }

    /** The amount by which this change raises the sum of a hash over all applications. */
    public long difference(ToLongFunction<ApplicationView> hash) {
        return (now == null ? 0 : hash.applyAsLong(now)) - (before == null ? 0 : hash.applyAsLong(before));
    }
}
