package io.rollcall.server.system.hosts;

import io.rollcall.server.process.EurekaApplication;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.server.system.nacos.CallingApplication;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three hosts that each run a server of Rollcall, Eureka and Consul, with default intervals. */
final class ComparedRegistries {
    /** Clients try the hosts in this order. */
    static final List<String> HOSTS = List.of("c", "a", "b");

    static final int EUREKA_PORT = 8_762;
    static final int CONSUL_PORT = 8_500;
    static final int DNS_PORT = 8_653;

    private final HostPrograms programs;
    private final HostNetwork network;

    ComparedRegistries(HostPrograms programs) {
        this.programs = programs;
        network = programs.network;
    }

    /** Adds the three hosts, and further hosts that run only a Consul agent. */
    void start(List<String> furtherHosts) throws IOException, URISyntaxException {
        HOSTS.forEach(network::add);
        Path secret = RollcallProcess.secretFile(programs.folder);
        for (String host : HOSTS) {
            programs.startSpring(
                    host,
                    EUREKA_PORT,
                    EurekaApplication.class,
                    SpringEurekaServer.classPath(),
                    "eureka.instance.hostname=" + network.address(host),
                    "eureka.client.fetch-registry=false",
                    serviceUrls(EUREKA_PORT));
        }
        for (String host : HOSTS) {
            startConsul(host, "-server", "-bootstrap-expect=" + HOSTS.size());
            startRollcall(host, secret);
        }
        for (String host : furtherHosts) {
            network.add(host);
            startConsul(host);
        }
    }

    private void startRollcall(String host, Path secret) {
        List<String> command = new ArrayList<>(TestProcess.JAVA);
        command.addAll(List.of(
                "-jar",
                RollcallJar.CURRENT.file().toString(),
                "serve",
                "--name=" + host,
                "--bind=" + network.address(host),
                "--insecure=true",
                "--data-dir=" + programs.folder.resolve(host),
                "--peers=" + each("http://%s:" + HostNetwork.HTTP_PORT, ","),
                "--cluster-secret-file=" + secret,
                "--nacos.port=" + HostCluster.NACOS_PORT,
                "--dns.port=" + DNS_PORT,
                "--dns.bind=" + network.address(host),
                "--dns.allow=10.0.0.0/8"));
        programs.startServer(host, HostNetwork.HTTP_PORT, command);
    }

    private void startConsul(String host, String... flags) {
        List<String> command = new ArrayList<>(List.of(
                Needs.program("consul", "micromamba install -c conda-forge consul")
                        .toString(),
                "agent",
                "-node=" + host,
                "-bind=" + network.address(host),
                "-client=0.0.0.0",
                "-retry-join=" + network.address(HOSTS.get(0)),
                "-data-dir=" + programs.folder.resolve("consul-" + host),
                "-hcl=disable_update_check=true"));
        command.addAll(List.of(flags));
        programs.startServer(host, CONSUL_PORT, command);
    }

    /** Registers at the host's agent. The TCP check has the default interval of Spring Cloud Consul. */
    void registerAtConsul(String host, String app, int port) throws IOException {
        String service = """
                {"ID": "%1$s-%3$d", "Name": "%1$s", "Address": "%2$s", "Port": %3$d,
                 "Check": {"TCP": "%2$s:%3$d", "Interval": "10s"}}
                """.formatted(app, network.address(host), port);
        programs.reach(host, CONSUL_PORT)
                .send("PUT", "/v1/agent/service/register", service)
                .expect(200);
    }

    /** Starts a Spring application with the Eureka client, and with the time-outs that the manual advises. */
    TestProcess startEurekaClient(String host, int port, int registryPort, String... more)
            throws IOException, URISyntaxException {
        Stream<String> common = Stream.of(
                serviceUrls(registryPort),
                "eureka.instance.hostname=" + network.address(host),
                "eureka.client.rest-template-timeout.connect-timeout=2000",
                "eureka.client.rest-template-timeout.connect-request-timeout=2000",
                "eureka.client.rest-template-timeout.socket-timeout=2000",
                "eureka.client.jersey.enabled=false");
        return programs.startSpring(
                host,
                port,
                CallingApplication.class,
                SpringEurekaServer.classPath(),
                Stream.concat(common, Stream.of(more)).toArray(String[]::new));
    }

    /** Fills a pattern with the address of each of the three hosts. */
    String each(String pattern, String separator) {
        return HOSTS.stream()
                .map(host -> pattern.replace("%s", network.address(host)))
                .collect(Collectors.joining(separator));
    }

    private String serviceUrls(int port) {
        return "eureka.client.service-url.defaultZone=" + each("http://%s:" + port + "/eureka/", ",");
    }
}
