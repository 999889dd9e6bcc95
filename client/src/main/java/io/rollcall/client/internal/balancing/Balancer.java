package io.rollcall.client.internal.balancing;

import io.rollcall.client.internal.balancing.AvoidedInstances.Address;
import io.rollcall.client.internal.balancing.AvoidedInstances.Rank;
import io.rollcall.client.internal.directory.Candidates;
import io.rollcall.client.model.Instance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Chooses instances by zone and weight, and leaves out those that have failed. Thread-safe. */
public final class Balancer {
    private final String zone;
    private final LongSupplier nanos;
    private final Supplier<RandomGenerator> random;

    /** Has an entry for each application that this program has called or reported. */
    private final Map<String, AvoidedInstances<Instance>> byApplication = new ConcurrentHashMap<>();

    public Balancer(String zone, LongSupplier nanos, Supplier<RandomGenerator> random) {
        this.zone = zone;
        this.nanos = nanos;
        this.random = random;
    }

    /** The failures of an instance's application. */
    public AvoidedInstances<Instance> avoided(Instance instance) {
        return byApplication.computeIfAbsent(instance.app(), app -> new AvoidedInstances<>(nanos, Balancer::address));
    }

    private static Address address(Instance instance) {
        return new Address(
                instance.hostName(), (instance.port().enabled() ? instance.port() : instance.securePort()).number());
    }

    /**
     * Draws from all candidates first, which allocates nothing. Only if that instance is unsuitable, it draws again from
     * the suitable ones. Both draws together still follow the weights.
     */
    public Optional<Instance> choose(Candidates candidates, Predicate<? super Instance> filter) {
        Optional<Instance> drawn = candidates.choose(random.get());
        if (drawn.isEmpty() || (isUsable(drawn.get()) && filter.test(drawn.get()))) {
            return drawn;
        }
        List<Instance> wanted = candidates.all().stream().filter(filter).toList();
        return new Candidates(AvoidedInstances.best(wanted, this::rank), zone).choose(random.get());
    }

    private boolean isUsable(Instance instance) {
        AvoidedInstances<Instance> avoided = byApplication.get(instance.app());
        return avoided == null || !avoided.hasFailures() || avoided.rank(instance) == Rank.USABLE;
    }

    private Rank rank(Instance instance) {
        AvoidedInstances<Instance> avoided = byApplication.get(instance.app());
        return avoided == null ? Rank.USABLE : avoided.rank(instance);
    }
}
