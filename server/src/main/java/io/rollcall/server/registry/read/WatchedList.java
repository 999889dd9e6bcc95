package io.rollcall.server.registry.read;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.registry.view.ApplicationChange;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A list together with the keys in which it differs from the previous one. The keys are found by comparing the two
 * lists, so no change can be missed, whatever its cause.
 *
 * @param changed the keys of the changed instances. They carry the list's namespace, even for borrowed instances
 * @param digest the list's {@link CallerList#digest} if the list is {@linkplain CallerList#isDerived derived}. Otherwise a
 *     hash of its skipped instances, because no write stream explains those either
 */
public record WatchedList(CallerList list, Set<InstanceKey> changed, long digest, FollowedList followed) {
    public static WatchedList first(CallerList list, Predicate<String> isFollowed) {
        return new WatchedList(list, Set.of(), digestOf(list), new FollowedList(list, isFollowed));
    }

    /** Returns the {@code WatchedList} of a later list. The cost is proportional to the changed applications. */
    public WatchedList next(CallerList later, Predicate<String> isFollowed) {
        List<ApplicationChange> changes = later.changesSince(list);
        Set<InstanceKey> keys = new LinkedHashSet<>();
        for (ApplicationChange change : changes) {
            String application = later.namespace().stored(change.name());
            change.ids().forEach(id -> keys.add(new InstanceKey(application, id)));
        }
        return new WatchedList(later, keys, digestOf(later, changes), followed.next(later, changes, isFollowed));
    }

    private long digestOf(CallerList later, List<ApplicationChange> changes) {
        return later.isDerived() && digest == 0
                ? digestOf(later)
                : digest
                        + changes.stream()
                                .mapToLong(change -> change.difference(hashOf(later)))
                                .sum();
    }

    private static long digestOf(CallerList list) {
        return list.index().all().stream().mapToLong(hashOf(list)).sum();
    }

    private static ToLongFunction<ApplicationView> hashOf(CallerList list) {
        return list.isDerived() ? ApplicationView::digest : ApplicationView::skipDigest;
    }

    /** The upper 63 bits of the digest. Watch tokens and the {@link ChangeLog} identify this list by them. */
    public long hash() {
        return digest >>> 1;
    }
}
