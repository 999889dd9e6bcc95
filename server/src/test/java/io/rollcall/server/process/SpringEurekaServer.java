package io.rollcall.server.process;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A real Spring Cloud Netflix Eureka server on loopback. It runs {@link EurekaApplication} on the class path of the
 * module {@code reference}. Its caches are off or short, so that the next read shows a write, as with Rollcall.
 */
public final class SpringEurekaServer extends ServerProcess {
    private final List<String> properties = new ArrayList<>(List.of(
            "eureka.client.register-with-eureka=false",
            "eureka.client.fetch-registry=false",
            // After the default of 200 ms, a server repeats a batch that has arrived, which can undo a later cancel.
            "eureka.server.peer-node-read-timeout-ms=30000",
            "eureka.server.peer-node-connect-timeout-ms=30000",
            "eureka.server.use-read-only-response-cache=false",
            // A change during a read does not reach this cache, which then shows the old state until it expires.
            "eureka.server.response-cache-auto-expiration-in-seconds=1"));

    /** Creates a server without peers. Its process starts with {@link #start}. */
    public SpringEurekaServer() {
        this("eureka", "127.0.0.1", Ports.free(), List.of("http://127.0.0.1:1/eureka/"));
    }

    /**
     * Creates a server that replicates to peers.
     *
     * @param host loopback address. The server ignores peers with its own host, whatever their port
     * @param peers service URLs; its own may be among them
     * @param more system properties, each {@code key=value}
     */
    public SpringEurekaServer(String name, String host, int port, List<String> peers, String... more) {
        super(name, host, port);
        properties.addAll(List.of(
                "server.address=" + host,
                "server.port=" + port,
                "eureka.instance.hostname=" + host,
                "eureka.client.service-url.defaultZone=" + String.join(",", peers)));
        properties.addAll(List.of(more));
    }

    /** Starts this server, and waits until it answers. */
    public SpringEurekaServer started() {
        start();
        awaitReady();
        return this;
    }

    @Override
    TestProcess launch() {
        return TestProcess.java(withProperties(program()));
    }

    private List<String> withProperties(List<String> program) {
        List<String> arguments = new ArrayList<>();
        properties.forEach(property -> arguments.add("-D" + property));
        arguments.addAll(program);
        return arguments;
    }

    /** The port opens before the registry is ready, so this waits for the first list. */
    @Override
    public void awaitListening() {
        awaitLine("Tomcat started on port");
        Eventually.until("the first list of " + this, () -> instances().isPresent());
    }

    @Override
    public void awaitReady() {
        awaitListening();
        super.awaitReady();
    }

    /** A Eureka server answers from an empty registry after its start, so only the test knows when it is ready. */
    @Override
    public boolean isReady() {
        return turn() != 0;
    }

    /** Returns the class path of Spring Cloud Netflix. Skips the test if it is not built. */
    public static String classPath() throws IOException {
        Path list = Path.of(System.getProperty("spring.eureka.classpath", "reference/target/spring-eureka.classpath"));
        return Files.readString(Needs.file(list, "mvn -f server/reference package"))
                .strip();
    }

    private static List<String> program() {
        try {
            Path own = applicationJar();
            String classPath = own + File.pathSeparator + classPath();
            return StartArchive.speedUp(
                    List.of("-cp", classPath, EurekaApplication.class.getName()), own, SpringEurekaServer::exercise);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static TestProcess exercise(List<String> program, Path folder) {
        SpringEurekaServer server = new SpringEurekaServer();
        TestProcess process = TestProcess.javaIn(folder, server.withProperties(program));
        Eventually.until(
                "the first list of a Eureka server", () -> server.instances().isPresent());
        return process;
    }

    /** Packs the main class, because a class archive accepts only jars, and only with the same time stamp. */
    private static Path applicationJar() throws IOException {
        String file = EurekaApplication.class.getName().replace('.', '/') + ".class";
        Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
        Path written = Files.createTempFile(target, "eureka", ".jar");
        try (InputStream in = Objects.requireNonNull(EurekaApplication.class.getResourceAsStream("/" + file));
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(written))) {
            out.putNextEntry(new ZipEntry(file));
            in.transferTo(out);
        }
        Files.setLastModifiedTime(written, FileTime.fromMillis(1_000_000_000_000L));
        return Files.move(written, target.resolve("eureka-application.jar"), StandardCopyOption.ATOMIC_MOVE);
    }
}
