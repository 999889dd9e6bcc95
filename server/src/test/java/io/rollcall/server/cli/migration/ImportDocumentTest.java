package io.rollcall.server.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests {@code rollcall import --json}. */
class ImportDocumentTest {
    private static JsonNode imported(String... more) throws IOException {
        CommandRun run = CommandRun.of(more);
        assertThat(run.code()).as(run.err()).isZero();
        return new ObjectMapper().readTree(run.out());
    }

    @Test
    void the_document_lists_what_was_imported() throws IOException {
        try (LocalNode from = LocalNode.inRealTime();
                LocalNode to = LocalNode.inRealTime()) {
            from.register(
                    Instances.registered(Instance.of("SHOP", "shop-1", "host", "10.0.0.1", new Port(8080, true))));
            String[] command = {"import", "--json", "--from", from.url(), "--to", to.url()};

            JsonNode first = imported(command);
            JsonNode second = imported(command);

            assertThat(first.path("imported").toString()).isEqualTo("[{\"app\":\"SHOP\",\"id\":\"shop-1\"}]");
            assertThat(first.path("notImported")).isEmpty();
            assertThat(first.path("dryRun").asBoolean(true)).isFalse();
            assertThat(second.path("imported")).isEmpty();
            assertThat(second.path("alike").asInt()).isEqualTo(1);
        }
    }
}
