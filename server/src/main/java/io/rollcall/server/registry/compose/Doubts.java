package io.rollcall.server.registry.compose;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.Census;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The facts that make a source less reliable and so lower its {@link Rank}. The views do not contain them. Immutable.
 * @param stale the remotes that cannot be read
 */
record Doubts(Holds holds, Set<Namespace> stale) {
    static final Doubts NONE = new Doubts(Holds.NONE, Set.of());

    Doubts withStale(Namespace remote, boolean isStale) {
        Set<Namespace> next = new HashSet<>(stale);
        boolean isChange = isStale ? next.add(remote) : next.remove(remote);
        return isChange ? new Doubts(holds, Set.copyOf(next)) : this;
    }

    /** Counts the instances that an application has from the wanted sources, except from remotes that cannot be read. */
    Census censusOfCurrent(@Nullable ApplicationView application, Predicate<Namespace> wanted) {
        return holds.census(
                application, source -> wanted.test(source.namespace()) && !stale.contains(source.namespace()));
    }

    Source source(ApplicationView application) {
        StoredName name = new StoredName(application.name());
        return new Source(application, holds.of(name), !stale.isEmpty() && stale.contains(name.namespace()));
    }
}
