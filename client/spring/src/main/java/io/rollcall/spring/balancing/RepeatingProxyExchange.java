package io.rollcall.spring.balancing;

import io.rollcall.client.internal.balancing.FailedCall;
import java.net.URI;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * The last step of the servlet gateway, which asks another instance if one is gone. The filters of the route run only
 * once.
 */
record RepeatingProxyExchange(ProxyExchange single, LoadBalancerClient balancer) implements ProxyExchange {
    @Override
    public ServerResponse exchange(Request request) {
        // Removed, because a fallback may forward the request to a route without a balancer.
        if (!(request.getServerRequest().attributes().remove(GatewayChoices.ATTRIBUTE)
                        instanceof GatewayChoices.Choice choice)
                || request.getUri().getPort() != choice.instance().getPort()) {
            return single.exchange(request);
        }
        request.getServerRequest().attributes().put(RefusedInstances.REPORTED_ATTRIBUTE, true);
        ReplayableBody body = new ReplayableBody(request.getServerRequest());
        ServiceInstance instance = choice.instance();
        URI uri = request.getUri();
        for (int call = 1; ; call++) {
            RequestBuilder attempt = single.request(body.request())
                    .method(request.getMethod())
                    .headers(request.getHeaders())
                    .uri(uri);
            request.getResponseConsumers().forEach(attempt::responseConsumer);
            try {
                ServerResponse response = single.exchange(attempt.build());
                choice.refused().answered(instance);
                return response;
            } catch (RuntimeException failure) {
                choice.refused().failed(instance, failure);
                boolean again = call < FailedCall.MOST_CALLS
                        && body.canReplay()
                        && FailedCall.mayBeRepeated(
                                FailedCall.isSafe(request.getMethod().name()), failure);
                instance = again ? balancer.choose(choice.service(), choice.request()) : null;
                if (instance == null) {
                    throw failure;
                }
                choice.refused().started(instance);
                uri = balancer.reconstructURI(instance, uri);
            }
        }
    }
}
