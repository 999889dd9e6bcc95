package io.rollcall.spring.balancing;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * The instances of one service that this application could not connect to. The balancer leaves them out for 10 s or
 * until their entry changes, because the registry keeps a killed instance until its lease ends. The registry is not
 * notified, because the connection of this application may be broken instead. Thread-safe.
 */
final class RefusedInstances implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private static final long TIME_NANOS = Duration.ofSeconds(10).toNanos();

    private final LongSupplier nanos;
    private final ConcurrentMap<Address, Refusal> refusals = new ConcurrentHashMap<>();
    private volatile List<ServiceInstance> lastList = List.of();

    private record Address(String host, int port) {
        static Address of(ServiceInstance instance) {
            return new Address(instance.getHost(), instance.getPort());
        }
    }

    /** @param entries those of the list with the refused address; a restart with a new id leaves several */
    private record Refusal(List<ServiceInstance> entries, long atNanos) {}

    RefusedInstances(LongSupplier nanos) {
        this.nanos = nanos;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {}

    /** Every balanced client of Spring reports its calls here, also Gateway and Feign. */
    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> context) {
        Throwable failure = context.getThrowable();
        Response<ServiceInstance> choice = context.getLoadBalancerResponse();
        if (failure != null && choice != null && choice.hasServer() && FailedCall.isUnconnected(failure)) {
            add(choice.getServer());
        }
    }

    /** @param called only its host and port count, because a gateway wraps the instance */
    void add(ServiceInstance called) {
        Address address = Address.of(called);
        List<ServiceInstance> entries = lastList.stream()
                .filter(listed -> Address.of(listed).equals(address))
                .toList();
        refusals.values().removeIf(this::isOver);
        refusals.put(address, new Refusal(entries, nanos.getAsLong()));
    }

    private boolean isOver(Refusal refusal) {
        return nanos.getAsLong() - refusal.atNanos >= TIME_NANOS;
    }

    /** Returns the other instances, or all if none is left. */
    List<ServiceInstance> without(List<ServiceInstance> all) {
        lastList = all;
        if (refusals.isEmpty()) {
            return all;
        }
        refusals.values().removeIf(this::isOver);
        List<ServiceInstance> others =
                all.stream().filter(instance -> !contains(instance)).toList();
        return others.isEmpty() ? all : others;
    }

    private boolean contains(ServiceInstance candidate) {
        Refusal refusal = refusals.get(Address.of(candidate));
        return refusal != null && refusal.entries.contains(candidate);
    }
}
