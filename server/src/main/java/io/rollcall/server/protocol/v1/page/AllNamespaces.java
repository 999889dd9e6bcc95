package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.protocol.v1.why.OtherPlaces;
import io.rollcall.server.registry.history.InstanceHistory.EventOf;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks beyond the namespace that the page has chosen, whose instances are the only ones that it watches. */
record AllNamespaces(NodeContext node) {
    private static final int MOST_PLACES = 20;

    /**
     * Returns the namespaces with an application that the page would call degraded or unavailable.
     *
     * @param lost the last events of instances that went lately without a cancellation
     */
    List<String> troubled(Stream<EventOf> lost) {
        Protection protection = node.registry().protection();
        Set<String> troubled = Stream.of(
                        protection.held().stream(),
                        protection.silentHomes().stream().flatMap(home -> home.held().stream()),
                        node.core().replica().lastList().rememberedKeys(),
                        node.core().entries().checkProblems().keySet().stream(),
                        lost.map(EventOf::key)
                                .filter(key -> instances(StoredName.of(key)).isEmpty()))
                .flatMap(keys -> keys)
                .map(key -> Namespace.of(key).name())
                .collect(Collectors.toCollection(TreeSet::new));
        node.reader().own().namespaces().forEach((namespace, counts) -> {
            if (counts.of(InstanceStatus.DOWN) + counts.of(InstanceStatus.UNKNOWN) > 0
                    || applications(namespace).anyMatch(this::hasNoneUp)) {
                troubled.add(namespace.name());
            }
        });
        return List.copyOf(troubled);
    }

    private boolean hasNoneUp(StoredName app) {
        return instances(app).stream().noneMatch(instance -> instance.status() == InstanceStatus.UP);
    }

    /** Returns the applications in other namespaces and groups with the same service name. */
    Stream<StoredName> otherPlaces(StoredName wanted, Predicate<Namespace> mayRead) {
        return applications(mayRead).filter(app -> OtherPlaces.isElsewhere(wanted, app));
    }

    /** Returns the applications in the chosen namespaces. */
    Stream<StoredName> applications(Predicate<Namespace> isChosen) {
        return node.reader().own().namespaces().keySet().stream()
                .filter(isChosen)
                .flatMap(this::applications);
    }

    /** Returns the first applications that have instances with all these words in their name and id. */
    PageDocuments.Elsewhere search(Stream<StoredName> applications, String filter) {
        List<String> words = List.of(filter.strip().toLowerCase(Locale.ROOT).split("\\s+", -1));
        return new PageDocuments.Elsewhere(applications
                .map(app -> new PageDocuments.Place(app.namespace().name(), app.shown(), matches(app, words)))
                .filter(place -> place.instances() > 0)
                .limit(MOST_PLACES)
                .toList());
    }

    private int matches(StoredName app, List<String> words) {
        return (int) instances(app).stream()
                .map(instance -> (app.shown() + "\n" + instance.key().id()).toLowerCase(Locale.ROOT))
                .filter(text -> words.stream().allMatch(text::contains))
                .count();
    }

    private Stream<StoredName> applications(Namespace namespace) {
        return node.reader().own().applications(namespace).stream().map(app -> StoredName.of(namespace, app));
    }

    private List<LiveInstance> instances(StoredName app) {
        return node.reader().own().instances(app);
    }
}
