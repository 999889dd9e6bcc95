package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.network.PortOwner;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortCheckTest {
    @Test
    void a_port_in_use_is_found_with_its_process() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();

            assertThat(new PortCheck(config("port=" + port)).run())
                    .singleElement()
                    .satisfies(found -> {
                        assertThat(found.what())
                                .contains("Port " + port + " is in use by process "
                                        + ProcessHandle.current().pid() + " (");
                        assertThat(found.change()).matches("--port \\d+").isNotEqualTo("--port " + port);
                    });
            assertThat(new PortCheck(config("port=0", "name=a", "raft.members=a@127.0.0.1:" + port + ",b@127.0.0.1:1"))
                            .run())
                    .last()
                    .satisfies(found -> assertThat(found.change())
                            .matches("--raft.members a@127.0.0.1:\\d+,b@127.0.0.1:1")
                            .doesNotContain(":" + port + ","));
        }
    }

    /** A plain file stands for a descriptor that was closed after the listing: neither can be read as a link. */
    @Test
    void a_process_that_closes_other_descriptors_is_found(@TempDir Path process) throws IOException {
        Path descriptors = Files.createDirectory(process.resolve("fd"));
        for (int number = 0; number < 50; number++) {
            Files.createFile(descriptors.resolve("" + number));
        }
        Files.delete(descriptors.resolve("25"));
        Files.createSymbolicLink(descriptors.resolve("25"), Path.of("socket:[7]"));

        assertThat(PortOwner.hasOpen(process, List.of("socket:[7]"))).isTrue();
        assertThat(PortOwner.hasOpen(process, List.of("socket:[8]"))).isFalse();
    }

    @Test
    void free_ports_are_no_problem() {
        assertNoProblem(new PortCheck(config("port=" + Ports.free())));
    }

    @Test
    void only_a_node_counts_as_one() {
        assertThat(new PortOwner("1", "java -Xmx1g -jar /opt/rollcall/lib/rollcall.jar serve").isNode())
                .isTrue();
        assertThat(new PortOwner("1", "java -cp x io.rollcall.server.Main serve").isNode())
                .isTrue();
        assertThat(new PortOwner("1", "tail -f /var/log/rollcall.log").isNode()).isFalse();
    }
}
