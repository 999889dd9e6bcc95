package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Installs a node with the commands of docs/install.md in a Debian system that systemd runs, in namespaces of its own. The
 * system property {@code systemd.tree} names the folder with the system, which does not change. Root creates it
 * with {@code mmdebstrap --include=systemd-sysv,dbus,openjdk-25-jre-headless,curl,iproute2,procps trixie FOLDER}. The
 * test also needs the package {@code systemd-container}, and the release archive.
 */
@Tag("system")
class SystemdIT {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final String READY = """
            until curl -sf -m 5 --cacert secured/clients/trusted.pem https://registry.example.org:8761/health/ready
            do sleep 1; done
            """;

    /** The addresses of the guide. */
    private static final String NETWORK = """
            ip link set lo up
            ip address add 10.0.0.5/32 dev lo
            echo '10.0.0.5 registry.example.org' >> /etc/hosts
            """;

    private static String installation() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "install.md"));
        return page.substring(page.indexOf("\n## systemd\n")).split("```\n", 3)[1];
    }

    private static TestProcess boot(String tree) throws IOException {
        Path archive = ReleaseArchive.newest();
        List<String> command = new ArrayList<>(List.of("systemd-nspawn", "--register=no", "--keep-unit", "--boot"));
        command.addAll(List.of("--private-network", "--volatile=overlay", "--console=pipe", "--directory=" + tree));
        command.add("--bind-ro=" + archive + ":/root/" + archive.getFileName());
        return TestProcess.start(new ProcessBuilder(command).redirectErrorStream(true), line -> {});
    }

    /** Runs a script in the system, as root. */
    private static String run(TestProcess system, String script) {
        long init = ProcessHandle.of(system.pid())
                .flatMap(nspawn -> nspawn.children().findFirst())
                .orElseThrow()
                .pid();
        List<String> command = new ArrayList<>(List.of("nsenter", "--target=" + init));
        command.addAll(List.of("--mount", "--uts", "--ipc", "--net", "--pid", "--cgroup", "--root", "--wd"));
        command.addAll(List.of("env", "-i", "PATH=/usr/sbin:/usr/bin", "HOME=/root", "bash", "-ec"));
        command.add("cd /root\n" + script);
        return TestProcess.run(PATIENCE, command);
    }

    @Test
    void the_commands_of_the_guide_install_a_service_that_restarts_and_stops_cleanly() throws IOException {
        String tree = System.getProperty("systemd.tree", "");
        Needs.that(
                !tree.isEmpty(),
                "they need a Debian system with systemd. Build it as SystemdIT says, and add -Dsystemd.tree");
        TestProcess system = boot(tree);
        try {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> run(system, "systemctl is-system-running").equals("running"));
            run(system, NETWORK + installation() + READY);
            assertThat(run(system, "ps -o user= -C java")).isEqualTo("rollcall");
            run(system, "until journalctl -u rollcall | grep -q 'has loaded BoringSSL'; do sleep 1; done");

            run(system, "systemctl kill --signal=KILL rollcall\nsleep 1\n" + READY);
            assertThat(run(system, "systemctl show rollcall -p NRestarts")).isEqualTo("NRestarts=1");

            assertThat(run(system, "systemctl stop rollcall\nsystemctl show rollcall -p Result,ExecMainStatus"))
                    .contains("Result=success", "ExecMainStatus=0");
            assertThat(run(system, "journalctl -u rollcall"))
                    .contains("Eureka clients:")
                    .doesNotContain("ERROR");
        } finally {
            // Stops the system. Without nspawn, it would go on.
            system.stop();
        }
    }
}
