package io.rollcall.server.process;

import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * A real Spring Cloud Netflix Eureka server on a loopback port, standalone unless it has peers. It runs on the class
 * path of the {@code reference} module plus {@link EurekaApplication}. Its read-only cache is off, so that the next
 * read shows a write, as with Rollcall. All other settings have their defaults unless a property changes them.
 */
public final class SpringEurekaServer extends ServerProcess {
    private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+)");
    private static final Duration START = Duration.ofSeconds(60);

    private SpringEurekaServer(TestProcess process, String serviceUrl) {
        super(process, serviceUrl);
    }

    /** Starts the server on a free port. Properties have the form {@code key=value} and override the test's own. */
    public static SpringEurekaServer start(String... properties) {
        List<String> all = new ArrayList<>(List.of(
                "server.address=127.0.0.1",
                "server.port=0",
                "eureka.instance.hostname=localhost",
                // The server ignores a service URL with its own host name as a peer.
                "eureka.client.service-url.defaultZone=http://localhost:1/eureka/"));
        all.addAll(List.of(properties));
        return start("localhost", all);
    }

    /**
     * Starts a server that replicates to peers.
     *
     * @param address loopback address, also used as host name: the server ignores peers with its own host name,
     *     whatever their port
     * @param peers service URLs of its peers; its own may be among them
     * @param properties of the form {@code key=value}; those of the JVM begin with {@code -D}
     */
    public static SpringEurekaServer startAt(String address, int port, List<String> peers, String... properties) {
        List<String> all = new ArrayList<>(List.of(
                "server.address=" + address,
                "server.port=" + port,
                "eureka.instance.hostname=" + address,
                "eureka.client.service-url.defaultZone=" + String.join(",", peers)));
        all.addAll(List.of(properties));
        return start(address, all);
    }

    private static SpringEurekaServer start(String host, List<String> properties) {
        Map<String, String> arguments = new LinkedHashMap<>();
        for (String own : List.of(
                "eureka.client.register-with-eureka=false",
                "eureka.client.fetch-registry=false",
                "eureka.server.use-read-only-response-cache=false")) {
            arguments.put(own.substring(0, own.indexOf('=')), own);
        }
        // Spring would turn a repeated property into a list.
        properties.forEach(property -> arguments.put(property.substring(0, property.indexOf('=')), property));
        List<String> command = new ArrayList<>(List.of("-cp", classPath(), EurekaApplication.class.getName()));
        for (String argument : arguments.values()) {
            if (argument.startsWith("-D")) {
                command.add(0, argument);
            } else {
                command.add("--" + argument);
            }
        }
        TestProcess process = TestProcess.java(command);
        String port = process.awaitLine(PORT, START).group(1);
        SpringEurekaServer server = new SpringEurekaServer(process, "http://" + host + ":" + port + "/eureka/");
        server.awaitFirstAnswer();
        return server;
    }

    /** The port opens before the registry is ready, so wait for the first successful answer. */
    private void awaitFirstAnswer() {
        Awaitility.await("the Spring server's first answer")
                .atMost(START)
                .ignoreExceptions()
                .until(() -> get("apps").status() == 200);
    }

    private static String classPath() {
        Path list = Path.of(System.getProperty("spring.eureka.classpath", "reference/target/spring-eureka.classpath"));
        try {
            Path own = Path.of(EurekaApplication.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return own + File.pathSeparator + Files.readString(list).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("The module server/reference has not been packaged", e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
