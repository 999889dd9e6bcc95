package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spring's Eureka client names its process in each version, so {@code maintenance off} tells a restart from a registration. */
@Tag("system")
@LongRun
class ProcessNamesIT {
    private static final String INSTANCE = "/eureka/apps/ORDERS/1";

    @AutoClose
    private final RollcallProcess node = new RollcallProcess("maintenance.delay=0s");

    @ParameterizedTest
    @CsvSource({"reference/edgware, 8", "reference/hoxton, 8", "reference, 17", "reference/current, 17"})
    void a_restart_and_a_refresh_are_new_processes_but_a_registration_is_not(
            String module, int java, @TempDir Path folder) throws IOException {
        try (Shell shell = new Shell(folder)) {
            List<String> command = compile(shell, module, java);
            node.started();
            command.add("--eureka.client.service-url.defaultZone=" + node.url() + "/eureka/");
            TestProcess orders = start(shell, command);

            beginMaintenance();
            causeRegistration();
            awaitPreviewOfOff("has not restarted");

            orders.kill();
            orders = start(shell, command);
            awaitPreviewOfOff("the rule would end now");

            beginMaintenance();
            awaitPreviewOfOff("has not restarted");
            orders.say("refresh");
            awaitPreviewOfOff("the rule would end now");
        }
    }

    /** Returns the command that starts the application. Skips the test without Java 8 or the libraries. */
    private static List<String> compile(Shell shell, String module, int java) throws IOException {
        Path jdk =
                Path.of(java == 8 ? System.getenv().getOrDefault("JAVA8_HOME", "") : System.getProperty("java.home"));
        Needs.that(
                Files.isExecutable(jdk.resolve("bin/javac")),
                "JAVA8_HOME names no JDK 8. Install one: micromamba create -p FOLDER -c conda-forge openjdk=8");
        Path libraries =
                Needs.file(Path.of(module, "target/spring-eureka.classpath"), "mvn -f server/" + module + " package");
        shell.environment.put(
                "CLASSPATH",
                "." + File.pathSeparator + Files.readString(libraries).strip());
        Path source = Path.of("src/test/resources/processes/Orders.java").toAbsolutePath();
        shell.run("'" + jdk.resolve("bin/javac") + "' -proc:none -d . '" + source + "'");
        List<String> command = new ArrayList<>(TestProcess.JAVA);
        command.set(0, jdk.resolve("bin/java").toString());
        command.addAll(List.of(
                "processes.Orders",
                "--spring.application.name=orders",
                "--server.address=127.0.0.1",
                "--server.port=" + Ports.free(),
                "--eureka.instance.hostname=127.0.0.1",
                "--eureka.instance.ip-address=127.0.0.1",
                "--eureka.instance.instance-id=1",
                "--eureka.instance.lease-renewal-interval-in-seconds=1",
                // A registration that races with a change of status can send the old status with the new timestamp.
                "--eureka.client.on-demand-update-status-change=false",
                "--eureka.client.initial-instance-info-replication-interval-seconds=1",
                "--eureka.client.instance-info-replication-interval-seconds=1",
                // The class path also has the server, whose Jersey the client would prefer.
                "--eureka.client.jersey.enabled=false",
                "--eureka.client.fetch-registry=false"));
        return command;
    }

    private TestProcess start(Shell shell, List<String> command) {
        TestProcess orders = shell.start(command);
        orders.awaitLine(Pattern.compile("orders has started"), Eventually.PATIENCE.multipliedBy(2));
        node.awaitStatus(200, INSTANCE);
        return orders;
    }

    /** A client whose renewal gets 404 registers with a later timestamp. A late first registration can undo a cancel. */
    private void causeRegistration() {
        long first = dirtyTimestamp();
        Eventually.until(() -> {
            long present = dirtyTimestamp();
            if (present == first) {
                node.delete(INSTANCE);
            }
            return present > first;
        });
    }

    private long dirtyTimestamp() {
        return node.read(INSTANCE).at("/instance/lastDirtyTimestamp").asLong();
    }

    private void beginMaintenance() {
        node.awaitStatus(200, INSTANCE);
        Eventually.until(() -> node.status("POST", "/api/v1/maintenance/on?app=orders&id=1&take-last=true", "") == 200);
    }

    private void awaitPreviewOfOff(String words) {
        Eventually.asserted(
                () -> assertThat(node.post("/api/v1/maintenance/off?app=orders&id=1&stable=0s&dry-run=true", "")
                                .text())
                        .contains(words));
    }
}
