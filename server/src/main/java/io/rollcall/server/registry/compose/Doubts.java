package io.rollcall.server.registry.compose;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.Census;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The facts that make a source less reliable and so lower its {@link Rank}. The views do not contain them. Immutable.
 * @param stale the remotes that cannot be read
 * @param unconfirmed the applications of which a remote has only held instances or stale pods
 * @param pods has an entry for each Kubernetes remote
 */
record Doubts(
        Holds holds, Set<Namespace> stale, Map<Namespace, Set<String>> unconfirmed, Map<Namespace, PodTrust> pods) {
    static final Doubts NONE = new Doubts(Holds.NONE, Set.of(), Map.of(), Map.of());

    Doubts withHolds(Holds next) {
        return new Doubts(next, stale, unconfirmed, pods);
    }

    Doubts withPods(Namespace remote, @Nullable PodTrust trust) {
        Map<Namespace, PodTrust> next = new HashMap<>(pods);
        next.compute(remote, (name, before) -> trust);
        return new Doubts(holds, stale, unconfirmed, Map.copyOf(next));
    }

    Doubts withUnconfirmed(Namespace remote, Set<String> applications) {
        Map<Namespace, Set<String>> next = new HashMap<>(unconfirmed);
        next.compute(remote, (name, before) -> applications.isEmpty() ? null : applications);
        return new Doubts(holds, stale, Map.copyOf(next), pods);
    }

    Doubts withStale(Namespace remote, boolean isStale) {
        Set<Namespace> next = new HashSet<>(stale);
        boolean isChange = isStale ? next.add(remote) : next.remove(remote);
        return isChange ? new Doubts(holds, Set.copyOf(next), unconfirmed, pods) : this;
    }

    /** Counts the instances that an application has from the wanted sources, except stale copies. */
    Census censusOfCurrent(@Nullable ApplicationView application, Predicate<Namespace> wanted) {
        return holds.census(application, source -> wanted.test(source.namespace()) && !isStale(source));
    }

    Source source(ApplicationView application) {
        StoredName name = new StoredName(application.name());
        return new Source(application, holds.of(name), isStale(name));
    }

    boolean isStale(StoredName application) {
        PodTrust trust = trustIn(application);
        return (!stale.isEmpty() && stale.contains(application.namespace()))
                || (!unconfirmed.isEmpty()
                        && unconfirmed
                                .getOrDefault(application.namespace(), Set.of())
                                .contains(application.shown()))
                || (trust != null && trust.unread().contains(application.shown()));
    }

    /** Returns null unless the application belongs to a Kubernetes remote. */
    @Nullable
    PodTrust trustIn(StoredName application) {
        return pods.isEmpty() ? null : pods.get(application.namespace());
    }

    boolean agreesOnRemotes(Doubts other) {
        return stale.equals(other.stale) && unconfirmed.equals(other.unconfirmed) && pods.equals(other.pods);
    }
}
