package io.rollcall.server.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts programs on the hosts of a network, and kills them at the end. */
final class HostPrograms implements AutoCloseable {
    final Path folder;
    final HostNetwork network;
    private final List<TestProcess> processes = new ArrayList<>();
    private final Map<String, HttpTarget> targets = new HashMap<>();

    HostPrograms(Path folder, HostNetwork network) {
        this.folder = folder;
        this.network = network;
    }

    TestProcess start(String host, Class<?> main, List<String> arguments) {
        return keep(network.host(host).start(main, arguments.toArray(String[]::new)));
    }

    /** Starts a program, and waits until it listens on the port. */
    TestProcess startServer(String host, int port, List<String> program) {
        List<String> command = new ArrayList<>(network.host(host).launcher());
        command.addAll(program);
        TestProcess process =
                keep(TestProcess.start(new ProcessBuilder(command).redirectErrorStream(true), line -> {}));
        Eventually.until("port " + port + " at " + host, () -> {
            assertThat(process.isAlive()).as(process::output).isTrue();
            // Each check starts processes, which take CPU time from the starting program.
            Eventually.pass(Duration.ofMillis(500));
            return !network.host(host).run("ss -Htln sport = :$1", port).isBlank();
        });
        return process;
    }

    /** Starts a Spring application. It does not register, unless a property says so. */
    TestProcess startSpring(String host, int port, Class<?> main, String classes, String... properties)
            throws URISyntaxException {
        List<String> command = new ArrayList<>(TestProcess.JAVA);
        command.addAll(List.of(
                "-Duser.home=" + folder,
                // A call to a host without power would hang.
                "-Dsun.net.client.defaultConnectTimeout=2000",
                "-Dserver.port=" + port,
                "-Dspring.application.name=test",
                "-Dspring.cloud.consul.discovery.register=false",
                "-Dspring.cloud.nacos.discovery.register-enabled=false",
                "-Dspring.cloud.rollcall.instance.register=false",
                "-Deureka.client.register-with-eureka=false",
                "-Dlogback.configurationFile=interop-logback.xml",
                "-Dorg.springframework.boot.logging.LoggingSystem=none"));
        Stream.of(properties).forEach(property -> command.add("-D" + property));
        Path own =
                Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI());
        command.addAll(List.of("-cp", own + File.pathSeparator + classes, main.getName()));
        return startServer(host, port, command);
    }

    HttpTarget reach(String host, int port) throws IOException {
        HttpTarget target = targets.get(host + ":" + port);
        if (target == null) {
            target = HttpTarget.at(network.forwardTo(host, port));
            targets.put(host + ":" + port, target);
        }
        return target;
    }

    private TestProcess keep(TestProcess process) {
        processes.add(process);
        return process;
    }

    @Override
    public void close() {
        processes.forEach(TestProcess::kill);
    }
}
