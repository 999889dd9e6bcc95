package io.rollcall.server.cli.register;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.CommandProcess;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegisterCommandTest {
    /** For commands that are refused before they register. */
    @AutoClose
    private static final LocalNode idle = new LocalNode();

    @TempDir
    Path folder = Path.of(".");

    private static TestProcess register(String url, int port, String... more) {
        List<String> arguments =
                new ArrayList<>(List.of("register", "shop", "--id", "s 1", "--port", "" + port, "--at", url));
        arguments.addAll(List.of(more));
        return CommandProcess.start(arguments.toArray(String[]::new));
    }

    private static boolean isRegistered(LocalNode node) {
        return node.find("SHOP", "s 1") != null;
    }

    @Test
    @Tag("system")
    void an_instance_is_registered_until_the_command_is_stopped() {
        AccessList access = new AccessList(folder).add("shop", "register=SHOP").add("other", "register=OTHER");
        try (LocalNode node = LocalNode.inRealTime("access.file=" + access.path())) {
            String url = node.url().replace("//", "//shop:" + AccessList.secret("shop") + "@");
            try (TestProcess command = register(url, 8_000, "--metadata", "zone=a=b", "--host", "localhost")) {
                Eventually.until(() -> isRegistered(node));

                Instance shown =
                        node.stored(new InstanceKey("SHOP", "s 1")).encoded().instance();
                assertThat(shown.metadata()).containsEntry("zone", "a=b");
                assertThat(shown.hostName()).isEqualTo("localhost");
                boolean isTracked = !Objects.equals(
                        node.node.liveness().crashes().coverage().get("untracked"), 1);
                assertThat(isTracked && node.renewals() == 0)
                        .as("tracked before a renewal")
                        .isFalse();
                assertThat(command.stop()).isZero();
                assertThat(isRegistered(node)).isFalse();
            }
            String other = node.url().replace("//", "//other:" + AccessList.secret("other") + "@");
            CommandRun.of("register", "shop", "--id", "s", "--port", "1", "--at", other)
                    .expectFailure(1, "'other' may not register SHOP");
        }
    }

    /** The program is a node, which answers at its port and ends with exit code 0 when it gets a signal. */
    @Test
    @Tag("system")
    void a_program_is_registered_once_its_port_answers_and_gets_the_signal() {
        int port = Ports.free();
        try (LocalNode node = LocalNode.inRealTime()) {
            String[] program = {
                "--",
                TestProcess.javaHome("java"),
                "-cp",
                System.getProperty("java.class.path"),
                "io.rollcall.server.Main",
                "--remember=false",
                "--port",
                "" + port
            };
            try (TestProcess command = register(node.url(), port, program)) {
                command.awaitLine(Pattern.compile("^Rollcall page: "), PATIENCE);
                command.awaitLine(Pattern.compile("rollcall: registered SHOP s 1 at 127.0.0.1:" + port), PATIENCE);
                assertThat(isRegistered(node)).isTrue();

                assertThat(command.stop()).isZero();
                assertThat(isRegistered(node)).isFalse();
                assertThat(new PortProbe(InetAddress.getLoopbackAddress(), port).answers())
                        .isFalse();
            }
        }
    }

    @Test
    @Tag("system")
    void the_instance_is_cancelled_when_the_program_ends_and_its_exit_code_is_passed_on() throws IOException {
        Path end = folder.resolve("end");
        try (LocalNode node = LocalNode.inRealTime()) {
            String script = "while [ ! -e '" + end + "' ]; do sleep 0.1; done; exit 7";
            try (TestProcess command = register(node.url(), 8_000, "--now", "--", "sh", "-c", script)) {
                Eventually.until(() -> isRegistered(node));
                Files.createFile(end);

                assertThat(command.awaitEnd(PATIENCE)).isEqualTo(7);
                assertThat(isRegistered(node)).isFalse();
            }
        }
    }

    @Test
    @Tag("system")
    void a_program_starts_without_its_registry() {
        String closed = "http://127.0.0.1:" + Ports.free();
        try (TestProcess command = register(closed, 8_000, "--now", "--", "sh", "-c", "echo started; exit 3")) {
            assertThat(command.awaitEnd(PATIENCE)).isEqualTo(3);
            assertThat(command.output()).contains("started", "not registered yet, trying again: cannot connect");
        }
    }

    @Test
    void a_port_that_answers_before_the_program_starts_is_refused() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = "" + other.getLocalPort();

            CommandRun run = CommandRun.of(
                    "register", "shop", "--id", "s", "--port", port, "--at", idle.url(), "--", "sh", "-c", "exit 0");

            run.expectFailure(2, "port " + port + " accepts connections before the program", "--now");
        }
    }

    @Test
    void a_persistent_entry_keeps_the_name_of_its_host() {
        try (LocalNode node = new LocalNode()) {
            CommandRun.inTimeOf(
                            node, "register", "db", "--id", "d", "--host", "localhost", "--port", "1", "--persistent")
                    .expect(0);

            assertThat(node.json("/eureka/apps/DB/d").findValuesAsText("ipAddr"))
                    .containsExactly("localhost");
        }
    }

    @Test
    void a_persistent_entry_is_stored_and_replaced_and_the_command_ends() {
        try (LocalNode node = new LocalNode()) {
            String command = "register db --id db-1 --persistent --metadata zone=east --at " + node.url();

            CommandRun first = CommandRun.of((command + " --port 1 --host db.invalid --ip 10.0.0.7").split(" ", -1));
            CommandRun second = CommandRun.of((command + " --port 5432 --host 2001:db8::2").split(" ", -1));

            assertThat(first.out()).as(first.err()).startsWith("DB db-1 is a persistent entry at db.invalid:1.");
            assertThat(second.out())
                    .startsWith("DB db-1 is a persistent entry at [2001:db8::2]:5432.")
                    .contains("To remove it: rollcall cancel DB db-1 --at " + node.url());
            assertThat(CommandRun.at(node, "get", "db", "db-1").out())
                    .contains("port 5432", "a persistent entry stays", "zone=east");
        }
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.7, 10.0.0.7:5432", "2001:db8::2, [2001:db8::2]:5432"})
    void the_default_id_is_host_and_port(String host, String id) {
        try (LocalNode node = new LocalNode()) {
            CommandRun.inTimeOf(node, "register", "db", "--host", host, "--port", "5432", "--persistent")
                    .expect(0);

            assertThat(node.json("/eureka/apps/DB").findValuesAsText("instanceId"))
                    .containsExactly(id);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "register shop --id a|Missing required option: '--port=PORT'",
                "register shop --id a/b --port 80|instanceId has U+002F",
                "register shop --id a --port 0|--port: '0' is not a port; use 1 to 65535",
                "register shop --id a --port many|--port: 'many' is not a port",
                "register shop --id a --port 80 --metadata x|--metadata: 'x' is not of the form KEY=VALUE",
                "register shop --id a --port 80 --host no.such.host.invalid|'no.such.host.invalid' is not known",
                "register shop --id a --port 80 --host= --ip 10.0.0.7|--host is empty",
                "register shop --id a --port 80 --persistent -- sh|--persistent runs no program",
                "register shop --id a --port 80 --now -- no-such-program|cannot start the program",
            })
    void a_wrong_argument_ends_with_2_and_one_line(String arguments, String message) {
        CommandRun.at(idle, arguments.split(" ", -1)).expectFailure(2, message);
    }
}
