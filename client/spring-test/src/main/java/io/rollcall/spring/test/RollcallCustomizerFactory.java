package io.rollcall.spring.test;

import io.rollcall.client.RegistryClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** Points the application of a Spring test that has {@link WithRollcall} at the node of this JVM. */
final class RollcallCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> attributes) {
        WithRollcall wanted = TestContextAnnotationUtils.findMergedAnnotation(test, WithRollcall.class);
        return wanted == null ? null : new Customizer(wanted.register());
    }

    /** A record, because Spring shares a context between tests whose customizers are equal. */
    private record Customizer(boolean register) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            SharedNode node = SharedNode.running();
            TestPropertySourceUtils.addInlinedPropertiesToEnvironment(
                    context,
                    // Settings for tests often turn the Netflix client off, and the starter would follow them.
                    "spring.cloud.rollcall.enabled=true",
                    "spring.cloud.rollcall.look-up=true",
                    "spring.cloud.rollcall.servers=" + node.url(),
                    // TestRegistry registers and looks up in the default namespace.
                    "spring.cloud.rollcall.namespace=",
                    // All instances of a test may leave at once.
                    "spring.cloud.rollcall.distrust=0s",
                    "spring.cloud.rollcall.instance.register=" + register,
                    // Others on this machine reach it, whatever its network is.
                    "spring.cloud.rollcall.instance.hostname=localhost",
                    // For an application that has the Netflix client.
                    "eureka.client.service-url.defaultZone=" + node.url(),
                    "eureka.client.register-with-eureka=" + register,
                    "eureka.instance.hostname=localhost");
            context.addApplicationListener(new ClientsOfContext(node));
            for (ThirdPartyClient client : ThirdPartyClient.values()) {
                if (ThirdPartySettings.isUsed(client, context.getEnvironment())) {
                    ThirdPartySettings.apply(client, context, node, register);
                    context.addApplicationListener(new DiscoveryBeans(client, context, node));
                }
            }
        }
    }

    private static List<String> onlyFollowed(Binder properties) {
        return properties.bind("spring.cloud.rollcall.on-demand", Boolean.class).orElse(false)
                ? List.of()
                : properties
                        .bind("spring.cloud.rollcall.applications", Bindable.listOf(String.class))
                        .orElse(List.of());
    }

    private record ClientsOfContext(SharedNode node) implements ApplicationListener<ApplicationContextEvent> {
        @Override
        public void onApplicationEvent(ApplicationContextEvent event) {
            var clients = event.getApplicationContext().getBeanProvider(RegistryClient.class);
            if (event instanceof ContextRefreshedEvent) {
                List<String> only =
                        onlyFollowed(Binder.get(event.getApplicationContext().getEnvironment()));
                clients.forEach(client -> node.add(client, only));
            } else if (event instanceof ContextClosedEvent) {
                clients.forEach(node::remove);
            }
        }
    }
}
