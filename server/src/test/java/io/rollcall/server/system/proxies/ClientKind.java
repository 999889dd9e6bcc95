package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.system.nacos.NacosPrograms;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The ways in which a process stays registered. Each uses the default times of its client. */
enum ClientKind {
    SPRING_EUREKA,
    STARTER,
    NACOS_HTTP,
    WITHOUT_CONNECTION,
    CHECKED_ENTRY;

    /** Where a process runs and registers. */
    record Place(Path folder, HttpTarget node, HttpTarget nacos, String app, String host, int port) {
        Instance instance(String... metadata) {
            return Backends.at(app, host, host, port, metadata)
                    .withLease(LeaseTerms.DEFAULT)
                    .withLastDirtyTimestamp(System.currentTimeMillis());
        }
    }

    /** Starts a process, and returns what kills it. */
    Runnable start(Place at) throws IOException, URISyntaxException {
        if (this == SPRING_EUREKA || this == STARTER) {
            return startSpring(at)::kill;
        }
        Backend backend = new Backend(at.host, new InetSocketAddress(at.host, at.port));
        BackgroundTasks renewals = new BackgroundTasks(1);
        if (this == NACOS_HTTP) {
            String query = "?serviceName=" + at.app + "&ip=" + at.host + "&port=" + at.port;
            at.nacos.send("POST", "/nacos/v1/ns/instance" + query, "").expect(200);
            renewals.pausing(Duration.ofSeconds(5), () -> at.nacos.put("/nacos/v1/ns/instance/beat" + query));
        } else if (this == WITHOUT_CONNECTION) {
            String path = "/eureka/apps/" + at.app;
            sendAndClose(at, "POST " + path, InstanceBody.of(at.instance()).json());
            renewals.pausing(Duration.ofSeconds(30), () -> sendAndClose(at, "PUT " + path + "/" + at.host, ""));
        } else {
            InstanceBody entry = InstanceBody.of(at.instance("rollcall.check=tcp"));
            assertThat(at.node
                            .putJson("/api/v1/instances/" + at.app + "/" + at.host + "?ephemeral=false", entry)
                            .isGood())
                    .isTrue();
        }
        return () -> {
            backend.close();
            renewals.close();
        };
    }

    private TestProcess startSpring(Place at) throws IOException, URISyntaxException {
        String classes = this == STARTER
                ? SpringCallers.starterInPlaceOfAlibaba(NacosPrograms.classPath(NacosPrograms.NEWEST))
                : SpringEurekaServer.classPath();
        List<String> properties = List.of(
                "server.address=" + at.host,
                "eureka.client.service-url.defaultZone=" + at.node.url() + "/eureka/",
                "eureka.client.jersey.enabled=false",
                "eureka.instance.hostname=" + at.host,
                "eureka.instance.ip-address=" + at.host,
                "eureka.instance.instance-id=" + at.host);
        return NacosPrograms.startSpring(at.folder, classes, at.app, at.port, properties);
    }

    private static void sendAndClose(Place at, String request, String body) {
        URI node = URI.create(at.node.url());
        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            String text = request + " HTTP/1.1\r\nHost: " + node.getAuthority()
                    + "\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: " + body.length()
                    + "\r\n\r\n" + body;
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 20");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
