package io.rollcall.server.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegistrationChangesTest {
    private static EncodedInstance at(int port, Map<String, String> metadata) {
        return EncodedInstance.of(Instance.of("ORDERS", "1", "vm-1", "10.0.0.1", new Port(port, true))
                .withMoreMetadata(metadata));
    }

    @Test
    void the_password_of_a_check_is_not_shown() {
        String key = "rollcall.check.header.Authorization";

        assertThat(RegistrationChanges.of(at(80, Map.of(key, "Bearer old")), at(80, Map.of(key, "Bearer new"))))
                .isEqualTo(new RegistrationChanges("", null));
    }

    @Test
    void a_new_port_is_shown_with_the_old_one() {
        assertThat(RegistrationChanges.of(at(80, Map.of()), at(8080, Map.of())).text())
                .isEqualTo("; now address 10.0.0.1:8080 on vm-1 (was 10.0.0.1:80 on vm-1)");
    }

    @Test
    void only_the_key_version_gives_the_version() {
        EncodedInstance before = at(80, Map.of("note", "{\"version\":\"7\"}"));

        assertThat(RegistrationChanges.of(before, at(80, Map.of("version", "2 \"é\"")))
                        .text())
                .isEqualTo("; now version 2 \\\"é\\\" (was none)");
    }
}
