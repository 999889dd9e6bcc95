package io.rollcall.client.internal.directory;

import io.rollcall.client.internal.transport.WatchSignal;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The whole registry as a client knows it that follows only some applications. Immutable.
 *
 * @param size the number of all instances
 * @param names of the applications with an instance that is UP; empty unless the client has asked for them
 */
public record Outline(int size, NavigableSet<String> names) {
    public static final Outline EMPTY = new Outline(0, Collections.emptyNavigableSet());

    public Outline after(WatchSignal.Overview overview) {
        if (!overview.complete()
                && overview.appeared().isEmpty()
                && overview.vanished().isEmpty()) {
            return new Outline(overview.size(), names);
        }
        NavigableSet<String> next = overview.complete() ? new TreeSet<>() : new TreeSet<>(names);
        next.addAll(overview.appeared());
        overview.vanished().forEach(next::remove);
        return new Outline(overview.size(), Collections.unmodifiableNavigableSet(next));
    }

    public Outline keeping(Set<String> earlier) {
        return after(new WatchSignal.Overview(size, false, List.copyOf(earlier), List.of()));
    }
}
