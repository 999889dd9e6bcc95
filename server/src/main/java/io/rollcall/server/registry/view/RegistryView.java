package io.rollcall.server.registry.view;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the registry: all applications and the recent changes. Both are from the same moment, so the
 * hash code of a delta is also that of the full list.
 *
 * @param version rises with each change and each expiry of recent changes
 */
public record RegistryView(long version, ApplicationIndex applications, RecentChanges recent) implements ListVersion {
    public static final RegistryView EMPTY = new RegistryView(1, ApplicationIndex.EMPTY, RecentChanges.NONE);

    /**
     * Everything that a view has of one application: its listed instances, and its removed and changed instances for
     * the deltas. A component is null if it would have no instances.
     */
    public record Part(
            @Nullable ApplicationView listed,
            @Nullable ApplicationView gone,
            @Nullable ApplicationView changed) {
        public static final Part NONE = new Part(null, null, null);

        public boolean isEmpty() {
            return listed == null && gone == null;
        }
    }

    public Part part(String application) {
        return new Part(
                applications.get(application),
                recent.gone().get(application),
                recent.shown().get(application));
    }

    /**
     * The sorted names, without the namespace, of the applications whose {@link Part} differs from that of another
     * view.
     */
    public Set<String> partsChangedSince(RegistryView before) {
        Set<String> names = new TreeSet<>();
        applications.changesSince(before.applications).forEach(change -> names.add(change.name()));
        recent.gone().changesSince(before.recent.gone()).forEach(change -> names.add(change.name()));
        recent.shown().changesSince(before.recent.shown()).forEach(change -> names.add(change.name()));
        return names;
    }

    /**
     * Returns a copy in which the parts of some applications are replaced.
     *
     * @param parts the new parts, by application name without the namespace
     * @param similar a view with which the copy can share memory
     */
    public RegistryView withParts(Map<String, Part> parts, long nextVersion, RegistryView similar) {
        Set<String> names = parts.keySet();
        Function<String, Part> part = name -> Objects.requireNonNull(parts.get(name));
        return new RegistryView(
                nextVersion,
                applications.replaced(names, name -> part.apply(name).listed, similar.applications),
                new RecentChanges(
                        recent.gone().replaced(names, name -> part.apply(name).gone, similar.recent.gone()),
                        recent.shown().replaced(names, name -> part.apply(name).changed, similar.recent.shown())));
    }

    RegistryView with(ChangeBatch batch) {
        ApplicationIndex next = applications
                .without(ChangeBatch.ids(batch.gone(), applications))
                .with(batch.shown());
        return new RegistryView(version + batch.size(), next, recent.with(batch, applications, next));
    }

    RegistryView withoutRecent(Collection<InstanceKey> expired) {
        return new RegistryView(version + 1, applications, recent.without(expired));
    }

    /** The instances of an application, whose name may have any namespace. */
    public List<LiveInstance> instances(String application) {
        ApplicationView found = applications.get(application);
        return found == null ? List.of() : found.instances();
    }

    /** The namespace of the first source of an application; null if it lacks it. */
    public @Nullable Namespace origin(String application) {
        ApplicationView found = applications.get(application);
        return found == null ? null : Namespace.ofStored(found.name());
    }

    /** A hash of all instances. It is equal on nodes that list the same instances. */
    public long digest() {
        return applications.all().stream().mapToLong(ApplicationView::digest).sum();
    }

    public @Nullable LiveInstance get(InstanceKey key) {
        ApplicationView application = applications.get(key.app());
        return application == null ? null : application.get(key.id());
    }

    /** The blocks of the accepted applications. */
    public List<Block> blocks(Predicate<String> wanted) {
        return applications.all().stream()
                .filter(application -> wanted.test(application.name()))
                .flatMap(application -> application.blocks().stream())
                .toList();
    }
}
