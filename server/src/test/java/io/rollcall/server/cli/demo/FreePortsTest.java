package io.rollcall.server.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void a_wished_port_is_used_if_it_is_free_and_replaced_if_it_is_taken() throws IOException {
        int free = Ports.free();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<Integer> found = FreePorts.find(List.of(taken.getLocalPort(), free, 0));

            assertThat(found).hasSize(3).doesNotHaveDuplicates().doesNotContain(taken.getLocalPort(), 0);
            assertThat(found.get(1)).isEqualTo(free);
        }
    }
}
