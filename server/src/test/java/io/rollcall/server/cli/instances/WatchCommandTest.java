package io.rollcall.server.cli.instances;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.CommandProcess;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class WatchCommandTest {
    private static final Instance SHOP = Instances.up("SHOP", "s-1");

    private static String await(TestProcess watch, String line) {
        return watch.awaitLine(Pattern.compile(line), PATIENCE).group();
    }

    @Test
    void instances_of_the_named_applications_and_their_changes_are_printed() {
        try (LocalNode node = LocalNode.inRealTime()) {
            node.register(Instances.registered(SHOP), Instances.registered(Instances.up("OTHER", "o-1")));
            try (TestProcess watch = CommandProcess.start("watch", "shop", "--at", node.url())) {
                await(watch, "^[0-9:]{8}  SHOP  s-1  up$");
                node.register(SHOP.withStatus(InstanceStatus.DOWN).withLastDirtyTimestamp(1));
                await(watch, "SHOP  s-1  down, was up$");
                node.send("DELETE", "/api/v1/instances/SHOP/s-1", "").expect(204);
                await(watch, "SHOP  s-1  removed$");

                assertThat(watch.output()).hasLineCount(3);
            }
        }
    }

    @Test
    void json_is_one_document_a_line_also_from_a_secured_node(@TempDir Path folder) throws IOException {
        AccessList access = new AccessList(folder).add("ops", "operate");
        try (LocalNode node = LocalNode.inRealTime("access.file=" + access.path())) {
            node.register(SHOP);
            String url = node.url().replace("//", "//ops:" + AccessList.secret("ops") + "@");
            try (TestProcess watch = CommandProcess.start("watch", "--json", "--at", url)) {
                JsonNode added = JsonText.read(await(watch, "^\\{.*ADDED.*}$"));
                node.send("DELETE", "/api/v1/instances/SHOP/s-1", "", "Authorization", AccessList.basic("ops"))
                        .expect(204);

                assertThat(added.at("/instance/instanceId").asText()).isEqualTo("s-1");
                assertThat(await(watch, "^\\{.*DELETED.*}$"))
                        .isEqualTo("{\"action\":\"DELETED\",\"app\":\"SHOP\",\"id\":\"s-1\"}");
            }
            CommandRun anonymous = CommandRun.of("watch", "--at", node.url()).expect(1);
            assertThat(anonymous.err()).contains("this registry needs credentials");
        }
    }
}
