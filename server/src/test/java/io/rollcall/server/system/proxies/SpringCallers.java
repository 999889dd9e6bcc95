package io.rollcall.server.system.proxies;

import io.rollcall.client.model.Instance;
import io.rollcall.server.process.RollcallProcess;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Spring applications in processes of their own. Each call through one goes to ORDERS, and gives the id of the backend. */
public final class SpringCallers implements AutoCloseable {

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
        int port = Ports.free();
        applications.add(NacosPrograms.startSpring(folder, classes, name, port, List.of(properties)));
        HttpTarget application = HttpTarget.at(port);
        return () -> application
                .trySend("GET", "/call/orders", "", Eventually.PATIENCE)
                .text()
                .replace(name + " called ", "");
    }

    @Override
    public void close() {
        applications.forEach(TestProcess::kill);
        applications.forEach(application -> System.out.println(application.output()));
    }
}
