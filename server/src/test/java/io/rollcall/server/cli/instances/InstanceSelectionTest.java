package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.registry.routing.Backends;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class InstanceSelectionTest {
    @AutoClose
    private final LocalNode node = new LocalNode("fallback=borrower=public", "limits.instances=2000");

    InstanceSelectionTest() {
        node.register(on(1, "SHOP"));
        node.register(on(2, "SHOP"));
    }

    private static Instance on(int host, String app) {
        return Instance.of(app, "i-" + host, "Web-" + host, "10.0.0." + host, new Port(80, true))
                .withMetadata(Map.of("zone", "Zone-" + host));
    }

    private CommandRun run(String line) {
        return CommandRun.at(node, line.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--host WEB-1.", "--host 10.0.0.1", "--zone ZONE-1", "--where host=web-1 --zone zone-1"})
    void ls_selects_across_applications(String selector) {
        node.persist(on(1, "DB"));

        assertThat(run("ls " + selector).expect(0).out().lines())
                .containsExactly(
                        "APPLICATION  INSTANCE  HOST   ZONE    ADDRESS      STATUS",
                        "DB           i-1       web-1  zone-1  10.0.0.1:80  up",
                        "SHOP         i-1       web-1  zone-1  10.0.0.1:80  up");
        assertThat(run("ls db --json " + selector).json().path("instances")).hasSize(1);
    }

    @Test
    void other_namespaces_of_the_host_are_named() {
        node.register(Backends.in("dev", on(1, "CART")));

        assertThat(run("ls --host WEB-1").expect(0).err()).contains("other namespaces: dev");
        assertThat(run("ls --host web-2").expect(0).err()).isEmpty();
        run("ls --host web-1 --namespace borrower").expectFailure(1, "other namespaces: ", "public");
    }

    @Test
    void other_names_of_the_host_are_named() {
        node.register(Instance.of("PAY", "p", "10.0.0.1", "10.0.0.1", new Port(81, true)));

        assertThat(run("ls --host web-1").expect(0).err()).contains("under other names: 10.0.0.1");
        assertThat(run("ls --host 10.0.0.1").expect(0).out()).contains("PAY", "SHOP");
    }

    @Test
    void a_limited_login_learns_nothing_of_other_namespaces(@TempDir Path folder) {
        try (LocalNode secured =
                new AccessList(folder).add("shop", "register=SHOP").node()) {
            secured.register(on(1, "SHOP"));
            InstanceKey hidden = secured.register(Backends.in("dev", on(1, "HIDDEN")));
            secured.register(Backends.in("dev", on(3, "HIDDEN")));
            String[] login = {"Authorization", AccessList.basic("shop")};

            assertThat(secured.get("/api/v1/instances?where=host=web-1", login)
                            .expect(200)
                            .text())
                    .contains("may not read all namespaces")
                    .doesNotContain("HIDDEN", "dev");
            assertThat(secured.get("/api/v1/instances?where=host=wbe-3", login)
                            .expect(200)
                            .text())
                    .contains("no instance that this account may read")
                    .doesNotContain("web-3");
            assertThat(secured.get("/api/v1/instances?app=" + hidden.app(), login)
                            .text())
                    .doesNotContain("web-1");
        }
    }

    @Test
    void an_ipv6_address_matches_in_any_spelling() {
        node.register(Instance.of("SHOP", "six", "six", "2001:db8:0:0:0:0:0:a", new Port(80, true)));

        run("set shop --where host=2001:db8::a --weight 2").expect(0);
        assertThat(run("ls --host [2001:DB8::A]").expect(0).out()).contains("six");
    }

    @Test
    void a_misspelled_host_is_an_error_and_no_other_machine_is_suggested() {
        run("ls --host wbe-2").expectFailure(1, "did you mean web-2?");
        run("ls --zone none").expectFailure(1, "matches zone=none");
        assertThat(run("ls --host web-3").expect(1).err()).doesNotContain("did you mean");
    }

    @Test
    void a_host_with_more_instances_than_a_page_is_listed_completely() {
        for (int i = 0; i < 1_100; i++) {
            node.register(on(1, "SHOP").withKey(new InstanceKey("SHOP", "many-" + i)));
        }

        assertThat(run("ls --host web-1").out().lines().skip(1)).hasSize(1_101).doesNotHaveDuplicates();
    }
}
