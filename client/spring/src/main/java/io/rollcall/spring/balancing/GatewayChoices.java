package io.rollcall.spring.balancing;

import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.gateway.server.mvc.common.MvcUtils;

/** Notes in each request of the servlet gateway how its instance was chosen, for {@link RepeatingProxyExchange}. */
record GatewayChoices(String service, RefusedInstances refused)
        implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    static final String ATTRIBUTE = Choice.class.getName();

    record Choice(String service, Request<?> request, ServiceInstance instance, RefusedInstances refused) {}

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
        if (request.getContext() instanceof RequestDataContext context && context.getClientRequest() != null) {
            Map<String, Object> attributes = context.getClientRequest().getAttributes();
            if (attributes != null && attributes.get(MvcUtils.GATEWAY_REQUEST_URL_ATTR) != null) {
                attributes.put(ATTRIBUTE, new Choice(service, request, response.getServer(), refused));
            }
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> context) {}
}
