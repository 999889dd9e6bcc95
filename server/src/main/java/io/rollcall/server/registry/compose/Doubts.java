package io.rollcall.server.registry.compose;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The facts that make a source less reliable and so lower its {@link Rank}. The views do not contain them. Immutable.
 *
 * @param held the ids of the held instances, by application
 * @param stale the remotes that cannot be read
 */
record Doubts(Map<StoredName, Set<String>> held, Set<Namespace> stale) {
    static final Doubts NONE = new Doubts(Map.of(), Set.of());

    Doubts withStale(Namespace remote, boolean isStale) {
        Set<Namespace> next = new HashSet<>(stale);
        boolean isChange = isStale ? next.add(remote) : next.remove(remote);
        return isChange ? new Doubts(held, Set.copyOf(next)) : this;
    }

    Stream<StoredName> heldDifferently(Doubts other) {
        return held.equals(other.held)
                ? Stream.empty()
                : Stream.concat(held.keySet().stream(), other.held.keySet().stream())
                        .filter(name -> !Objects.equals(held.get(name), other.held.get(name)));
    }

    Source source(ApplicationView application) {
        StoredName name = new StoredName(application.name());
        return new Source(
                application, held.getOrDefault(name, Set.of()), !stale.isEmpty() && stale.contains(name.namespace()));
    }
}
