package io.rollcall.spring.balancing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * The instances of one service that this application could not connect to. The balancer leaves them out for 10 s, or
 * until they answer or their entry changes, because the registry notices a crash later. The registry is not notified,
 * because the connection of this application may be broken instead. Thread-safe.
 *
 * <p>A connect timeout delays its call. So only one trial call goes to such an instance afterwards, and each trial
 * that times out doubles the period. A period above 10 s applies only while other instances answer.
 */
final class RefusedInstances implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    /** Marks a request whose attempts are reported directly. Spring would credit its result to the first instance. */
    static final String REPORTED_ATTRIBUTE = RefusedInstances.class.getName() + ".reported";

    static final int MOST_ADDRESSES = 1_000;

    private static final long FIRST_PERIOD_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long LONGEST_PERIOD_NANOS = Duration.ofSeconds(160).toNanos();
    private static final long TIMEOUT_MEMORY_NANOS = Duration.ofMinutes(10).toNanos();

    /** The retries of a refused call follow within this time, and must not meet the same instances again. */
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final LongSupplier nanos;
    private final ConcurrentMap<Address, Refusal> refusals = new ConcurrentHashMap<>();
    private volatile List<ServiceInstance> lastList = List.of();
    private volatile boolean othersAnswer = true;

    /** Identifies a called instance, because a gateway wraps the listed object. */
    private record Address(String host, int port) {
        static Address of(ServiceInstance instance) {
            return new Address(instance.getHost(), instance.getPort());
        }
    }

    private enum State {
        REFUSED,
        TIMED_OUT,
        ON_TRIAL
    }

    /** @param entries those of the list with the refused address; a restart with a new id leaves several */
    private record Refusal(List<ServiceInstance> entries, State state, long atNanos, long periodNanos) {}

    RefusedInstances(LongSupplier nanos) {
        this.nanos = nanos;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> choice) {
        if (choice.hasServer()) {
            started(choice.getServer());
        }
    }

    /** Every balanced client of Spring reports its calls here, also Gateway and Feign. */
    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> context) {
        Response<ServiceInstance> choice = context.getLoadBalancerResponse();
        if (choice == null || !choice.hasServer() || isReported(context.getLoadBalancerRequest())) {
            return;
        }
        Throwable failure = context.getThrowable();
        if (failure != null) {
            failed(choice.getServer(), failure);
        } else if (context.status() == CompletionContext.Status.SUCCESS) {
            answered(choice.getServer());
        }
    }

    private static boolean isReported(@Nullable Request<Object> request) {
        if (request != null
                && request.getContext() instanceof RequestDataContext context
                && context.getClientRequest() != null) {
            Map<String, Object> attributes = context.getClientRequest().getAttributes();
            return attributes != null && attributes.get(REPORTED_ATTRIBUTE) != null;
        }
        return false;
    }

    /** A trial restarts the period only once, because Spring never reports the end of a cancelled call. */
    void started(ServiceInstance called) {
        refusals.computeIfPresent(
                Address.of(called),
                (address, last) -> last.state == State.TIMED_OUT && isOver(last)
                        ? new Refusal(last.entries, State.ON_TRIAL, nanos.getAsLong(), last.periodNanos)
                        : last);
    }

    void answered(ServiceInstance called) {
        othersAnswer = true;
        refusals.remove(Address.of(called));
    }

    void failed(ServiceInstance called, Throwable failure) {
        if (!FailedCall.isUnconnected(failure)) {
            othersAnswer = false;
            return;
        }
        Address address = Address.of(called);
        List<ServiceInstance> entries = lastList.stream()
                .filter(listed -> Address.of(listed).equals(address))
                .toList();
        refusals.values().removeIf(this::isForgotten);
        if (refusals.size() < MOST_ADDRESSES || refusals.containsKey(address)) {
            refusals.compute(
                    address,
                    (same, last) -> FailedCall.isConnectTimeout(failure)
                            ? new Refusal(
                                    entries, State.TIMED_OUT, nanos.getAsLong(), periodAfterTimeout(last, entries))
                            : new Refusal(entries, State.REFUSED, nanos.getAsLong(), FIRST_PERIOD_NANOS));
        }
    }

    /** Only a trial doubles the period, so concurrent calls count as one timeout. */
    private static long periodAfterTimeout(@Nullable Refusal last, List<ServiceInstance> entries) {
        if (last == null || !last.entries.equals(entries)) {
            return FIRST_PERIOD_NANOS;
        }
        return last.state == State.ON_TRIAL ? Math.min(2 * last.periodNanos, LONGEST_PERIOD_NANOS) : last.periodNanos;
    }

    private boolean isOver(Refusal refusal) {
        return nanos.getAsLong() - refusal.atNanos >= (othersAnswer ? refusal.periodNanos : FIRST_PERIOD_NANOS);
    }

    private boolean isForgotten(Refusal refusal) {
        return refusal.state == State.REFUSED
                ? isOver(refusal)
                : nanos.getAsLong() - refusal.atNanos >= TIMEOUT_MEMORY_NANOS;
    }

    /** Returns the other instances. If none is left, it leaves out only those that have just failed, or else none. */
    List<ServiceInstance> without(List<ServiceInstance> all) {
        lastList = all;
        if (refusals.isEmpty()) {
            return all;
        }
        refusals.values().removeIf(this::isForgotten);
        List<ServiceInstance> others = without(all, refusal -> !isOver(refusal));
        if (others.isEmpty()) {
            others = without(all, refusal -> nanos.getAsLong() - refusal.atNanos < RETRY_NANOS);
        }
        return others.isEmpty() ? all : others;
    }

    private List<ServiceInstance> without(List<ServiceInstance> all, Predicate<Refusal> counts) {
        return all.stream()
                .filter(instance -> {
                    Refusal refusal = refusals.get(Address.of(instance));
                    return refusal == null || !counts.test(refusal) || !refusal.entries.contains(instance);
                })
                .toList();
    }

    /** Whether the service has no other instances. False if the balancer gets its list from another source. */
    boolean listsOnly(List<ServiceInstance> instances) {
        List<ServiceInstance> listed = lastList;
        return !listed.isEmpty() && instances.containsAll(listed);
    }
}
