package io.rollcall.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.InstanceBody;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code --namespace} and its variable at a node that has the same instance in two namespaces. */
@Tag("system")
class NamespaceOptionTest {
    private static final Map<String, String> IN_DEV = Map.of("ROLLCALL_NAMESPACE", "dev");

    @TempDir
    Path folder = Path.of(".");

    @AutoClose
    private final LocalNode node = new LocalNode();

    private void register(String prefix, String id) {
        node.post(prefix + "/eureka/apps/SHOP", InstanceBody.up("SHOP", id).json())
                .expect(204);
    }

    private static CommandRun run(Map<String, String> variables, String at, String line) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("ROLLCALL_AT", at);
        return CommandRun.of(environment, line.replace("URL", at).split(" ", -1));
    }

    private CommandRun run(String line) {
        return run(Map.of(), node.url(), line);
    }

    @Test
    void commands_read_and_change_only_their_namespace() {
        register("", "s-1");
        register("/ns/dev", "s-1");
        register("/ns/dev", "s-2");

        assertThat(run(IN_DEV, node.url(), "ls shop").out()).contains("s-1", "s-2");
        assertThat(run(IN_DEV, node.url(), "ls shop --namespace public").out())
                .contains("s-1")
                .doesNotContain("s-2");
        assertThat(run("override shop s-1 down --namespace DEV").out()).contains("SHOP s-1 is down now");
        assertThat(run("why shop s-1 --namespace dev").out())
                .startsWith("SHOP s-1 receives no traffic")
                .containsPattern("rollcall override .*--namespace dev");
        assertThat(run("override shop s-1 none --namespace dev").out()).contains("SHOP s-1 is up");
        assertThat(run("drain shop s-1 --namespace dev").out()).contains("SHOP s-1 is out of service");
        assertThat(run("cancel shop s-1 --namespace dev").out()).contains("SHOP s-1 is removed");
        assertThat(run("get shop other --namespace dev").err()).contains("rollcall ls SHOP --namespace dev");
        assertThat(run("get shop s-1").out()).containsPattern("status +up\\R");
        for (String command : List.of("cluster", "raft status", "doctor")) {
            assertThat(run(command + " --namespace dev").err()).as(command).isEmpty();
        }
    }

    @Test
    void a_persistent_entry_belongs_to_its_namespace_and_a_backup_has_all() {
        CommandRun stored = run(IN_DEV, node.url(), "register db --id db-1 --port 5432 --persistent");
        String file = folder.resolve("backup").toString();

        assertThat(stored.out()).contains("rollcall cancel DB db-1 --namespace dev");
        assertThat(run("ls").out()).contains("No instance");
        run("snapshot save " + file + " --namespace dev").expectFailure(1, "contains all namespaces");

        CommandRun withVariable = run(IN_DEV, node.url(), "snapshot save " + file);
        CommandRun withPublic = run("snapshot save " + file + " --force --namespace public");

        assertThat(withVariable.expect(0).out()).contains("Saved 1 entry");
        assertThat(withVariable.err()).contains("all namespaces", "ignores ROLLCALL_NAMESPACE");
        assertThat(withPublic.expect(0).out()).contains("Saved 1 entry");
        assertThat(withPublic.err()).contains("all namespaces", "ignores the namespace public");
    }

    @Test
    void import_and_diff_use_the_namespace_wherever_the_url_names_none() {
        register("", "s-1");

        assertThat(run("diff URL/ns/public URL --namespace dev").out()).contains("SHOP/s-1: only at the first");
        assertThat(run("import --from URL/ns/public --namespace dev").out()).contains("1 instance came over");
        assertThat(run("diff URL/ns/public URL --namespace dev").out()).contains("No difference");
        assertThat(run("import --from URL --to URL/ns/test --namespace dev").out())
                .contains("1 instance came over");
        node.get("/ns/test/eureka/apps/SHOP/s-1").expect(200);
    }

    @Test
    void an_identity_is_limited_to_namespaces() {
        String add = "access add team read --file " + folder.resolve("access") + " --namespace dev,team-*";
        String secret = CommandRun.of(add.split(" ", -1)).out().strip();

        assertThat(CommandRun.of(add.replace(" read ", " read@test ").split(" ", -1))
                        .err())
                .contains("either in ROLE or");
        assertThat(CommandRun.of(add.replace(" read ", " admin ").split(" ", -1))
                        .err())
                .contains("only the roles read");
        try (LocalNode secured = new LocalNode("access.file=" + folder.resolve("access"))) {
            String at = secured.url().replace("//", "//team:" + secret + "@");

            run(IN_DEV, at, "ls").expect(0);
            assertThat(run(Map.of(), at, "ls").err()).contains("no rights in the namespace public, only in dev,team-*");
        }
    }

    @Test
    void a_wrong_namespace_is_refused_with_its_source() {
        assertThat(run(Map.of("ROLLCALL_NAMESPACE", "a/b"), node.url(), "ls").err())
                .startsWith("rollcall: ROLLCALL_NAMESPACE: 'a/b' is not a namespace");
        assertThat(run("ls --at URL/ns/test --namespace dev").err())
                .startsWith("rollcall: --namespace: ")
                .contains("name the namespace in one place only");
    }
}
