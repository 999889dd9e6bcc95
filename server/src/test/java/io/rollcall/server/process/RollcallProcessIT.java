package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class RollcallProcessIT {
    @Test
    void a_node_serves_at_the_printed_url_and_exits_with_0_on_sigterm() {
        try (RollcallProcess node = RollcallProcess.start()) {
            node.get("apps", "Accept", "application/json").expect(200);

            assertThat(node.stop()).as(node.output()).isZero();
        }
    }
}
