package io.rollcall.server.system.clients;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Programs with the Java client, each in a process of its own, on the oldest libraries that the manual names. */
@Tag("system")
class JavaProgramsIT {
    private static final Path MANUAL = Path.of("../docs/java-client.md");
    private static final String CLIENT = "../client/target/classes";

    // The profile `system` of the POM fills these folders.
    private static final String OLDEST = "target/libraries/oldest";
    private static final String TOO_OLD = "target/libraries/too-old";

    private static final String CLASS_PATH = path(CLIENT, OLDEST + "/*");

    @AutoClose
    private static final RollcallProcess node = new RollcallProcess();

    private final Path folder;

    JavaProgramsIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @BeforeAll
    static void startNode() {
        node.started();
    }

    private static String path(String... entries) {
        return String.join(File.pathSeparator, entries);
    }

    private static String run(int exitCode, String... arguments) {
        try (TestProcess program = TestProcess.java(List.of(arguments))) {
            assertThat(program.awaitEnd(PATIENCE)).as(program::output).isEqualTo(exitCode);
            return program.output();
        }
    }

    private static void compile(String... arguments) {
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    /** Writes the program of release 8's manual, and registers the instance that it looks up. */
    private String example(String firstLine) throws IOException {
        node.post("/eureka/apps/ORDERS", InstanceBody.up("ORDERS", "o-1")).expect(204);
        String source = Files.readString(Path.of("src/test/resources/fixtures/releases/Shop.java.txt"))
                .replace("http://localhost:8761", node.url())
                .replace("ofSeconds(10)", "ofSeconds(" + PATIENCE.toSeconds() + ")");
        return Files.writeString(folder.resolve("Shop.java"), firstLine + source)
                .toString();
    }

    private static void assertExampleRuns(String... arguments) {
        assertThat(run(0, arguments)).contains("ORDERS is at ", "registered SHOP/shop-1", "deregistered SHOP/shop-1");
    }

    /** Starts a program of the manual, which uses a namespace of its own here. */
    private TestProcess startOfManual(int block, String name) throws IOException {
        String source = Files.readString(MANUAL)
                .split("```java", -1)[block]
                .split("```", 2)[0]
                .replace("http://localhost:8761", node.url() + "/ns/manual")
                .replace("ofSeconds(10)", "ofSeconds(" + PATIENCE.toSeconds() + ")");
        return TestProcess.java(List.of(
                "-cp",
                CLASS_PATH,
                Files.writeString(folder.resolve(name), source).toString()));
    }

    @Test
    void the_programs_of_the_manual_run() throws IOException {
        try (TestProcess orders = startOfManual(1, "Orders.java");
                TestProcess shop = startOfManual(2, "Shop.java")) {
            String port = orders.awaitLine(Pattern.compile("registered ORDERS/127.0.0.1:orders:(\\d+) as UP"), PATIENCE)
                    .group(1);
            shop.awaitLine(Pattern.compile("answered by http://127.0.0.1:" + port + "/"), PATIENCE);

            orders.signal("TERM");
            orders.awaitEnd(PATIENCE);

            assertThat(orders.output()).contains("deregistered ORDERS/");
        }
    }

    @Test
    void the_program_of_the_last_release_runs() throws IOException {
        assertExampleRuns("-cp", CLASS_PATH, example(""));
    }

    @Test
    void it_runs_on_the_module_path() throws IOException {
        Path module =
                Files.writeString(folder.resolve("module-info.java"), "module shop { requires rollcall.client; }");
        compile("-p", path(CLIENT, OLDEST), module.toString(), example("package shop;"), "-d", folder.toString());

        assertExampleRuns("-p", path(CLIENT, OLDEST, folder.toString()), "-m", "shop/shop.Shop");
    }

    @Test
    void it_runs_when_compiled_against_the_last_release() throws IOException {
        compile("-proc:none", "-cp", RollcallJar.LAST.file().toString(), example(""));

        assertExampleRuns("-cp", path(CLASS_PATH, folder.toString()), "Shop");
    }

    @Test
    void with_an_older_jackson_the_start_names_the_version_of_the_manual() throws IOException {
        String needed = "jackson-core 2.16";
        assertThat(run(1, "-cp", path(TOO_OLD + "/*", CLASS_PATH), example("")))
                .contains("needs " + needed + " or later");
        assertThat(Files.readString(MANUAL)).contains(needed);
    }

    @ParameterizedTest
    @EnumSource
    void renewals_and_updates_go_on(TroubledApplication.Trouble trouble) {
        run(
                0,
                "-Xmx64m",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
                "-cp",
                path(CLASS_PATH, System.getProperty("java.class.path")),
                TroubledApplication.class.getName(),
                trouble.name(),
                "http://127.0.0.1:" + Ports.refusing(),
                node.url());
    }
}
