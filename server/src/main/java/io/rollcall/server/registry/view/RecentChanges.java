package io.rollcall.server.registry.view;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.registry.view.changes.ChangeTimes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The instances that changed in the last minutes, each in its current state. They are stored in {@link Block}s, as in a
 * full list, so that a further change renders only one block again. {@link ChangeTimes} has their times.
 *
 * @param gone removed instances; none of them is also in {@code shown}
 */
public record RecentChanges(ApplicationIndex gone, ApplicationIndex shown) {
    static final RecentChanges NONE = new RecentChanges(ApplicationIndex.EMPTY, ApplicationIndex.EMPTY);

    /**
     * Returns a copy with further changes. While every instance of the registry has changed recently, as on a new node,
     * {@code shown} and the registry are one object, and only one of them is built and rendered.
     *
     * @param before all instances without the changes
     * @param after all instances with the changes
     */
    RecentChanges with(ChangeBatch batch, ApplicationIndex before, ApplicationIndex after) {
        return new RecentChanges(
                gone.without(ChangeBatch.ids(batch.shown(), gone)).with(batch.gone()),
                shown == before
                        ? after
                        : shown.without(ChangeBatch.ids(batch.gone(), shown)).with(batch.shown()));
    }

    RecentChanges without(Collection<InstanceKey> keys) {
        Map<String, Set<String>> ids = ChangeBatch.ids(keys);
        return new RecentChanges(gone.without(ids), shown.without(ids));
    }

    /**
     * Returns the changed instances of one row by application, removed ones first. The npm client applies a delta in order and
     * identifies instances by host and port. If a new instance took over the address of an old one, a later removal
     * would delete the new one.
     *
     * <p>The keys include the namespace, so the two sides of a switch are separate applications in the delta. After the
     * removal of its last instance, Netflix's client adopts the delta's application as a whole, also removed instances.
     */
    public List<List<Block>> inRow(int row) {
        Map<String, List<Block>> blocks = new LinkedHashMap<>();
        for (ApplicationIndex index : List.of(gone, shown)) {
            for (ApplicationView application : index.inRow(row)) {
                blocks.computeIfAbsent(application.name(), unseen -> new ArrayList<>())
                        .addAll(application.blocks());
            }
        }
        return List.copyOf(blocks.values());
    }
}
