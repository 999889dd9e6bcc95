package io.rollcall.spring.balancing;

import io.rollcall.client.model.Destination;
import io.rollcall.spring.RollcallServiceInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * The last filter before Spring's round robin. Where weights count, it leaves one instance, drawn by weight. Otherwise
 * it passes the list on, and logs once if that ignores weights. Thread-safe.
 */
final class WeightedChoice implements ServiceInstanceListSupplier, SelectedInstanceCallback {
    /** Turns registered weights on. Unlike Spring's configuration {@code weighted}, it keeps the zone preference. */
    static final String SETTING = "spring.cloud.rollcall.weighted";

    private static final Logger log = LoggerFactory.getLogger(WeightedChoice.class);

    private final Supplier<ServiceInstanceListSupplier> filters;
    private final boolean usesRegistered;
    private final DoubleSupplier random;
    private final AtomicBoolean hasSeenUnequalWeights = new AtomicBoolean();

    /**
     * @param filters Spring's own filters, such as those for zones and retries
     * @param usesRegistered whether weights count although no operator has set one
     * @param random gives numbers from 0 to below 1
     */
    WeightedChoice(Supplier<ServiceInstanceListSupplier> filters, boolean usesRegistered, DoubleSupplier random) {
        this.filters = filters;
        this.usesRegistered = usesRegistered;
        this.random = random;
    }

    @Override
    public String getServiceId() {
        return filters.get().getServiceId();
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return filters.get().get().map(this::narrow);
    }

    @Override
    @SuppressWarnings("rawtypes") // as Spring declares it
    public Flux<List<ServiceInstance>> get(Request request) {
        return filters.get().get(request).map(this::narrow);
    }

    @Override
    public void selectedServiceInstance(ServiceInstance instance) {
        if (filters.get() instanceof SelectedInstanceCallback callback) {
            callback.selectedServiceInstance(instance);
        }
    }

    private List<ServiceInstance> narrow(List<ServiceInstance> listed) {
        if (listed.size() < 2) {
            return listed;
        }
        if (!usesRegistered && !hasOperatorWeight(listed)) {
            warnOfIgnoredWeights(listed);
            return listed;
        }
        // Spring's own filter for weights repeats instances.
        List<ServiceInstance> instances = listed.stream().distinct().toList();
        List<Destination> destinations = new ArrayList<>(instances.size());
        for (ServiceInstance instance : instances) {
            if (!(instance instanceof RollcallServiceInstance own)) {
                return listed;
            }
            destinations.add(Destination.of(own.instance()));
        }
        double[] shares = Destination.shares(destinations);
        double left = random.getAsDouble();
        int chosen = 0;
        for (int i = 0; i < shares.length && left >= 0; i++) {
            chosen = shares[i] > 0 ? i : chosen;
            left -= shares[i];
        }
        return List.of(instances.get(chosen));
    }

    private void warnOfIgnoredWeights(List<ServiceInstance> listed) {
        if (hasSeenUnequalWeights.get() || !haveUnequalWeights(listed) || hasSeenUnequalWeights.getAndSet(true)) {
            return;
        }
        // If instances repeat, the application has added Spring's filter for weights, so they count.
        if (Set.copyOf(listed).size() == listed.size()) {
            log.warn(
                    "The instances of {} have registered different weights, but each gets the same share of the calls."
                            + " To use the weights, set {}=true",
                    getServiceId(),
                    SETTING);
        }
    }

    private static boolean haveUnequalWeights(List<ServiceInstance> instances) {
        double first = Double.NaN;
        for (ServiceInstance instance : instances) {
            if (instance instanceof RollcallServiceInstance own) {
                double weight = Destination.registeredWeight(own.instance().metadata());
                if (Double.isNaN(first)) {
                    first = weight;
                } else if (weight != first) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasOperatorWeight(List<ServiceInstance> instances) {
        for (ServiceInstance instance : instances) {
            if (instance instanceof RollcallServiceInstance own
                    && own.instance().metadata().containsKey(Destination.OPERATOR_WEIGHT)) {
                return true;
            }
        }
        return false;
    }
}
