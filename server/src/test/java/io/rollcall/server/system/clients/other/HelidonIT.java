package io.rollcall.server.system.clients.other;

import static io.rollcall.testkit.Eventually.PATIENCE;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Helidon's own Eureka registration. */
@Tag("system")
@LongRun
class HelidonIT {
    private static final Path FIXTURES = Path.of("src/test/resources/fixtures/helidon");
    private static final String INSTANCE = "/eureka/apps/SHOP/shop-1";

    private static String libraries(Path folder) throws IOException {
        Path file = folder.resolve("classpath");
        TestProcess.run(
                Duration.ofMinutes(10),
                List.of(
                        Needs.program("mvn", "apt-get install maven").toString(),
                        "-B",
                        "--file=" + Files.copy(FIXTURES.resolve("pom.xml"), folder.resolve("pom.xml")),
                        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath",
                        "-Dmdep.outputFile=" + file));
        return Files.readString(file).strip();
    }

    @Test
    void a_service_returns_after_a_starting_node_has_refused_its_renewals(@TempDir Path folder) throws IOException {
        try (ProcessCluster cluster = new ProcessCluster(folder)) {
            ProcessBuilder program = new ProcessBuilder(
                    TestProcess.javaHome("java"),
                    "--class-path=" + libraries(folder),
                    "-Dserver.host=127.0.0.1",
                    "-Dserver.features.eureka.client.base-uri=" + cluster.a.url() + "/eureka",
                    "-Dserver.features.eureka.instance.name=shop",
                    "-Dserver.features.eureka.instance.instanceId=shop-1",
                    "-Dserver.features.eureka.instance.hostName=localhost",
                    "-Dserver.features.eureka.instance.ipAddr=127.0.0.1",
                    "-Dserver.features.eureka.instance.lease.renewalInterval=1",
                    Files.copy(FIXTURES.resolve("Shop.java.txt"), folder.resolve("Shop.java"))
                            .toString());
            // Helidon begins with a renewal. Without its peers, the node refuses that of an unknown instance.
            cluster.a.with("sync.timeout=10m").start();
            cluster.a.awaitListening();
            try (TestProcess shop = TestProcess.start(program.redirectErrorStream(true), line -> {})) {
                shop.awaitLine(Pattern.compile("still learning"), PATIENCE);

                cluster.b.start();
                cluster.c.start();

                Eventually.until(() -> cluster.a.get(INSTANCE).status() == 200);
            }
        }
    }
}
