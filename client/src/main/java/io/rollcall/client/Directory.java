package io.rollcall.client;

import io.rollcall.client.internal.directory.Candidates;
import io.rollcall.client.internal.directory.InstanceIndex;
import io.rollcall.client.internal.directory.InstanceIndex.Selection;
import io.rollcall.client.internal.directory.InstanceTable;
import io.rollcall.client.internal.directory.Outline;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.client.model.internal.StatusCounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry as a client knew it at one moment. Immutable and thread-safe.
 *
 * <p>The results of look-ups are computed when the directory is created, so a look-up copies nothing. A directory that
 * is derived by a change shares all unaffected parts with its predecessor. The cost of a change therefore depends on
 * the size of its application, not on the size of the registry.
 */
public final class Directory {
    /** A directory without instances, to compare others with. */
    static final Directory EMPTY = empty(new Selection(false, ""));

    private final InstanceTable instances;
    private final StatusCounts counts;
    private final InstanceIndex applications;
    private final InstanceIndex vips;
    private final InstanceIndex secureVips;

    /** Null unless a server has left applications out. */
    private final @Nullable Outline outline;

    private Directory(
            InstanceTable instances,
            StatusCounts counts,
            InstanceIndex applications,
            InstanceIndex vips,
            InstanceIndex secureVips,
            @Nullable Outline outline) {
        this.instances = instances;
        this.counts = counts;
        this.applications = applications;
        this.vips = vips;
        this.secureVips = secureVips;
        this.outline = outline;
    }

    static Directory empty(Selection selection) {
        return new Directory(
                InstanceTable.EMPTY,
                StatusCounts.ZERO,
                InstanceIndex.empty(selection, instance -> Stream.of(instance.app())),
                InstanceIndex.empty(selection, instance -> names(instance.vips().plain())),
                InstanceIndex.empty(selection, instance -> names(instance.vips().secure())),
                null);
    }

    private static Stream<String> names(@Nullable String list) {
        if (list == null) {
            return Stream.empty();
        }
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Collections.addAll(names, list.split(",", -1));
        return names.stream().filter(name -> !name.isEmpty());
    }

    static Directory of(Stream<RegisteredInstance> instances, Selection selection) {
        return empty(selection).with(instances.map(InstanceUpdate.Shown::new).toList());
    }

    /** Applies a delta. Returns this directory if the delta contains nothing new, as most do. */
    Directory with(Applications delta) {
        return with(delta.instances()
                .map(change -> update(change.registration().action(), change))
                .toList());
    }

    private static InstanceUpdate update(ActionType action, RegisteredInstance instance) {
        return action == ActionType.DELETED
                ? new InstanceUpdate.Gone(instance.key())
                : new InstanceUpdate.Shown(instance);
    }

    Directory with(List<? extends InstanceUpdate> updates) {
        Map<String, Map<String, RegisteredInstance>> changed = instances.changedBy(updates);
        if (changed.isEmpty()) {
            return this;
        }
        return new Directory(
                instances.with(changed),
                counts.replaced(count(changed.keySet().stream().map(instances::of)), count(changed.values().stream())),
                applications.with(instances, changed),
                vips.with(instances, changed),
                secureVips.with(instances, changed),
                outline);
    }

    private static StatusCounts count(Stream<Map<String, RegisteredInstance>> applications) {
        return StatusCounts.of(applications
                .flatMap(application -> application.values().stream())
                .map(registered -> registered.instance().status()));
    }

    /** Adds all instances that are in {@code before} and not in this directory, unless a failover has replaced them. */
    Directory keeping(Directory before) {
        Map<String, Set<String>> origins = new HashMap<>();
        return partOf(outline == null ? null : outline.keeping(before.registryNames()))
                .with(before.changesSince(this).stream()
                        .filter(change -> change.action() == ActionType.ADDED
                                && !hasOnlyOtherOrigins(change.instance().instance(), origins))
                        .map(change -> new InstanceUpdate.Shown(change.instance()))
                        .toList());
    }

