package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertNoProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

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
