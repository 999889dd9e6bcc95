package io.rollcall.spring.balancing;

import io.rollcall.client.internal.balancing.AvoidedInstances;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;

/** Connects the {@link AvoidedInstances} of one service to Spring's load balancer. Thread-safe. */
final class RefusedInstances implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    /** Marks a request whose attempts are reported directly. Spring would credit its result to the first instance. */
    static final String REPORTED_ATTRIBUTE = RefusedInstances.class.getName() + ".reported";

    private final AvoidedInstances<ServiceInstance> avoided;
    private volatile List<ServiceInstance> lastList = List.of();

    RefusedInstances(LongSupplier nanos) {
        avoided = new AvoidedInstances<>(
                nanos, instance -> new AvoidedInstances.Address(instance.getHost(), instance.getPort()));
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

    void started(ServiceInstance called) {
        avoided.started(called);
    }

    void answered(ServiceInstance called) {
        avoided.answered(called);
    }

    void failed(ServiceInstance called, Throwable failure) {
        avoided.failed(called, failure, lastList);
    }

    /** Returns the other instances. If none is left, it leaves out only those that have just failed, or else none. */
    List<ServiceInstance> without(List<ServiceInstance> all) {
        lastList = all;
        return avoided.hasFailures() ? AvoidedInstances.best(all, avoided::rank) : all;
    }

    /** Whether the service has no other instances. False if the balancer gets its list from another source. */
    boolean listsOnly(List<ServiceInstance> instances) {
        List<ServiceInstance> listed = lastList;
        return !listed.isEmpty() && instances.containsAll(listed);
    }
}
