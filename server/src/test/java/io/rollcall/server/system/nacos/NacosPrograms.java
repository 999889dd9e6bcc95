package io.rollcall.server.system.nacos;

import io.rollcall.server.process.SecuredSetup;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the real Nacos clients. Their processes write only into a folder of the test. */
public final class NacosPrograms {
    static final Path SOURCES = Path.of("src", "test", "resources", "nacos").toAbsolutePath();

    /** The version that Spring Cloud Alibaba brings. */
    public static final String NEWEST = "3.0.3";

    /** A version of nacos-client that can get tokens from an OpenID provider. */
    public static final String WITH_OIDC = "3.2.1";

    private static final Path BUILT = Path.of("reference", "nacos", "target");
    private static final String BUILD = "mvn -f server/reference/nacos package";

    private NacosPrograms() {}

    /** The class path of a Spring Cloud Alibaba application, with the given version of the client. */
    public static String classPath(String version) throws IOException {
        String all = Files.readString(Needs.file(BUILT.resolve("alibaba.classpath"), BUILD))
                .strip();
        if (version.equals(NEWEST)) {
            return all;
        }
        try (Stream<Path> others = Files.list(Needs.file(BUILT.resolve("clients"), BUILD))) {
            return Stream.concat(
                            others.map(Path::toString).filter(jar -> jar.endsWith("-" + version + ".jar")),
                            Stream.of(all.split(File.pathSeparator, -1)).filter(jar -> !isPartOfNewest(Path.of(jar))))
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    /** The class path of Dubbo, with the client 2.5.1. */
    static String dubboClassPath() throws IOException {
        return Files.readString(Needs.file(BUILT.resolve("dubbo.classpath"), BUILD))
                        .strip()
                + File.pathSeparator
                + classPath("2.5.1");
    }

    /** The class path of a Spring Cloud Alibaba application that loads {@code nacos:} imports. */
    static String configImportClassPath() throws IOException {
        Path jars = Needs.file(BUILT.resolve("config"), BUILD).toAbsolutePath();
        return classPath(NEWEST) + File.pathSeparator + jars + File.separator + "*";
    }

    /** Starts a {@link CallingApplication}. Its load balancer has no cache, unless a property enables it. */
    public static TestProcess startSpring(Path folder, String classes, String name, int port, List<String> properties)
            throws URISyntaxException {
        Path own = Path.of(CallingApplication.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> arguments = new ArrayList<>(javaOptions(folder.resolve(name)));
        Stream.concat(
                        Stream.of(
                                "spring.application.name=" + name,
                                "server.address=127.0.0.1",
                                "server.port=" + port,
                                "spring.main.banner-mode=off",
                                "spring.cloud.loadbalancer.cache.enabled=false"),
                        properties.stream())
                .forEach(property -> arguments.add("-D" + property));
        arguments.addAll(List.of("-cp", own + File.pathSeparator + classes, CallingApplication.class.getName()));
        return TestProcess.java(arguments);
    }

    /** The properties with which Spring Cloud Alibaba logs in at secured nodes. */
    public static List<String> securedAlibaba(SecuredSetup setup, List<String> addresses, String credentials) {
        String[] login = credentials.split(":", 2);
        return List.of(
                "javax.net.ssl.trustStore=" + setup.folder().resolve("clients/trusted.p12"),
                "javax.net.ssl.trustStorePassword=rollcall",
                "nacos.remote.client.rpc.tls.enable=true",
                "nacos.remote.client.rpc.tls.trustCollectionChainPath=file:" + setup.trusted(),
                // On a busy machine, the first TLS handshake can outlast the client's time-out.
                "spring.cloud.nacos.discovery.fail-fast=false",
                "spring.cloud.nacos.discovery.server-addr=" + String.join(",", addresses),
                "spring.cloud.nacos.discovery.username=" + login[0],
                "spring.cloud.nacos.discovery.password=" + login[1],
                "spring.cloud.nacos.discovery.ip=127.0.0.1");
    }

    /** Older clients need a Logback of their own time, and run without any. */
    private static boolean isPartOfNewest(Path jar) {
        return jar.getFileName().toString().matches("(nacos-|logback-|spring-).*");
    }

    /** Options that keep logs and caches out of the user's home, and send warnings to the output. */
    static List<String> javaOptions(Path home) {
        return List.of(
                "-Duser.home=" + home,
                "-Dnacos.logging.default.config.enabled=false",
                "-Dorg.springframework.boot.logging.LoggingSystem=none",
                "-Dlogback.configurationFile=" + SOURCES.resolveSibling("interop-logback.xml"));
    }
}
