package io.rollcall.client.internal.directory;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instances that look-ups return, by the {@code names} of one kind, such as virtual addresses. Immutable.
 *
 * @param byName finds names in any letter case, and without a copy of the name
 */
public record InstanceIndex(Selection selection, Function<Instance, Stream<String>> names, NameMap<Candidates> byName) {

    public static InstanceIndex empty(Selection selection, Function<Instance, Stream<String>> names) {
        return new InstanceIndex(selection, names, new NameMap<>(String.CASE_INSENSITIVE_ORDER));
    }

    public Candidates get(String name) {
        return byName.getOrDefault(name, Candidates.NONE);
    }

    /** Returns the index after some applications have {@code changed}. Computes only their instances' names anew. */
    public InstanceIndex with(InstanceTable before, Map<String, Map<String, RegisteredInstance>> changed) {
        Map<String, List<Instance>> affected = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Function<String, List<Instance>> unchanged = name -> get(name).all().stream()
                .filter(instance -> !changed.containsKey(instance.app()))
                .collect(Collectors.toCollection(ArrayList::new));
        changed.forEach((app, instances) -> {
            shown(before.of(app)).flatMap(names).forEach(name -> affected.computeIfAbsent(name, unchanged));
            shown(instances)
                    .forEach(instance -> names.apply(instance)
                            .forEach(name ->
                                    affected.computeIfAbsent(name, unchanged).add(instance)));
        });
        Map<String, Candidates> next = new HashMap<>();
        affected.forEach((name, instances) -> {
            // The sort is stable and keeps the order within an application.
            instances.sort(Comparator.comparing(Instance::app));
            next.put(name, instances.isEmpty() ? Candidates.NONE : new Candidates(instances, selection.zone()));
        });
        return new InstanceIndex(
                selection, names, byName.with(next, found -> found.all().isEmpty()));
    }

    private Stream<Instance> shown(Map<String, RegisteredInstance> application) {
        return application.values().stream().map(RegisteredInstance::instance).filter(selection::shows);
    }

    /** Which instances look-ups return. {@code zone} is the preferred zone; empty for none. */
    public record Selection(boolean onlyUp, String zone) {
        boolean shows(Instance instance) {
            return !onlyUp || instance.status() == InstanceStatus.UP;
        }
    }
}
