package io.rollcall.server.protocol.nacos.naming;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.testkit.JsonText;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The rendered instances of a service. The tests share a node, and no service. */
class RenderedHostsTest {
    @AutoClose
    private static final LocalNode NODE = new LocalNode();

    private static InstanceKey register(String app, String id, int port, Map<String, String> metadata) {
        return NODE.register(
                Instance.of(app, id, "host", "10.0.0.1", new Port(port, true)).withMetadata(metadata));
    }

    private static RenderedHosts changed(RenderedHosts before, String app) {
        try (Grant grant = new Grant(NODE.budget)) {
            return before.changedTo(NODE.node.reader().list(Namespace.PUBLIC).instances(app), grant);
        }
    }

    private static JsonNode list(String service) {
        return JsonText.read(new ServiceListings(NODE.node.reader(), NODE.time, NODE.budget, NODE.node.grace())
                .of(new ServiceQuery(Service.parse("", "", service), "", false, false))
                .document(1));
    }

    @Test
    void a_change_renders_only_the_changed_instances_again() {
        InstanceKey gone = register("reused", "a", 1, Map.of());
        register("reused", "b", 2, Map.of());
        InstanceKey down = register("reused", "c", 3, Map.of());
        register("reused", "d", 4, Map.of());
        RenderedHosts before = changed(RenderedHosts.NONE, "REUSED");

        NODE.cancel(gone);
        NODE.override(down, InstanceStatus.DOWN);
        register("reused", "d", 4, Map.of("new", "entry"));
        RenderedHosts after = changed(before, "REUSED");

        assertThat(after.all()).extracting(host -> host.id).containsExactly("b", "c", "d");
        assertThat(after.all()).extracting(before.all()::contains).containsExactly(true, false, false);
    }

    @Test
    void texts_that_resemble_the_filled_in_fields_stay_as_they_are() {
        register("Zü\"rich", "a", 1, Map.of("nacos.cluster", "\"healthy\"", "path", "/a/b", "healthy", "true"));
        register("Zü\"rich", "b", 2, Map.of());

        JsonNode host = list("zÜ\"RICH").at("/hosts/0");

        assertThat(host.path("instanceId").asText()).isEqualTo("10.0.0.1#1#\"healthy\"#DEFAULT_GROUP@@zÜ\"RICH");
        assertThat(host.path("serviceName").asText()).isEqualTo("DEFAULT_GROUP@@zÜ\"RICH");
        assertThat(host.path("healthy").asText()).isEqualTo("true");
        assertThat(host.at("/metadata/path").asText()).isEqualTo("/a/b");
        assertThat(host.at("/metadata/healthy").asText()).isEqualTo("true");
    }

    @Test
    void of_two_instances_with_one_address_the_first_that_is_up_is_listed() {
        InstanceKey first = register("twins", "a", 1, Map.of("is", "first"));
        register("twins", "b", 1, Map.of("is", "second"));

        assertThat(list("twins").findValuesAsText("is")).containsExactly("first");
        NODE.override(first, InstanceStatus.DOWN);
        assertThat(list("twins").findValuesAsText("is")).containsExactly("second");
    }
}
