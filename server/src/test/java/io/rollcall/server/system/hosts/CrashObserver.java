package io.rollcall.server.system.hosts;

import io.rollcall.server.system.nacos.CallingApplication;
import io.rollcall.server.system.nacos.NacosPrograms;
import io.rollcall.server.system.proxies.SpringCallers;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * A registry's list or a caller, at which {@link CrashTimesIT} measures.
 *
 * @param isRight tests an application that has the given number of living instances
 */
record CrashObserver(String registry, String name, BiPredicate<String, Integer> isRight) {
    static final String HOST = "callers";
    static final String ROLLCALL = "Rollcall";

    private static final Pattern UP = Pattern.compile("\"status\": ?\"UP\"");
    private static final Pattern SERVICE = Pattern.compile("\"Service\": ?\\{");

    /** Starts the callers of these applications, and returns them with the lists. */
    static List<CrashObserver> startAll(HostPrograms programs, ComparedRegistries registries, List<String> apps)
            throws IOException, URISyntaxException {
        String alibaba = NacosPrograms.classPath(NacosPrograms.NEWEST);
        Path consul = Needs.file(
                Path.of("reference/consul/target/spring-consul.classpath"), "mvn -f server/reference/consul package");
        registries.startEurekaClient(HOST, 8_001, HostNetwork.HTTP_PORT);
        registries.startEurekaClient(HOST, 8_002, ComparedRegistries.EUREKA_PORT);
        programs.startSpring(
                HOST,
                8_003,
                CallingApplication.class,
                SpringCallers.starterInPlaceOfAlibaba(alibaba),
                "spring.cloud.rollcall.servers=" + registries.each("http://%s:" + HostNetwork.HTTP_PORT, ","));
        programs.startSpring(
                HOST,
                8_004,
                CallingApplication.class,
                alibaba,
                "spring.cloud.nacos.discovery.server-addr=" + registries.each("%s:" + HostCluster.NACOS_PORT, ","));
        programs.startSpring(
                HOST,
                8_005,
                CallingApplication.class,
                Files.readString(consul).strip(),
                "spring.cloud.consul.discovery.query-passing=true");
        startHaproxy(programs, registries, 8_006, apps);
        return List.of(
                list(ROLLCALL, programs.reach("a", HostNetwork.HTTP_PORT), "/eureka/apps/APP", UP),
                list("Eureka", programs.reach("a", ComparedRegistries.EUREKA_PORT), "/eureka/apps/APP", UP),
                list(
                        "Consul",
                        programs.reach("a", ComparedRegistries.CONSUL_PORT),
                        "/v1/health/service/APP?passing",
                        SERVICE),
                caller(ROLLCALL, "Eureka client", programs.reach(HOST, 8_001)),
                caller("Eureka", "Eureka client", programs.reach(HOST, 8_002)),
                caller(ROLLCALL, "starter", programs.reach(HOST, 8_003)),
                caller(ROLLCALL, "Nacos client", programs.reach(HOST, 8_004)),
                caller("Consul", "Consul client", programs.reach(HOST, 8_005)),
                caller(ROLLCALL, "HAProxy", programs.reach(HOST, 8_006)));
    }

    private static CrashObserver list(String registry, HttpTarget server, String path, Pattern offered) {
        return new CrashObserver(
                registry,
                "list",
                (app, living) -> offered.matcher(read(server, path.replace("APP", app)))
                                .results()
                                .count()
                        == living);
    }

    private static CrashObserver caller(String registry, String name, HttpTarget caller) {
        return new CrashObserver(
                registry, name, (app, living) -> read(caller, "/try/" + app).equals(app));
    }

    /** Uses the JDK's blocking client, which needs less CPU time than that of {@link HttpTarget}. */
    private static String read(HttpTarget target, String path) {
        try {
            URLConnection connection = URI.create(target.url() + path).toURL().openConnection();
            connection.setRequestProperty("Accept", "application/json");
            connection.setReadTimeout((int) Eventually.PATIENCE.toMillis());
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException failed) {
            return "";
        }
    }

    private static void startHaproxy(HostPrograms programs, ComparedRegistries registries, int port, List<String> apps)
            throws IOException {
        StringBuilder config = new StringBuilder(
                """
                global
                  maxconn 500
                resolvers rollcall
                  %s
                  accepted_payload_size 65535
                defaults
                  mode http
                  timeout connect 2s
                  timeout client 5m
                  timeout server 1m
                  retries 0
                  balance roundrobin
                frontend calls
                  bind :%d
                  use_backend %%[path,field(3,/)]
                """.formatted(registries.each("nameserver n%s tcp@%s:" + ComparedRegistries.DNS_PORT, "\n"), port));
        for (String app : apps) {
            config.append("""
                    backend %1$s
                      http-request set-path /name
                      server-template s 10 _%1$s._tcp.service.rollcall resolvers rollcall init-addr none
                    """.formatted(app));
        }
        Path file = Files.writeString(programs.folder.resolve("haproxy.cfg"), config);
        Path haproxy = Needs.program("haproxy", "apt-get install haproxy");
        programs.startServer(HOST, port, List.of(haproxy.toString(), "-db", "-f", file.toString()));
    }

    @Override
    public String toString() {
        return registry + ", " + name;
    }
}
