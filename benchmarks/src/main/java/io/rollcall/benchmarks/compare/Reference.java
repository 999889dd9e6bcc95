package io.rollcall.benchmarks.compare;

import io.rollcall.benchmarks.Jvm;
import io.rollcall.benchmarks.Server;
import io.rollcall.benchmarks.spring.ClientProbe;
import io.rollcall.benchmarks.spring.NetflixProgram;
import io.rollcall.benchmarks.spring.SpringEureka;
import io.rollcall.benchmarks.spring.SpringReader;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A real Spring Cloud Eureka server with its own class path. Only the main classes come from this program. They are
 * copied out of this program's jar, because its other classes would conflict with those of the server.
 */
public final class Reference {
    private static final Pattern VERSION = Pattern.compile("spring-cloud-netflix-eureka-server-([^/]+)\\.jar");
    private static final Pattern CORE = Pattern.compile("/eureka-core-([0-9][^/]*)\\.jar");

    /** All settings that differ from Eureka's defaults, with the reasons. */
    static final List<String> WHY = List.of(
            "server.tomcat.max-keep-alive-requests=-1: by default Tomcat closes a connection after 100 requests",
            "server.tomcat.max-connections=100000: by default Tomcat keeps only 8,192 connections of clients",
            "eureka.client.register-with-eureka=false, eureka.client.fetch-registry=false: a registry that starts empty"
                    + " and counts only the instances of the load",
            "eureka.server.retention-time-in-m-s-in-delta-queue and delta-retention-timer-interval-in-ms, as"
                    + " Rollcall's delta.retention: else every delta tells for 3 minutes of all that was just registered",
            "eureka.server.use-read-only-response-cache=false where a row says `fresh`, and at node C of the clusters",
            "in clusters eureka.server.my-url: it recognizes its own URL by the port, not by the host name");

    private static final Map<String, String> SERVER = Map.of(
            "server.address", "127.0.0.1",
            "server.tomcat.max-keep-alive-requests", "-1",
            "server.tomcat.max-connections", "100000",
            "eureka.instance.hostname", "localhost",
            "eureka.client.fetch-registry", "false",
            // The server ignores a peer URL with its own host name.
            "eureka.client.service-url.defaultZone", "http://localhost:1/eureka/");

    /** Selects Spring's default HTTP client. The class path has several, and the client would choose none. */
    private static final Map<String, String> READER = Map.of(
            "logging.level.root", "off",
            "spring.cloud.service-registry.auto-registration.enabled", "false",
            "eureka.client.jersey.enabled", "false",
            "eureka.client.restclient.enabled", "false",
            "eureka.client.webclient.enabled", "false");

    private final Path directory;
    private final String classPath;

    private Reference(Path directory, String classPath) {
        this.directory = directory;
        this.classPath = classPath;
    }

    /**
     * Finds the server.
     *
     * @param list file with its class path, written by the build
     * @param directory directory for the main classes and the logs
     */
    public static Reference find(Path list, Path directory) throws IOException {
        if (!Files.exists(list)) {
            throw new IOException(list
                    + " with the class path of a Spring Cloud Eureka server is missing: `mvn -DskipTests package` writes it"
                    + " (modules in server/reference); run from the root of the project, or set the path with"
                    + " --reference FILE");
        }
        String jars = Files.readString(list).strip();
        for (String jar : jars.split(File.pathSeparator, -1)) {
            if (!Files.exists(Path.of(jar))) {
                throw new IOException(
                        jar + ", which is listed in " + list + ", is missing: run `mvn -DskipTests package` again");
            }
        }
        for (Class<?> main : List.of(SpringEureka.class, SpringReader.class, NetflixProgram.class, ClientProbe.class)) {
            String name = main.getName().replace('.', '/') + ".class";
            Path file = directory.resolve(name);
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            try (InputStream bytes =
                    Objects.requireNonNull(ClassLoader.getSystemResourceAsStream(name), name + " is not in this jar")) {
                Files.copy(bytes, file);
            }
        }
        return new Reference(directory, directory + File.pathSeparator + jars);
    }

    /** Returns the versions in the names of the server's jars. */
    public String version() {
        return "spring-cloud-netflix-eureka-server " + part(VERSION) + ", eureka-core " + part(CORE);
    }

    private String part(Pattern pattern) {
        Matcher found = pattern.matcher(classPath);
        return found.find() ? found.group(1) : "of an unknown version";
    }

    /** The directory of the logs of all servers. */
    Path directory() {
        return directory;
    }

    /**
     * Starts a server without peers, and does not wait for it.
     *
     * @param properties Spring properties that override the defaults of this method
     */
    public Server start(List<String> flags, int port, Map<String, String> properties) {
        Map<String, String> all = new TreeMap<>(SERVER);
        all.put("server.port", String.valueOf(port));
        all.putAll(properties);
        ProcessBuilder.Redirect log = ProcessBuilder.Redirect.appendTo(
                directory.resolve("spring-" + port + ".log").toFile());
        ProcessBuilder program = command(flags, List.of(SpringEureka.class.getName()), all);
        return Server.start(
                Side.SPRING.label(), port, program.redirectErrorStream(true).redirectOutput(log));
    }

    /** Starts a client that prints the instances of an application that it sees. */
    TestProcess reader(int port, String application, Map<String, String> properties, Consumer<String> listener) {
        Map<String, String> all = new TreeMap<>(READER);
        all.put("eureka.client.service-url.defaultZone", "http://127.0.0.1:" + port + "/eureka/");
        all.putAll(properties);
        return TestProcess.start(
                command(List.of("-Xmx256m"), List.of(SpringReader.class.getName(), application), all), listener);
    }

    /** Returns the command of {@link NetflixProgram}. */
    public ProcessBuilder netflixClient(List<String> flags, String url, String applications) {
        return Jvm.command(flags, List.of("-cp", classPath, NetflixProgram.class.getName(), url, applications));
    }

    private ProcessBuilder command(List<String> flags, List<String> program, Map<String, String> properties) {
        List<String> arguments = new ArrayList<>(List.of("-cp", classPath));
        arguments.addAll(program);
        arguments.addAll(List.of("--spring.main.banner-mode=off", "--eureka.client.register-with-eureka=false"));
        properties.forEach((name, value) -> arguments.add("--" + name + "=" + value));
        return Jvm.command(flags, arguments);
    }
}
