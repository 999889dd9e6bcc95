package io.rollcall.spring.declared;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.cloud.openfeign.FeignClientProperties;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Flux;

/** The services of the Feign clients that have no fixed URL. Reading them creates no client. */
final class FeignClients implements Declarations {
    private final ConfigurableListableBeanFactory beans;
    /**
     * The service names. They are cached, because they never change and a gateway asks for them after each refresh of
     * its routes.
     */
    private final Flux<String> services;

    FeignClients(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.services = Flux.defer(() -> Flux.fromArray(beans.getBeanDefinitionNames()))
                .filter(this::mayBeClient)
                .mapNotNull(this::service)
                .cache();
    }

    @Override
    public Flux<String> services() {
        return services;
    }

    /**
     * Only an interface or a proxy can be a Feign client. A controller may implement a client's interface, but does not
     * call that service.
     */
    private boolean mayBeClient(String bean) {
        Class<?> type = beans.getType(bean, false);
        return type != null && (type.isInterface() || Proxy.isProxyClass(type));
    }

    private @Nullable String service(String bean) {
        FeignClient client = beans.findAnnotationOnBean(bean, FeignClient.class, false);
        if (client == null || !resolve(client.url()).isBlank()) {
            return null;
        }
        String name = resolve(client.name());
        String contextId = resolve(client.contextId());
        if (hasConfiguredUrl(contextId.isBlank() ? name : contextId)) {
            return null;
        }
        // Feign permits a scheme and a path in the name.
        return URI.create(name.contains("://") ? name : "http://" + name).getHost();
    }

    private boolean hasConfiguredUrl(String contextId) {
        return beans.getBeanProvider(FeignClientProperties.class).stream()
                .map(properties -> properties.getConfig().get(contextId))
                .anyMatch(config -> config != null && StringUtils.hasText(config.getUrl()));
    }

    private String resolve(String value) {
        return Objects.requireNonNullElse(new EmbeddedValueResolver(beans).resolveStringValue(value), "");
    }
}
