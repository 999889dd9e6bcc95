package io.rollcall.server.system.hosts;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The only instance of an application, on a host with the application's name. It uses the Java client, and has a port. */
public final class ListeningClient implements AutoCloseable {
    static final int PORT = 8_080;

    /** The instance is late after a few seconds, but its lease outlasts a test. */
    private static final LeaseTerms LEASE = new LeaseTerms(2, 300);

    final String name;
    final TestProcess process;
    private final HostCluster cluster;

    ListeningClient(HostCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        Host host = cluster.network.add(name);
        process = host.start(
                ListeningClient.class,
                cluster.urls(HostNetwork.HTTP_PORT).replace("://", "://" + cluster.setup.clients() + "@"),
                cluster.setup.trusted().toString(),
                name,
                cluster.network.address(name));
    }

    /** Takes the nodes' URLs, the file of trusted certificates, the name and the address. Prints each connection. */
    public static void main(String[] arguments) throws IOException {
        Instance instance = Instance.of(arguments[2], arguments[2], arguments[3], arguments[3], new Port(PORT, true));
        try (ServerSocket port = new ServerSocket(PORT)) {
            var _ = RegistryClient.start(ClientSettings.builder()
                    .server(arguments[0])
                    .trust(Path.of(arguments[1]))
                    .instance(instance.withLease(LEASE))
                    .build());
            while (true) {
                try (Socket connection = port.accept()) {
                    System.out.println("received " + connection.getInputStream().readAllBytes().length + " bytes");
                }
            }
        }
    }

    void awaitEmptyConnection() {
        process.awaitLine(Pattern.compile("^received 0 bytes$"), Eventually.PATIENCE);
    }

    boolean isHeldAt(RollcallProcess node) {
        return node.read("/api/v1/applications/" + name)
                .findValuesAsText("held")
                .contains("true");
    }

    /** Fails if the node does not list the instance. */
    boolean getsCallsAt(RollcallProcess node) {
        return node.read(path()).requiredAt("/instance/status").asText().equals("UP");
    }

    private String path() {
        return "/eureka/apps/" + name + "/" + name;
    }

    @Override
    public void close() {
        process.kill();
        cluster.a.delete(path());
    }
}
