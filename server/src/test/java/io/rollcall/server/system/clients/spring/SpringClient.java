package io.rollcall.server.system.clients.spring;

import com.netflix.appinfo.InstanceInfo;
import com.netflix.discovery.EurekaClient;
import com.netflix.discovery.Jersey3DiscoveryClientOptionalArgs;
import com.netflix.discovery.shared.transport.jersey.TransportClientFactories;
import com.netflix.discovery.shared.transport.jersey3.Jersey3TransportClientFactories;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.netflix.eureka.CloudEurekaClient;
import org.springframework.cloud.util.ProxyUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.ReactorResourceFactory;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/** A small Spring Boot application that registers itself. */
public record SpringClient(ConfigurableApplicationContext context) implements AutoCloseable {
    private static final String RUNS = "the application runs";

    /** The HTTP client that Spring's Eureka client uses; the first is its default. */
    public enum Transport {
        REST_TEMPLATE,
        REST_CLIENT,
        WEB_CLIENT,
        /** Netflix's own. The application provides its two beans. */
        JERSEY;

        /** Name of the transport, as a part of an application's name. */
        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Returns the settings by which an application trusts a node. */
        String[] trust(SecuredSetup setup) {
            // The WebClient transport ignores eureka.client.tls.*.
            return this == WEB_CLIENT
                    ? new String[] {
                        "spring.ssl.bundle.pem.rollcall.truststore.certificate=file:" + setup.trusted(),
                        "spring.http.reactiveclient.ssl.bundle=rollcall"
                    }
                    : setup.springTrust().toArray(String[]::new);
        }
    }

    /**
     * Starts an application in this process, with intervals of one second instead of 30.
     *
     * @param more properties of the application, each {@code key=value}
     */
    public static SpringClient start(String serviceUrl, String app, Transport transport, String... more) {
        List<String> properties = new ArrayList<>(List.of(more));
        properties.addAll(List.of(
                "eureka.client.restclient.enabled=" + (transport == Transport.REST_CLIENT),
                "eureka.client.webclient.enabled=" + (transport == Transport.WEB_CLIENT),
                "eureka.client.jersey.enabled=" + (transport == Transport.JERSEY),
                "eureka.client.registry-fetch-interval-seconds=1",
                "eureka.client.instance-info-replication-interval-seconds=1",
                "eureka.instance.lease-renewal-interval-in-seconds=1",
                "eureka.instance.metadata-map.zone=z1"));
        return withDefaults(serviceUrl, app, properties);
    }

    /** Starts an application in this process that has Spring's default settings apart from these. */
    public static SpringClient withDefaults(String serviceUrls, String app, List<String> properties) {
        Stream<String> common = Stream.of(
                "spring.application.name=" + app,
                "spring.main.banner-mode=off",
                "spring.jmx.enabled=false",
                "eureka.client.service-url.defaultZone=" + serviceUrls,
                "eureka.instance.instance-id=" + app + "-1",
                "eureka.instance.hostname=localhost",
                "eureka.instance.non-secure-port=9001");
        return new SpringClient(new SpringApplicationBuilder(Application.class)
                // Jersey is on this class path for Netflix's own client, and Spring would prefer it.
                .properties("eureka.client.jersey.enabled=false")
                .web(WebApplicationType.NONE)
                .run(Stream.concat(common, properties.stream())
                        .map(property -> "--" + property)
                        .toArray(String[]::new)));
    }

    /**
     * Runs the application as a program of its own, which a test can kill, and which shuts down regularly on SIGTERM.
     *
     * @param arguments service URL, name of the application, and more properties
     */
    public static void main(String[] arguments) throws InterruptedException {
        List<String> more = List.of(arguments).subList(2, arguments.length);
        start(arguments[0], arguments[1], Transport.REST_TEMPLATE, more.toArray(String[]::new));
        System.out.println(RUNS);
        // The application has no thread that keeps the JVM alive.
        new CountDownLatch(1).await();
    }

    /** Starts the program and waits until the application runs. */
    static TestProcess process(String serviceUrl, String app, String... more) {
        List<String> command = new ArrayList<>(List.of(
                "-Dorg.springframework.boot.logging.LoggingSystem=none",
                "-cp",
                System.getProperty("java.class.path"),
                SpringClient.class.getName(),
                serviceUrl,
                app));
        command.addAll(List.of(more));
        TestProcess process = TestProcess.java(command);
        process.awaitLine(Pattern.compile(RUNS), Eventually.PATIENCE);
        return process;
    }

    public DiscoveryClient discovery() {
        return context.getBean(DiscoveryClient.class);
    }

    CloudEurekaClient eureka() {
        EurekaClient client = context.getBean(EurekaClient.class);
        return (CloudEurekaClient) ProxyUtils.getTargetObject(client);
    }

    /** Returns the status of each instance of an application in this client's list, by id. */
    Map<String, String> statuses(String app) {
        Map<String, String> statuses = new TreeMap<>();
        var application = eureka().getApplication(app);
        if (application != null) {
            for (InstanceInfo instance : application.getInstancesAsIsFromEureka()) {
                statuses.put(instance.getId(), instance.getStatus().name());
            }
        }
        return statuses;
    }

    public String statusOf(String app, String instanceId) {
        return statuses(app).getOrDefault(instanceId, "absent");
    }

    @Override
    public void close() {
        context.close();
    }

    /** Public, because Spring instantiates it. */
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    public static class Application {
        @Bean
        @ConditionalOnProperty("eureka.client.jersey.enabled")
        TransportClientFactories<?> jersey() {
            return Jersey3TransportClientFactories.getInstance();
        }

        @Bean
        @ConditionalOnProperty("eureka.client.jersey.enabled")
        Jersey3DiscoveryClientOptionalArgs jerseyOptions() {
            return new Jersey3DiscoveryClientOptionalArgs();
        }

        /**
         * Spring Boot closes Netty's event loops before the Eureka client, which then cannot cancel its registration.
         * With event loops of its own, the application can cancel with the WebClient transport too.
         */
        @Bean
        ReactorResourceFactory eventLoops() {
            ReactorResourceFactory loops = new ReactorResourceFactory();
            loops.setUseGlobalResources(false);
            loops.setLoopResources(LoopResources.create("interop"));
            loops.setConnectionProvider(ConnectionProvider.create("interop"));
            return loops;
        }
    }
}
