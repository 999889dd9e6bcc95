package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.diagnosis.why.OtherPlaces;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Looks beyond the namespace that the page has chosen, whose instances are the only ones that it watches. */
record AllNamespaces(NodeContext node) {
    private static final int MOST_PLACES = 20;

    /** Returns the sorted names of the chosen namespaces that have an application in trouble. */
    List<String> troubled(Predicate<Namespace> isChosen) {
        return node.outages().verdicts().inTrouble().stream()
                .map(verdict -> verdict.application().namespace())
                .filter(isChosen)
                .map(Namespace::name)
                .distinct()
                .sorted()
                .toList();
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
