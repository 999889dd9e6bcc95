package io.rollcall.server.registry.read;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.view.ApplicationChange;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.BlockCache;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.view.ListVersion;
import io.rollcall.server.registry.view.RegistryView;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What callers of one namespace get at one moment: instances of every kind and in any status, own or borrowed. Application
 * names have no namespace, and may have any letter case. A borrowed instance has the key of its origin, which must not be
 * used for a write.
 *
 * <p>The heap budget does not count the replaced instances that a list keeps in memory. Code that waits for a client must
 * therefore keep only pinned parts. Immutable.
 */
public final class CallerList {
    private final Namespace namespace;
    private final RegistryView view;
    private final ComposedViews views;
    private final ViewPins pins;
    private final BlockCache blockForms;

    CallerList(Namespace namespace, ComposedViews views, ViewPins pins, BlockCache blockForms) {
        this.namespace = namespace;
        this.view = views.current(namespace);
        this.views = views;
        this.pins = pins;
        this.blockForms = blockForms;
    }

    public Namespace namespace() {
        return namespace;
    }

    /** The sorted names, in upper case. */
    public List<String> applications() {
        return view.applications().names().stream().sorted().toList();
    }

    public int applicationCount() {
        return view.applications().size();
    }

    ApplicationIndex index() {
        return view.applications();
    }

    /** Whether an instance of the application has a virtual address that is not the application's name. */
    public boolean hasOtherVips(String application) {
        ApplicationView found = application(application);
        return found != null && !found.otherVips().isEmpty();
    }

    /** The number of instances. */
    int size() {
        return view.applications().counts().total();
    }

    public boolean hasUp(String application) {
        ApplicationView found = application(application);
        return found != null && found.hasUp();
    }

    public boolean has(String application) {
        return application(application) != null;
    }

    /** Sorted by id; empty if the application does not exist. */
    public List<LiveInstance> instances(String application) {
        return view.instances(namespace.stored(application));
    }

    /**
     * The {@link #instances} in parsed form. The result parses a few at a time while it is iterated. A caller that collects
     * something for each instance needs a {@link RegistryReader#grant} first.
     */
    public List<Endpoint> endpoints(String application) {
        ApplicationView found = application.isBlank() ? null : application(application);
        return found == null ? List.of() : found.endpoints(blockForms);
    }

    /** The {@link #instances} in their {@link Block}s, for {@link BlockValues}. */
    public List<Block> blocksOf(String application) {
        ApplicationView found = application(application);
        return found == null ? List.of() : found.blocks();
    }

    public List<Endpoint> endpoints(Block block) {
        return block.endpoints(blockForms);
    }

    /** The {@link #endpoints} for a read that may wait for its client. */
    public PinnedEndpoints pinnedEndpoints(String application) {
        return new PinnedEndpoints(pins.ofBlocks(blocksOf(application)), blockForms);
    }

    /** The instance under a stored key of this namespace. Null also for an own instance that a fallback hides. */
    public @Nullable LiveInstance find(InstanceKey key) {
        return view.get(key);
    }

    /** The first namespace that supplies an application; null if the application does not exist. */
    public @Nullable Namespace origin(String application) {
        return view.origin(namespace.stored(application));
    }

    /**
     * Whether callers of an application rely on its instances in {@code other}. They always rely on their own namespace,
     * and on a fallback unless only other namespaces supply the application.
     */
    public boolean dependsOn(String application, Namespace other) {
        ApplicationView found = application(application);
        return other.equals(namespace)
                || (found == null
                        ? views.origins(namespace).contains(other)
                        : found.sources().containsKey(other.stored(Namespace.shown(found.name()))));
    }

    /** Whether the list can have instances that no write stream of its namespace explains. */
    public boolean isDerived() {
        return views.isDerived(namespace);
    }

    /** Each change of an instance in the list replaces this version. */
    public ListVersion version() {
        return view.applications();
    }

    /** The same for one application; null if it does not exist. */
    public @Nullable ListVersion version(String application) {
        return application(application);
    }

    /** A number that rises with each change on this node while the namespace exists. */
    public long revision() {
        return view.version();
    }

    /** A hash of all instances. It is equal on nodes that list the same instances. */
    public long digest() {
        return view.digest();
    }

    /** The same for the applications with these names. */
    public long digestOf(Set<String> applications) {
        return existing(applications).mapToLong(ApplicationView::digest).sum();
    }

    List<Block> blocksOf(Set<String> applications) {
        return existing(applications).flatMap(found -> found.blocks().stream()).toList();
    }

    private Stream<ApplicationView> existing(Set<String> applications) {
        return applications.stream()
                .filter(name -> !name.isBlank())
                .flatMap(name -> Stream.ofNullable(application(name)))
                .distinct();
    }

    /** Passes each application with each of its lists of virtual addresses that is not just its name. */
    void forEachOtherVips(BiConsumer<String, String> action) {
        for (ApplicationView application : view.applications().all()) {
            for (String vips : application.otherVips()) {
                action.accept(Namespace.shown(application.name()), vips);
            }
        }
    }

    /** Returns the instances of the applications that match {@code wanted}, in their {@link Block}s. */
    public List<Block> blocks(Predicate<StoredName> wanted) {
        return view.blocks(name -> wanted.test(new StoredName(name)));
    }

    /** Returns the changes since an earlier list of this namespace, without reading unchanged applications. */
    List<ApplicationChange> changesSince(CallerList before) {
        return view.applications().changesSince(before.view.applications());
    }

    private @Nullable ApplicationView application(String name) {
        return view.applications().get(namespace.stored(name));
    }
}
