package io.rollcall.spring.balancing;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/** Learns from every balanced client of Spring, also from Gateway and Feign, which instances refuse connections. */
record RefusalListener(RefusedInstances refused) implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {}

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> context) {
        @Nullable Throwable failure = context.getThrowable();
        Response<ServiceInstance> choice = context.getLoadBalancerResponse();
        if (failure != null && choice != null && choice.hasServer() && FailedCall.isUnconnected(failure)) {
            refused.add(choice.getServer());
        }
    }
}
