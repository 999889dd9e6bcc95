package io.rollcall.spring.test;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/** Makes tests wait for the {@link ThirdPartyClient} of a Spring context, from its start until it closes. */
final class DiscoveryBeans implements ApplicationListener<ApplicationContextEvent> {
    private final ThirdPartyClient client;
    private final ConfigurableApplicationContext context;
    private final SharedNode node;
    private volatile @Nullable DiscoveryView view;

    DiscoveryBeans(ThirdPartyClient client, ConfigurableApplicationContext context, SharedNode node) {
        this.client = client;
        this.context = context;
        this.node = node;
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        // Each load balancer has a child context, whose events arrive here too.
        if (!event.getApplicationContext().equals(context)) {
            return;
        }
        if (event instanceof ContextRefreshedEvent && view == null) {
            lookUp().ifPresent(lookUp -> {
                view = new DiscoveryView(client, context, lookUp);
                node.add(view);
            });
        } else if (event instanceof ContextClosedEvent && view != null) {
            node.remove(view);
        }
    }

    /** Both kinds of bean read the same cache. A test slice may have neither. */
    private Optional<Function<String, List<ServiceInstance>>> lookUp() {
        return bean(DiscoveryClient.class)
                .<Function<String, List<ServiceInstance>>>map(blocking -> blocking::getInstances)
                .or(() -> bean(ReactiveDiscoveryClient.class)
                        .map(reactive ->
                                name -> reactive.getInstances(name).toStream().toList()));
    }

    private <T> Optional<T> bean(Class<T> type) {
        return context.getBeanProvider(type).stream().filter(client::owns).findFirst();
    }
}