    /** Returns a copy in which the instances that match {@code part} come from {@code source}. */
    Directory withPart(Predicate<Instance> part, Directory source) {
        return with(source.changesSince(this).stream()
                .filter(change -> part.test(change.instance().instance()))
                .map(change -> update(change.action(), change.instance()))
                .toList());
    }

    /** @param known caches the origins of each application, which has several if the registry joins sources */
    private boolean hasOnlyOtherOrigins(Instance missing, Map<String, Set<String>> known) {
        Set<String> origins = known.computeIfAbsent(
                missing.app(),
                app -> instances.of(app).values().stream()
                        .map(listed -> origin(listed.instance()))
                        .collect(Collectors.toSet()));
        return !origins.isEmpty() && !origins.contains(origin(missing));
    }

    private static String origin(Instance instance) {
        Map<String, String> metadata = instance.metadata();
        return metadata.getOrDefault(Destination.ORIGIN, metadata.getOrDefault(Destination.KUBERNETES, ""));
    }

    /** The changes that lead from an earlier directory of the same client to this one, removals last. */
    public List<RegistryChange> changesSince(Directory before) {
        return instances.changesSince(before.instances);
    }

    /**
     * The instances of an application.
     *
     * @param name in any letter case
     * @return an immutable list, the same object for each call; empty if there are none
     */
    public List<Instance> application(String name) {
        return ofApplication(name).all();
    }

    /**
     * The instances of a virtual address.
     *
     * @param vip a single name, in any letter case
     * @return an immutable list, the same object for each call; empty if there are none
     */
    public List<Instance> vip(String vip) {
        return vips.get(vip).all();
    }

    /** Same as {@link #vip(String)}, for a secure virtual address. */
    public List<Instance> secureVip(String vip) {
        return secureVips.get(vip).all();
    }

    /** Sorted names of all followed applications, including those whose instances look-ups do not return. */
    public NavigableSet<String> applicationNames() {
        return instances.byApplication().names();
    }

    /** Returns one instance, whatever its status. */
    public Optional<RegisteredInstance> instance(InstanceKey key) {
        return Optional.ofNullable(instances.of(key.app()).get(key.id()));
    }

    /** Number of instances, of every status. */
    public int size() {
        return counts.total();
    }

    /** The number of instances by status in Eureka's format, such as {@code UP_3_}; empty if there are none. */
    public String appsHashCode() {
        return counts.appsHashCode();
    }

    Directory partOf(@Nullable Outline whole) {
        return Objects.equals(whole, outline)
                ? this
                : new Directory(instances, counts, applications, vips, secureVips, whole);
    }

    boolean isPart() {
        return outline != null;
    }

    /** The number of instances in the registry, also of applications that the client does not follow. */
    int registrySize() {
        return outline == null ? size() : outline.size();
    }

    /** The most instances by which one application has shrunk. */
    int largestLossSince(Directory before) {
        return before.applicationNames().stream()
                .mapToInt(name ->
                        before.instances.of(name).size() - instances.of(name).size())
                .reduce(0, Math::max);
    }

    /** The registry's applications with an instance that is UP. */
    NavigableSet<String> registryNames() {
        if (outline != null) {
            return outline.names();
        }
        NavigableSet<String> names = new TreeSet<>(applicationNames());
        names.removeIf(
                name -> application(name).stream().noneMatch(instance -> instance.status() == InstanceStatus.UP));
        return Collections.unmodifiableNavigableSet(names);
    }

    /** Whether a look-up by application or virtual address finds an instance. */
    boolean serves(String name) {
        return !application(name).isEmpty()
                || !vip(name).isEmpty()
                || !secureVip(name).isEmpty();
    }

    Candidates ofApplication(String name) {
        return name.isBlank() ? Candidates.NONE : applications.get(InstanceKey.appName(name));
    }

    Candidates ofVip(String vip) {
        return vips.get(vip);
    }

    Candidates ofSecureVip(String vip) {
        return secureVips.get(vip);
    }

    Applications asApplications() {
        List<Application> applications = new ArrayList<>();
        instances
                .byApplication()
                .forEach((app, byId) -> applications.add(new Application(app, List.copyOf(byId.values()))));
        return new Applications("1", appsHashCode(), applications);
    }
}
