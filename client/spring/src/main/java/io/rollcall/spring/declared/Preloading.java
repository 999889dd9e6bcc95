package io.rollcall.spring.declared;

import io.rollcall.client.RegistryClient;
import io.rollcall.spring.RollcallProperties;
import io.rollcall.spring.settings.Connection;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.server.mvc.config.GatewayMvcProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The beans that load declared services, with one source for each optional library. Routes are read from a gateway's
 * beans instead of its properties, because the property prefixes differ between versions.
 */
@Configuration(proxyBeanMethods = false)
public class Preloading {
    /**
     * Loads the declared services, unless the client follows the whole registry anyway. A client with a fixed list of
     * applications logs a warning for each declared service outside that list.
     */
    @Bean
    DeclaredServices rollcallDeclaredServices(
            List<Declarations> sources, RegistryClient client, RollcallProperties properties) {
        return new DeclaredServices(
                Connection.followsSome(properties) ? sources : List.of(),
                client::followAsync,
                properties.startTimeout());
    }

    @Bean
    Declarations rollcallEagerClients(Environment environment) {
        return () -> Flux.fromIterable(Binder.get(environment)
                .bind("spring.cloud.loadbalancer.eager-load.clients", Bindable.listOf(String.class))
                .orElseGet(List::of));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.cloud.openfeign.FeignClient")
    static class Feign {
        @Bean
        Declarations rollcallFeignClients(ConfigurableListableBeanFactory beans) {
            return new FeignClients(beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = Connection.REACTIVE_GATEWAY)
    static class ReactiveGateway {
        private final ObjectProvider<DeclaredServices> declared;

        ReactiveGateway(ObjectProvider<DeclaredServices> declared) {
            this.declared = declared;
        }

        /** The primary locator combines the routes of all other locators. */
        @Bean
        Declarations rollcallReactiveRoutes(ObjectProvider<RouteLocator> locator) {
            return () -> Mono.justOrEmpty(locator.getIfUnique())
                    .flatMapMany(RouteLocator::getRoutes)
                    .mapNotNull(route -> RouteUris.service(route.getUri()));
        }

        @EventListener
        void routesRefreshed(RefreshRoutesResultEvent result) {
            if (result.isSuccess()) {
                declared.getObject().refresh();
            }
        }
    }

    /** Finds only routes that properties define. A route defined in Java hides its service name in a lambda. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.cloud.gateway.server.mvc.config.GatewayMvcProperties")
    static class ServletGateway {
        @Bean
        Declarations rollcallServletRoutes(ObjectProvider<GatewayMvcProperties> properties) {
            return () -> Mono.justOrEmpty(properties.getIfUnique())
                    .flatMapMany(gateway -> Flux.fromIterable(gateway.getRoutes())
                            .concatWith(Flux.fromIterable(gateway.getRoutesMap().values())))
                    .mapNotNull(route -> RouteUris.service(route.getUri()));
        }
    }
}
