package io.rollcall.client.model;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A small map in one array. It needs about a quarter of the heap of a {@link LinkedHashMap}. Immutable. */
final class Pairs extends AbstractMap<String, String> implements Serializable {
    private static final long serialVersionUID = 1L;

    /** A look-up compares each key, so larger maps use a hash table. */
    private static final int MAX_PAIRS = 32;

    /** Each key is followed by its value. */
    private final String[] texts;

    private Pairs(Map<String, String> given) {
        List<String> copied = new ArrayList<>(2 * given.size());
        given.forEach((key, value) -> {
            copied.add(key);
            copied.add(value);
        });
        texts = copied.toArray(new String[copied.size()]);
    }

    /** Returns an unmodifiable copy. It keeps the order of the entries, because answers show them in that order. */
    static Map<String, String> copyOf(Map<String, String> given) {
        if (given.isEmpty()) {
            return Map.of();
        }
        return Collections.unmodifiableMap(given.size() > MAX_PAIRS ? new LinkedHashMap<>(given) : new Pairs(given));
    }

    private int indexOf(@Nullable Object key) {
        for (int i = 0; i < texts.length; i += 2) {
            if (Objects.equals(key, texts[i])) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public @Nullable String get(@Nullable Object key) {
        int index = indexOf(key);
        return index < 0 ? null : texts[index + 1];
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return indexOf(key) >= 0;
    }

    @Override
    public int size() {
        return texts.length / 2;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super String> action) {
        for (int i = 0; i < texts.length; i += 2) {
            action.accept(texts[i], texts[i + 1]);
        }
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return Pairs.this.size();
            }

            @Override
            public Iterator<Entry<String, String>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, String>> {
        private int next;

        @Override
        public boolean hasNext() {
            return next < texts.length;
        }

        @Override
        public Entry<String, String> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            next += 2;
            return new SimpleImmutableEntry<>(texts[next - 2], texts[next - 1]);
        }
    }
}
