package io.rollcall.spring.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** The settings with which a {@link ThirdPartyClient} uses only the node of this JVM, and sees its changes soon. */
final class ThirdPartySettings {
    private ThirdPartySettings() {}

    /** Settings for tests often turn a client off. That counts only if the application has another one. */
    static boolean isUsed(ThirdPartyClient client, Environment environment) {
        return client.isPresent()
                && (!client.hasAlternative() || environment.getProperty(client.enabledKey, Boolean.class, true));
    }

    static void apply(
            ThirdPartyClient client, ConfigurableApplicationContext context, SharedNode node, boolean register) {
        List<String> settings =
                new ArrayList<>(List.of(client.enabledKey + "=true", "spring.cloud.loadbalancer.cache.enabled=false"));
        settings.addAll(
                switch (client) {
                    case NETFLIX -> netflix(context.getEnvironment(), node);
                    case ALIBABA -> alibaba(node, register);
                });
        Map<String, Object> values =
                TestPropertySourceUtils.convertInlinedPropertiesToMap(settings.toArray(String[]::new));
        // Within the source of the test's properties, another spelling of a key would win, such as serviceUrl.
        context.getEnvironment()
                .getPropertySources()
                .addBefore(
                        TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME,
                        new MapPropertySource("Rollcall for " + client, values));
    }

    private static List<String> netflix(Environment environment, SharedNode node) {
        Map<String, String> urlsByZone = Binder.get(environment)
                .bind("eureka.client.service-url", Bindable.mapOf(String.class, String.class))
                .orElse(Map.of());
        Stream<String> urls = urlsByZone.keySet().stream().map(zone -> "service-url." + zone + "=" + node.url());
        Stream<String> others = Stream.of(
                "use-dns-for-fetching-service-urls=false",
                "tls.enabled=false",
                "fetch-registry=true",
                "registry-fetch-interval-seconds=1",
                // A fetch that takes longer than the interval would otherwise delay the next ones.
                "cache-refresh-executor-exponential-back-off-bound=1");
        return Stream.concat(urls, others).map("eureka.client."::concat).toList();
    }

    private static List<String> alibaba(SharedNode node, boolean register) {
        return Stream.of(
                        "server-addr=" + node.nacosAddress(),
                        "endpoint=",
                        // TestRegistry registers and looks up in the default namespace and group.
                        "namespace=",
                        "group=DEFAULT_GROUP",
                        // All instances of a test may leave at once, and those of an earlier run are gone.
                        "naming-push-empty-protection=false",
                        "naming-load-cache-at-start=false",
                        "register-enabled=" + register,
                        "ip=127.0.0.1",
                        // A persistent entry would stay on disk until the next run.
                        "ephemeral=true",
                        "graceful-shutdown-wait-time=0")
                .map("spring.cloud.nacos.discovery."::concat)
                .toList();
    }
}
