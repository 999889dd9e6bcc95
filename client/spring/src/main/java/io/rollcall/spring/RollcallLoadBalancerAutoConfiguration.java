package io.rollcall.spring;

import io.rollcall.spring.balancing.Balancing;
import io.rollcall.spring.balancing.InstanceLists;
import io.rollcall.spring.declared.Preloading;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Import;

/**
 * Configures load balancing. The application loads its declared services at startup, and retries a call at another
 * instance if the chosen instance is gone.
 */
@AutoConfiguration(
        after = RollcallClientAutoConfiguration.class,
        afterName = {
            "org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration",
            "org.springframework.cloud.gateway.server.mvc.GatewayServerMvcAutoConfiguration"
        },
        beforeName = {
            "org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration",
            "org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerClientAutoConfiguration"
        })
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean({InstanceLists.class, LoadBalancerClientFactory.class})
@Import({Balancing.class, Preloading.class})
public class RollcallLoadBalancerAutoConfiguration {}
