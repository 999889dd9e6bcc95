package io.rollcall.spring.balancing;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_LOADBALANCER_RESPONSE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_SCHEME_PREFIX_ATTR;

import io.rollcall.client.internal.balancing.FailedCall;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The filter before the reactive gateway's balancer, which asks another instance if a call could not connect. It
 * buffers no body, because the gateway reads the body only after it has connected.
 */
record RepeatingGatewayFilter(LoadBalancerClientFactory balancers) implements GlobalFilter, Ordered {
    /** The instances that a request has tried. The exchange keeps them, so that a Retry filter cannot multiply the limit. */
    private static final String TRIED_ATTRIBUTE = RepeatingGatewayFilter.class.getName() + ".tried";

    @Override
    public int getOrder() {
        return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER - 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        URI url = exchange.getAttribute(GATEWAY_REQUEST_URL_ATTR);
        if (url == null
                || !isBalanced(exchange, url)
                || !balancers.getProperties(url.getHost()).getRetry().isEnabled()) {
            return chain.filter(exchange);
        }
        Attempt attempt = new Attempt(exchange.getRequest());
        return chain.filter(exchange.mutate().request(attempt).build())
                .onErrorResume(FailedCall::isUnconnected, failure -> {
                    if (!attempt.isUnsent(exchange) || !takeRetry(exchange, url.getHost())) {
                        return Mono.error(failure);
                    }
                    ServerWebExchangeUtils.removeAlreadyRouted(exchange);
                    exchange.getAttributes().remove(GATEWAY_LOADBALANCER_RESPONSE_ATTR);
                    exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, url);
                    return filter(exchange, chain);
                });
    }

    private static boolean isBalanced(ServerWebExchange exchange, URI url) {
        return "lb".equals(url.getScheme())
                || "lb".equals(exchange.getAttributes().get(GATEWAY_SCHEME_PREFIX_ATTR));
    }

    /** Counts the failed attempt, and returns whether both an attempt and an instance are left. */
    private boolean takeRetry(ServerWebExchange exchange, String service) {
        Response<ServiceInstance> choice = exchange.getAttribute(GATEWAY_LOADBALANCER_RESPONSE_ATTR);
        RefusedInstances refused = balancers.getInstance(service, RefusedInstances.class);
        if (choice == null || refused == null) {
            return false;
        }
        List<ServiceInstance> tried = exchange.getAttributeOrDefault(TRIED_ATTRIBUTE, new ArrayList<>());
        tried.add(choice.getServer());
        exchange.getAttributes().put(TRIED_ATTRIBUTE, tried);
        return tried.size() < FailedCall.MOST_CALLS && !refused.listsOnly(tried);
    }

    /** The request of one attempt. It has its own headers, because later filters may add some in each attempt. */
    private static final class Attempt extends ServerHttpRequestDecorator {
        private final HttpHeaders headers = new HttpHeaders();
        private volatile boolean isBodyRead;

        Attempt(ServerHttpRequest request) {
            super(request);
            request.getHeaders().forEach((name, values) -> headers.put(name, new ArrayList<>(values)));
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return super.getBody().doOnSubscribe(subscription -> isBodyRead = true);
        }

        /** The failure alone proves nothing, because it may come from a redirect or from a later filter's own call. */
        boolean isUnsent(ServerWebExchange exchange) {
            return !isBodyRead
                    && ServerWebExchangeUtils.isAlreadyRouted(exchange)
                    && !exchange.getAttributes().containsKey(CLIENT_RESPONSE_ATTR)
                    && !exchange.getResponse().isCommitted();
        }
    }
}
