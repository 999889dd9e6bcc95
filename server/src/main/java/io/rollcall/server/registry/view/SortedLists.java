package io.rollcall.server.registry.view;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compares two versions of a sorted list. It reads no element that both share, so a small change costs little. */
final class SortedLists {
    private SortedLists() {}

    /** Calls the action with the old and the new element of each changed key. A missing element is null. */
    @SuppressWarnings("ReferenceEquality") // the elements are immutable, so a change has a new identity
    static <T> void forEachDifference(
            List<T> before, List<T> now, Function<T, String> key, BiConsumer<@Nullable T, @Nullable T> action) {
        int beforeAt = 0;
        int nowAt = 0;
        while (beforeAt < before.size() && nowAt < now.size()) {
            T was = before.get(beforeAt);
            T is = now.get(nowAt);
            int order = was == is ? 0 : key.apply(was).compareTo(key.apply(is));
            if (was != is) {
                action.accept(order <= 0 ? was : null, order >= 0 ? is : null);
            }
            beforeAt += order <= 0 ? 1 : 0;
            nowAt += order >= 0 ? 1 : 0;
        }
        before.subList(beforeAt, before.size()).forEach(was -> action.accept(was, null));
        now.subList(nowAt, now.size()).forEach(is -> action.accept(null, is));
    }
}
