package io.rollcall.server.system.proxies;

import io.rollcall.client.model.Instance;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.server.system.nacos.NacosPrograms;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Spring applications in processes of their own. A call through one gives the id of the backend, by default of ORDERS. */
public final class SpringCallers implements AutoCloseable {

    private static final String CACHE = "spring.cloud.loadbalancer.cache.enabled=true";

    private final Path folder;
    private final String alibabaClasses;
    private final List<TestProcess> applications = new ArrayList<>();

    SpringCallers(Path folder) throws IOException {
        alibabaClasses = NacosPrograms.classPath(NacosPrograms.NEWEST);
        this.folder = folder;
    }

    Supplier<String> withStarter(List<RollcallProcess> nodes) throws URISyntaxException {
        return start(
                starterInPlaceOfAlibaba(alibabaClasses),
                "starter",
                "spring.cloud.rollcall.instance.register=false",
                nodes.stream()
                        .map(node -> "http://" + node.address())
                        .collect(Collectors.joining(",", "spring.cloud.rollcall.servers=", "")));
    }

    Supplier<String> withAlibaba(List<String> nacosAddresses) throws URISyntaxException {
        return start(
                alibabaClasses,
                "alibaba",
                "spring.cloud.nacos.discovery.register-enabled=false",
                "spring.cloud.nacos.discovery.ip=127.0.0.1",
                "spring.cloud.loadbalancer.nacos.enabled=true",
                "spring.cloud.nacos.discovery.server-addr=" + String.join(",", nacosAddresses));
    }

    /** Starts one application for each client, with its default polls and caches. A call takes the name to call. */
    Map<String, UnaryOperator<String>> securedWithCaches(SecuredSetup setup, String urls, List<Integer> nacosPorts)
            throws IOException, URISyntaxException {
        List<String> properties = new ArrayList<>(setup.springTrust());
        properties.addAll(NacosPrograms.securedAlibaba(
                setup,
                nacosPorts.stream().map(port -> "https://127.0.0.1:" + port).toList(),
                setup.clients()));
        properties.addAll(List.of(
                CACHE,
                "spring.cloud.nacos.discovery.register-enabled=false",
                "eureka.client.service-url.defaultZone=" + urls,
                "eureka.client.register-with-eureka=false",
                "eureka.client.jersey.enabled=false"));
        List<String> starter = List.of(
                CACHE,
                "spring.cloud.rollcall.instance.register=false",
                "spring.cloud.rollcall.servers=" + urls,
                "spring.cloud.rollcall.trusted-file=" + setup.trusted());
        return Map.of(
                "Eureka client",
                startCaller(SpringEurekaServer.classPath(), "eureka", properties),
                "Alibaba",
                startCaller(alibabaClasses, "alibaba", properties),
                "starter",
                startCaller(starterInPlaceOfAlibaba(alibabaClasses), "starter", starter));
    }

    public static String starterInPlaceOfAlibaba(String alibabaClasses) throws URISyntaxException {
        Path starter = Needs.file(Path.of("..", "client", "spring", "target", "classes"), "mvn package -DskipTests");
        Path client = Path.of(Instance.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        return Stream.concat(
                        Stream.of(starter, client)
                                .map(path -> path.toAbsolutePath().toString()),
                        Stream.of(alibabaClasses.split(File.pathSeparator, -1)).filter(jar -> !jar.contains("alibaba")))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Supplier<String> start(String classes, String name, String... properties) throws URISyntaxException {
        UnaryOperator<String> caller = startCaller(classes, name, List.of(properties));
        return () -> caller.apply("orders");
    }

    private UnaryOperator<String> startCaller(String classes, String name, List<String> properties)
            throws URISyntaxException {
        int port = Ports.free();
        applications.add(NacosPrograms.startSpring(folder, classes, name, port, properties));
        HttpTarget application = HttpTarget.at(port);
        return app -> application
                .trySend("GET", "/call/" + app, "", Eventually.PATIENCE)
                .text()
                .replace(name + " called ", "");
    }

    @Override
    public void close() {
        applications.forEach(TestProcess::kill);
        applications.forEach(application -> System.out.println(application.output()));
    }
}
