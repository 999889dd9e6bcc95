package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class RollcallProcessIT {
    @Test
    void a_node_serves_at_the_printed_url_and_exits_with_0_on_sigterm() {
        try (RollcallProcess node = new RollcallProcess().started()) {
            String printed = node.process()
                    .awaitLine(Pattern.compile("http://\\S+/eureka/"), Eventually.PATIENCE)
                    .group();
            HttpTarget.of(printed).getJson("apps").expect(200);

            assertThat(node.stop()).as(node.output()).isZero();
        }
    }
}
