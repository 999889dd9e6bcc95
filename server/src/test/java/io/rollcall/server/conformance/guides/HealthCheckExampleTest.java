package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.network.AllowList;
import io.rollcall.server.platform.network.IpLiteral;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthCheckExampleTest {

    @Test
    void the_setting_of_the_example_permits_its_target_for_a_registrar_on_another_machine() throws IOException {
        Guide guide = new Guide("docs/persistent-entries.md");
        AllowList allowed = AllowList.parse(guide.text("allow").replace("health.allow:", ""));
        List<String> words = List.of(guide.text("check").strip().split(" ", -1));
        InetAddress target =
                IpLiteral.read(words.get(words.indexOf("--host") + 1)).orElseThrow();
        int port = Integer.parseInt(words.get(words.indexOf("--port") + 1));

        assertThat(allowed.refusal(target, port, IpLiteral.read("192.0.2.1").orElseThrow()))
                .isEmpty();
    }
}
