package io.rollcall.spring.balancing;

import io.rollcall.client.internal.balancing.FailedCall;
import java.io.IOException;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.HttpRequestLoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.blocking.client.BlockingLoadBalancerClient;

/** Spring's balancer for {@code RestClient} and {@code RestTemplate}, which asks another instance if one is gone. */
final class RepeatingLoadBalancerClient extends BlockingLoadBalancerClient {
    RepeatingLoadBalancerClient(ReactiveLoadBalancer.Factory<ServiceInstance> balancers) {
        super(balancers);
    }

    @Override
    public <T> T execute(String serviceId, LoadBalancerRequest<T> request) throws IOException {
        boolean isIdempotent = request instanceof HttpRequestLoadBalancerRequest<T> http
                && FailedCall.isSafe(http.getHttpRequest().getMethod().name());
        return FailedCall.repeating(isIdempotent, () -> super.execute(serviceId, request));
    }

    /**
     * With spring-retry, Spring chooses the instance, and its settings decide about requests that were sent. Any other
     * caller of this method wants exactly this instance.
     */
    @Override
    public <T> T execute(String serviceId, ServiceInstance first, LoadBalancerRequest<T> request) throws IOException {
        if (!(request instanceof Request<?> balanced && balanced.getContext() instanceof RetryableRequestContext)) {
            return super.execute(serviceId, first, request);
        }
        ServiceInstance instance = first;
        for (int call = 1; ; call++) {
            try {
                return super.execute(serviceId, instance, request);
            } catch (IOException failure) {
                ServiceInstance next = call < FailedCall.MOST_CALLS && FailedCall.isUnconnected(failure)
                        ? choose(serviceId, balanced)
                        : null;
                if (next == null || next.equals(instance)) {
                    throw failure;
                }
                instance = next;
            }
        }
    }
}
