package io.rollcall.client.internal.directory;

import io.rollcall.client.model.Instance;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The instances of one application or virtual address, with weighted random choice. Everything that a choice needs is
 * computed in advance, so choosing allocates nothing. Immutable.
 *
 * <p>Instances set their {@code zone} and {@code weight} in their metadata. A weight is a number from 0 up; if it is
 * missing or invalid, it is 1. An instance with weight 0 is chosen only if all others have weight 0.
 */
public final class Candidates {
    public static final Candidates NONE = new Candidates(List.of(), "");

    /** Limits the effect of a mistyped weight. */
    private static final double MAX_WEIGHT = 10_000;

    private final List<Instance> all;

    /** The instances to choose from, already wrapped for the caller. */
    private final List<Optional<Instance>> choices;

    private final double[] weights;

    /** {@code instances} are in the order in which look-ups return them; an empty {@code zone} prefers none. */
    Candidates(List<Instance> instances, String zone) {
        this.all = List.copyOf(instances);
        List<Instance> weighted =
                all.stream().filter(instance -> weight(instance) > 0).toList();
        List<Instance> near = weighted.stream()
                .filter(instance ->
                        !zone.isEmpty() && zone.equals(instance.metadata().get("zone")))
                .toList();
        List<Instance> eligible = !near.isEmpty() ? near : !weighted.isEmpty() ? weighted : all;
        this.choices = eligible.stream().map(Optional::of).toList();
        this.weights = eligible.stream().mapToDouble(Candidates::weight).toArray();
    }

    public static double weight(Instance instance) {
        try {
            double weight = Double.parseDouble(instance.metadata().getOrDefault("weight", "1"));
            return weight >= 0 ? Math.min(weight, MAX_WEIGHT) : 1;
        } catch (NumberFormatException invalid) {
            return 1;
        }
    }

    /** All instances, regardless of zone and weight. */
    public List<Instance> all() {
        return all;
    }

    /**
     * Draws two different instances and chooses one of them in proportion to their weights. With two instances, their
     * shares are exactly their weights; with more, a heavy instance gets slightly less than its share.
     */
    public Optional<Instance> choose(RandomGenerator random) {
        int size = choices.size();
        if (size < 2) {
            return size == 0 ? Optional.empty() : choices.get(0);
        }
        int one = random.nextInt(size);
        int other = random.nextInt(size - 1);
        if (other >= one) {
            other++;
        }
        double both = weights[one] + weights[other];
        // Both weights are 0 only if all weights are.
        boolean takeOne = both == 0 || random.nextDouble() * both < weights[one];
        return choices.get(takeOne ? one : other);
    }
}
