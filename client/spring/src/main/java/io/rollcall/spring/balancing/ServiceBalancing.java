package io.rollcall.spring.balancing;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils;
import org.springframework.cloud.loadbalancer.support.SimpleObjectProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Flux;

/**
 * Beans in the context that Spring's load balancer creates for each service. Its discovery clients hide those of the
 * application, and leave out refused instances. The filter therefore runs before every other, such as that for zones,
 * while the application's own clients still list all instances.
 */
@Configuration(proxyBeanMethods = false)
class ServiceBalancing {
    /** The name of an optional bean that replaces the clock. */
    private static final String CLOCK = "rollcallNanoTime";

    @Bean({"rollcallRefusedInstances", "rollcallRefusalListener"})
    RefusedInstances rollcallRefusedInstances(ApplicationContext context) {
        return new RefusedInstances(
                context.containsBean(CLOCK) ? context.getBean(CLOCK, LongSupplier.class) : System::nanoTime);
    }

    @Bean
    static HealthCheckedLists rollcallHealthCheckedLists(ApplicationContext context) {
        return new HealthCheckedLists(context);
    }

    @Bean
    @ConditionalOnClass(name = Balancing.SERVLET_GATEWAY)
    GatewayChoices rollcallGatewayChoices(Environment environment, RefusedInstances refused) {
        return new GatewayChoices(LoadBalancerClientFactory.getName(environment), refused);
    }

    @Bean
    @Primary
    @ConditionalOnBean(DiscoveryClient.class)
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    DiscoveryClient rollcallReachableInstances(
            ApplicationContext context, RefusedInstances refused, HealthCheckedLists checked) {
        return new Blocking(ofApplication(context, DiscoveryClient.class), filter(refused, checked));
    }

    @Bean
    @Primary
    @ConditionalOnBean(ReactiveDiscoveryClient.class)
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    ReactiveDiscoveryClient rollcallReactiveReachableInstances(
            ApplicationContext context, RefusedInstances refused, HealthCheckedLists checked) {
        return new Reactive(ofApplication(context, ReactiveDiscoveryClient.class), filter(refused, checked));
    }

    /** Puts the weights in front of Spring's default balancer. A balancer of the application stays as it is. */
    @Bean
    static BeanPostProcessor rollcallWeights(ApplicationContext context) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (bean.getClass() != RoundRobinLoadBalancer.class
                        || !name.equals("reactorServiceInstanceLoadBalancer")) {
                    return bean;
                }
                Environment environment = context.getEnvironment();
                WeightedChoice choice = new WeightedChoice(
                        SingletonSupplier.of(() -> context.getBeanProvider(ServiceInstanceListSupplier.class)
                                .getIfAvailable(NoopServiceInstanceListSupplier::new)),
                        LoadBalancerEnvironmentPropertyUtils.equalToForClientOrDefault(
                                        environment, "configurations", "weighted")
                                || environment.getProperty(WeightedChoice.SETTING, Boolean.class, false),
                        () -> ThreadLocalRandom.current().nextDouble());
                return new RoundRobinLoadBalancer(
                        new SimpleObjectProvider<>(choice), LoadBalancerClientFactory.getName(environment));
            }
        };
    }

    /** Health checks get all instances, because a refused one may be the only one that passes. */
    private static UnaryOperator<List<ServiceInstance>> filter(RefusedInstances refused, HealthCheckedLists checked) {
        return all -> checked.hasChecks() ? all : refused.without(all);
    }

    private static <T> Supplier<T> ofApplication(ApplicationContext context, Class<T> type) {
        return SingletonSupplier.of(
                () -> Objects.requireNonNull(context.getParent()).getBean(type));
    }

    private record Blocking(Supplier<DiscoveryClient> all, UnaryOperator<List<ServiceInstance>> filter)
            implements DiscoveryClient {
        @Override
        public String description() {
            return all.get().description();
        }

        @Override
        public List<ServiceInstance> getInstances(String serviceId) {
            return filter.apply(all.get().getInstances(serviceId));
        }

        @Override
        public List<String> getServices() {
            return all.get().getServices();
        }
    }

    private record Reactive(Supplier<ReactiveDiscoveryClient> all, UnaryOperator<List<ServiceInstance>> filter)
            implements ReactiveDiscoveryClient {
        @Override
        public String description() {
            return all.get().description();
        }

        @Override
        public Flux<ServiceInstance> getInstances(String serviceId) {
            return all.get().getInstances(serviceId).collectList().flatMapIterable(filter);
        }

        @Override
        public Flux<String> getServices() {
            return all.get().getServices();
        }
    }
}
