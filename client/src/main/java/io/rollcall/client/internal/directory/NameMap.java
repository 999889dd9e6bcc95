package io.rollcall.client.internal.directory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map that is sorted by name. It consists of pages, so that a change copies only one page and the list of
 * pages.
 */
public final class NameMap<V> {
    private static final int MAX_PAGE_SIZE = 64;

    private final Comparator<String> order;

    /** The pages, sorted by name. No page is empty. */
    private final List<Page<V>> pages;

    /** Computed on first use. */
    private volatile @Nullable NavigableSet<String> names;

    private record Page<V>(String first, SortedMap<String, V> entries) {}

    NameMap(Comparator<String> order) {
        this(order, List.of());
    }

    private NameMap(Comparator<String> order, List<Page<V>> pages) {
        this.order = order;
        this.pages = pages;
    }

    /** Returns the value of a name, or {@code absent}, without allocating memory. */
    V getOrDefault(String name, V absent) {
        return pages.isEmpty() ? absent : pages.get(place(name)).entries.getOrDefault(name, absent);
    }

    /** The index of the page that has a name or would receive it. */
    private int place(String name) {
        int low = 0;
        int high = pages.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (order.compare(name, pages.get(middle).first) < 0) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        return low;
    }

    /** Returns a copy with the changes applied. A name is removed if its new value matches {@code isEmpty}. */
    NameMap<V> with(Map<String, V> changed, Predicate<V> isEmpty) {
        // Process the pages from last to first, so that splitting a page does not shift the indexes of the remaining
        // ones.
        Map<Integer, SortedMap<String, V>> copies = new TreeMap<>(Comparator.reverseOrder());
        changed.forEach((name, value) -> copies.computeIfAbsent(
                        place(name),
                        at -> pages.isEmpty() ? new TreeMap<>(order) : new TreeMap<>(pages.get(at).entries))
                .compute(name, (same, before) -> isEmpty.test(value) ? null : value));
        List<Page<V>> next = new ArrayList<>(pages);
        copies.forEach((at, entries) -> {
            List<Page<V>> replaced = next.subList(at, Math.min(at + 1, next.size()));
            replaced.clear();
            addPages(entries, replaced);
        });
        return new NameMap<>(order, next);
    }

    private static <V> void addPages(SortedMap<String, V> entries, List<Page<V>> to) {
        if (entries.size() > MAX_PAGE_SIZE) {
            String middle = List.copyOf(entries.keySet()).get(entries.size() / 2);
            addPages(new TreeMap<>(entries.headMap(middle)), to);
            addPages(new TreeMap<>(entries.tailMap(middle)), to);
        } else if (!entries.isEmpty()) {
            to.add(new Page<>(entries.firstKey(), entries));
        }
    }

    public void forEach(BiConsumer<String, V> action) {
        pages.forEach(page -> page.entries.forEach(action));
    }

    /** Like {@link #forEach}, but skips the pages that another map has too. */
    @SuppressWarnings("ReferenceEquality") // pages are immutable, so a change has a new identity
    void forEachUnshared(NameMap<V> other, BiConsumer<String, V> action) {
        int at = 0;
        for (Page<V> page : pages) {
            if (at >= other.pages.size() || other.pages.get(at) != page) {
                at = other.place(page.first);
            }
            if (other.pages.isEmpty() || other.pages.get(at) != page) {
                page.entries.forEach(action);
            }
            at++;
        }
    }

    /** Returns all names as an unmodifiable set, in natural order. */
    public NavigableSet<String> names() {
        NavigableSet<String> known = names;
        if (known == null) {
            NavigableSet<String> all = new TreeSet<>();
            forEach((name, value) -> all.add(name));
            known = Collections.unmodifiableNavigableSet(all);
            names = known;
        }
        return known;
    }
}
