package io.rollcall.server.cli.cluster;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.PatientMock;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores a backup of three namespaces. Each has an entry that is gone, one that has changed, and a later one. */
@Tag("system")
class NamespaceRestoreTest {
    private static final List<String> NAMESPACES = List.of("dev", "dev-2", "public");

    @AutoClose
    private final LocalNode node = new LocalNode();

    private final Path folder;
    private final String file;

    NamespaceRestoreTest(@TempDir Path folder) {
        this.folder = folder;
        this.file = folder.resolve("entries.gz").toString();
    }

    @BeforeEach
    void saveAndChange() {
        for (String namespace : NAMESPACES) {
            persist(namespace, "gone");
            persist(namespace, "changed");
        }
        CommandRun.at(node, "snapshot", "save", file).expect(0);
        for (String namespace : NAMESPACES) {
            node.delete(path(namespace, "gone")).expect(200);
            CommandRun.at(node, "override", "db", "changed", "down", "--namespace", namespace)
                    .expect(0);
            persist(namespace, "later");
        }
    }

    private static String path(String namespace, String id) {
        return "/ns/" + namespace + "/api/v1/instances/DB/" + id;
    }

    private void persist(String namespace, String id) {
        node.putJson(
                        path(namespace, id) + "?ephemeral=false",
                        InstanceBody.up("DB", id).json())
                .expect(200);
    }

    private CommandRun restore(String at, String... options) {
        return CommandRun.of(List.of("snapshot", "restore", file, "--at", at), options);
    }

    private static List<String> added(LocalNode at) {
        return NAMESPACES.stream()
                .filter(name -> at.store.get(new Namespace(name).key("DB", "gone")) != null)
                .toList();
    }

    private List<String> reset() {
        return NAMESPACES.stream()
                .filter(name -> node.get(path(name, "changed"))
                        .json()
                        .path("status")
                        .asText()
                        .equals("UP"))
                .toList();
    }

    private Map<String, String> withVariable() {
        return Map.of("ROLLCALL_AT", node.url(), "ROLLCALL_NAMESPACE", "dev");
    }

    @ParameterizedTest
    @CsvSource({
        "'',--namespace=public,public",
        "'',--namespace=dev,dev",
        "'',--namespace=DEV,dev",
        "/ns/public,--json,public",
        "/ns/dev/eureka,--json,dev",
        "/ns/dev,--namespace=dev,dev"
    })
    void only_the_named_namespace_is_restored(String prefix, String option, String namespace) {
        CommandRun run = restore(node.url() + prefix, option).expect(0);

        assertThat(run.err()).isEmpty();
        assertThat(added(node)).containsExactly(namespace);
        assertThat(reset()).containsExactly(namespace);
    }

    @Test
    void a_dry_run_counts_only_the_named_namespace() {
        String out =
                restore(node.url(), "--namespace=dev", "--dry-run").expect(0).out();
        JsonNode json =
                restore(node.url(), "--namespace=dev", "--dry-run", "--json").json();

        assertThat(out)
                .contains(
                        "has 2 entries of the namespace dev:\n",
                        "  1 missing, to be added\n    DEV/DB gone\n",
                        "  1 changed since, to be set back\n    DEV/DB changed\n",
                        "Entries of the namespace dev that are not in the file, and stay: 1\n");
        assertThat(json.path("namespace").asText()).isEqualTo("dev");
        assertThat(List.of("entries", "missing", "changed", "same", "others"))
                .map(field -> json.path(field).asInt())
                .containsExactly(2, 1, 1, 0, 1);
        assertThat(added(node)).isEmpty();
    }

    @Test
    void missing_only_adds_entries_only_to_the_named_namespace() {
        restore(node.url(), "--namespace=public", "--missing-only").expect(0);

        assertThat(added(node)).containsExactly("public");
        assertThat(reset()).isEmpty();
    }

    @Test
    void the_entries_of_other_namespaces_need_no_room() {
        try (LocalNode small = new LocalNode("limits.instances=2")) {
            restore(small.url()).expect(1);
            restore(small.url(), "--namespace=dev").expect(0);

            assertThat(added(small)).containsExactly("dev");
        }
    }

    @Test
    void a_namespace_that_the_file_lacks_is_refused() {
        persist("prod", "later");

        restore(node.url(), "--namespace=prod")
                .expectFailure(1, file + " has no entries of the namespace prod, only of dev, dev-2, public");
        assertThat(added(node)).isEmpty();
    }

    @Test
    void two_namespaces_are_refused() {
        restore(node.url() + "/ns/dev," + node.url() + "/ns/public")
                .expectFailure(2, "--at names the namespaces dev and public");
        restore(node.url() + "/ns/dev", "--namespace=public").expectFailure(2, "in one place only");

        assertThat(added(node)).isEmpty();
    }

    @Test
    void the_requests_name_no_namespace_so_that_an_earlier_release_accepts_them() {
        try (PatientMock proxy = new PatientMock()) {
            proxy.stubFor(any(anyUrl()).willReturn(aResponse().proxiedFrom(node.url())));

            restore(proxy.baseUrl(), "--namespace=dev").expect(0);

            assertThat(proxy.getAllServeEvents())
                    .map(event -> event.getRequest().getUrl())
                    .containsOnly("/api/v1/raft/entries?consistent=true", "/api/v1/cluster", "/api/v1/raft/entries");
            assertThat(added(node)).containsExactly("dev");
        }
    }

    @Test
    void a_restore_of_one_namespace_needs_the_role_admin() {
        AccessList logins = new AccessList(folder).add("team", "operate@dev").add("root", "admin");
        try (LocalNode secured = logins.node()) {
            String team = secured.url().replace("//", "//team:" + AccessList.secret("team") + "@");
            String root = secured.url().replace("//", "//root:" + AccessList.secret("root") + "@");

            restore(team, "--namespace=dev").expect(1);
            assertThat(added(secured)).isEmpty();

            restore(root, "--namespace=dev").expect(0);
            assertThat(added(secured)).containsExactly("dev");
        }
    }

    @Test
    void the_variable_limits_a_restore_to_its_namespace() {
        CommandRun run = CommandRun.of(withVariable(), "snapshot", "restore", file, "--json");

        assertThat(run.expect(0).err()).isEmpty();
        assertThat(run.json().path("namespace").asText()).isEqualTo("dev");
        assertThat(added(node)).containsExactly("dev");
    }

    @Test
    void the_help_says_what_the_option_does_for_each_command() {
        assertThat(CommandRun.of("snapshot", "restore", "--help").out())
                .containsIgnoringWhitespaces("Restores only this namespace")
                .doesNotContain("or public");
        assertThat(CommandRun.of("snapshot", "save", "--help").out())
                .containsIgnoringWhitespaces("a backup contains all namespaces")
                .doesNotContain("or public");
    }
}
