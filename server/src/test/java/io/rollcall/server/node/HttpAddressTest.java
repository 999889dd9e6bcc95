package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.platform.config.Config;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node that cannot open its HTTP port names the key to change, or the port that is in use. */
class HttpAddressTest {
    private static String startError(String... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).hasLineCount(1);
        return run.err();
    }

    @Test
    void a_port_in_use_is_named() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(taken.getLocalPort());
            assertThat(startError("--port", port)).contains("port " + port, "is another registry running?");
        }
    }

    @Test
    void an_address_of_another_machine_is_not_taken_for_a_port_in_use() {
        // 192.0.2.0/24 is for documentation. Nothing is sent there.
        assertThat(startError("--port", "0", "--bind", "192.0.2.1", "--insecure"))
                .contains("bind (from flag --bind): 192.0.2.1 is not an address of this machine");
    }

    @Test
    void a_port_that_this_user_may_not_open_is_not_taken_for_one_in_use() {
        IOException denied = new IOException("Permission denied");
        assertThat(HttpAddress.wrongKey(Config.of(Map.of("port", "80")), denied))
                .hasValueSatisfying(why -> assertThat(why).contains("may not open port 80"));
        assertThat(HttpAddress.wrongKey(Config.of(Map.of("port", "8761")), denied))
                .isEmpty();
    }
}
