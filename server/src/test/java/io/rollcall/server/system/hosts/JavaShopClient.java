package io.rollcall.server.system.hosts;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Rollcall's Java client, in a process that runs {@link #main}. */
public final class JavaShopClient implements ShopClient {
    static final String HOST = "java";

    private static final String LIST = "list ";
    private static final Pattern WATCHING = Pattern.compile("watching server https://(\\w+)");
    private static final int PORT = 8_080;

    private final HostCluster cluster;
    private final TestProcess process;

    JavaShopClient(HostCluster cluster) {
        this.cluster = cluster;
        Host host = cluster.network.add(HOST);
        process = host.start(
                JavaShopClient.class,
                cluster.urls(HostNetwork.HTTP_PORT).replace("://", "://" + cluster.setup.clients() + "@"),
                cluster.setup.trusted().toString(),
                cluster.network.address(HOST));
    }

    /**
     * Runs the client. The arguments are the nodes' URLs, the file of trusted certificates and the client's address. It
     * prints each list, and exits when its input closes.
     */
    public static void main(String[] arguments) throws IOException {
        // The JVM's default DNS cache time of 30 s would hide a short outage of DNS.
        Security.setProperty("networkaddress.cache.ttl", "1");
        ClientSettings settings = ClientSettings.builder()
                .server(arguments[0])
                .trust(Path.of(arguments[1]))
                .instance(Shop.instance(arguments[2], PORT))
                .build();
        try (RegistryClient client = RegistryClient.start(settings)) {
            client.listen(
                    Shop.APP,
                    instances -> System.out.println(
                            instances.stream().map(Instance::id).collect(Collectors.joining(" ", LIST, ""))));
            System.in.readAllBytes();
        }
    }

    @Override
    public String id() {
        return cluster.network.address(HOST) + ":" + PORT;
    }

    @Override
    public RollcallProcess awaitNode() {
        // Read the client's log, because the nodes' metric of watchers also counts Nacos subscribers.
        String host = Eventually.present(
                "a watch",
                () -> WATCHING.matcher(process.output())
                        .results()
                        .map(match -> match.group(1))
                        .reduce((earlier, later) -> later));
        return cluster.nodes.stream()
                .filter(node -> node.name().equals(host))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public List<Set<String>> lists() {
        return process.output()
                .lines()
                .filter(line -> line.startsWith(LIST))
                .map(line -> Set.of(line.substring(LIST.length()).split(" ", -1)))
                .toList();
    }

    @Override
    public void close() {
        process.close();
        System.out.println(process.output().replaceAll("(?m)^", HOST + " | "));
    }

    @Override
    public String toString() {
        return "the Java client";
    }
}
