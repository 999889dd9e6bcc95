package io.rollcall.client.internal.directory;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The instances of one application or virtual address, with weighted random choice. Everything that a choice needs is
 * computed in advance, so choosing allocates nothing. Immutable.
 */
public final class Candidates {
    public static final Candidates NONE = new Candidates(List.of(), "");

    private final List<Instance> all;

    /** The instances to choose from, already wrapped for the caller. */
    private final List<Optional<Instance>> choices;

    /** For each choice, its share of the calls together with those of all earlier ones. */
    private final double[] bounds;

    /** {@code instances} are in the order in which look-ups return them; an empty {@code zone} prefers none. */
    public Candidates(List<Instance> instances, String zone) {
        this.all = List.copyOf(instances);
        List<Rated> rated = all.stream()
                .map(instance -> new Rated(instance, Destination.of(instance)))
                .toList();
        List<Rated> weighted =
                rated.stream().filter(one -> one.destination.weight() > 0).toList();
        List<Rated> near =
                weighted.stream().filter(one -> one.destination.isIn(zone)).toList();
        List<Rated> eligible = !near.isEmpty() ? near : !weighted.isEmpty() ? weighted : rated;
        this.choices = eligible.stream().map(one -> Optional.of(one.instance)).toList();
        this.bounds =
                Destination.shares(eligible.stream().map(Rated::destination).toList());
        for (int i = 1; i < bounds.length; i++) {
            bounds[i] += bounds[i - 1];
        }
    }

    private record Rated(Instance instance, Destination destination) {}

    /** All instances, regardless of zone and weight. */
    public List<Instance> all() {
        return all;
    }

    /** The instances that {@link #choose} can return. */
    public Stream<Instance> eligible() {
        return choices.stream().map(Optional::orElseThrow);
    }

    /** Chooses an instance in proportion to its weight. */
    public Optional<Instance> choose(RandomGenerator random) {
        int size = choices.size();
        if (size < 2) {
            return size == 0 ? Optional.empty() : choices.get(0);
        }
        // The last choice takes all that is left, because rounding can keep its bound below 1.
        int found = Arrays.binarySearch(bounds, 0, size - 1, random.nextDouble());
        return choices.get(found < 0 ? -found - 1 : found + 1);
    }
}
