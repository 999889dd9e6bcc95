package io.rollcall.spring.balancing;

import io.rollcall.spring.settings.Connection;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.gateway.server.mvc.handler.RestClientProxyExchange;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/** The beans that repeat a call at another instance, one for each kind of caller. */
@Configuration(proxyBeanMethods = false)
@LoadBalancerClients(defaultConfiguration = ServiceBalancing.class)
public class Balancing {
    static final String SERVLET_GATEWAY = "org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange";

    @Bean
    @ConditionalOnMissingBean(LoadBalancerClient.class)
    RepeatingLoadBalancerClient rollcallLoadBalancerClient(LoadBalancerClientFactory balancers) {
        return new RepeatingLoadBalancerClient(balancers);
    }

    /** Spring retries calls of a WebClient only if the property asks for it, and then has its own filter. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
    @ConditionalOnProperty(
            value = "spring.cloud.loadbalancer.retry.enabled",
            havingValue = "false",
            matchIfMissing = true)
    static class Reactive {
        @Bean
        @ConditionalOnMissingBean(ReactorLoadBalancerExchangeFilterFunction.class)
        RepeatingExchangeFilter rollcallExchangeFilter(
                LoadBalancerClientFactory balancers,
                ObjectProvider<List<LoadBalancerClientRequestTransformer>> transformers) {
            return new RepeatingExchangeFilter(balancers, transformers.getIfAvailable(List::of));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient")
    static class Feign {
        @Bean
        RepeatingFeignCapability rollcallFeignCapability() {
            return new RepeatingFeignCapability();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = SERVLET_GATEWAY)
    static class ServletGateway {
        @Bean
        @Primary
        @ConditionalOnBean(RestClientProxyExchange.class)
        RepeatingProxyExchange rollcallProxyExchange(RestClientProxyExchange exchange, LoadBalancerClient balancer) {
            return new RepeatingProxyExchange(exchange, balancer);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = Connection.REACTIVE_GATEWAY)
    static class ReactiveGateway {
        @Bean
        RepeatingGatewayFilter rollcallGatewayFilter(LoadBalancerClientFactory balancers) {
            return new RepeatingGatewayFilter(balancers);
        }
    }
}
