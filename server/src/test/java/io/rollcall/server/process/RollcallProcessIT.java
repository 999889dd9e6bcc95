package io.rollcall.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class RollcallProcessIT {
    @Test
    void a_plain_node_serves_at_the_printed_url_loads_no_other_protocol_and_exits_with_0(@TempDir Path folder)
            throws IOException {
        try (RollcallProcess node = new RollcallProcess()) {
            node.in(folder).withJavaOptions("-Xlog:class+load:file=classes.log").started();
            String printed = node.process()
                    .awaitLine(Pattern.compile("http://\\S+/eureka/"), Eventually.PATIENCE)
                    .group();
            HttpTarget.of(printed).getJson("apps").expect(200);
            node.get("/metrics").expect(200);

            assertThat(node.stop()).as(node.output()).isZero();
        }
        assertThat(folder.resolve("rollcall-data/rollcall+list")).exists();
        assertThat(folder.resolve("rollcall-warm-up-keeps-nothing")).doesNotExist();
        assertThat(folder.resolve("classes.log"))
                .content()
                .contains("nacos.NacosFeature ")
                .doesNotContain(
                        "nacos.NacosPart",
                        "nacos.grpc.",
                        "nacos.http.",
                        "nacos.naming.",
                        "NettyServerBuilder",
                        " com.nimbusds.",
                        " io.grpc.",
                        " com.google.common.");
        assertThat(Files.readAllLines(folder.resolve("classes.log")))
                .filteredOn(line ->
                        line.matches(".*] (org.xbill|io.rollcall.server.(protocol.(dns|consul)|registry.routing)).*"))
                // Every node loads the class Services, because verdicts use it to resolve aliases.
                .filteredOn(line -> !line.contains("routing.Services"))
                .isNotEmpty()
                .allMatch(line -> line.matches(".*] \\S+\\.(Dns|Consul)Feature\\b.*"));
    }
}
