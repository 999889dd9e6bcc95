package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.HttpAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a secured node gives to browsers, and the tokens of the login form. */
class LoginTest {
    private final Path folder;
    private final AccessList list;

    @AutoClose
    private final LocalNode node;

    LoginTest(@TempDir Path folder) {
        this.folder = folder;
        list = new AccessList(folder).add("ops", "admin").add("reader", "read").addShop("register=SHOP");
        node = LocalNode.with(list.settings()).start();
    }

    private static String token(LocalNode node, String name) {
        HttpAnswer answer =
                node.get("/page/token", "Authorization", AccessList.basic(name)).expect(200);
        assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
        return "Bearer " + answer.json().path("token").asText();
    }

    private static HttpAnswer identity(LocalNode node, String token) {
        return node.get("/api/v1/identity", "Authorization", token);
    }

    @Test
    void a_browser_gets_the_page_without_data_and_a_program_gets_its_challenge() {
        node.get("/", "Accept", "text/html,*/*").expect(200);
        node.get("/modules/views/login.js").expect(200);

        assertThat(node.get("/", "Accept", "*/*").expect(401).header("WWW-Authenticate"))
                .startsWith("Basic ");
        assertThat(node.get("/eureka/apps", "Accept", "text/html").expect(401).header("WWW-Authenticate"))
                .startsWith("Basic ");
        assertThat(node.get("/page.json", "X-Requested-With", "XMLHttpRequest")
                        .expect(401)
                        .header("WWW-Authenticate"))
                .isEqualTo("Bearer realm=\"rollcall\"");
    }

    @Test
    void a_token_has_the_rights_of_its_name_and_cannot_prolong_itself() {
        String token = token(node, "shop");

        assertThat(identity(node, token).json().path("name").asText()).isEqualTo("shop");
        node.send("POST", "/api/v1/eviction", "", "Authorization", token).expect(403);
        node.get("/page/token", "Authorization", token).expectProblem(400, "a name and a password");
    }

    @Test
    void a_token_with_another_name_or_end_is_refused() {
        String[] reader = token(node, "reader").split("\\.", -1);
        String ops = token(node, "ops").split("\\.", -1)[2];

        identity(node, String.join(".", reader[0], reader[1], ops, reader[3])).expect(401);
        identity(node, String.join(".", reader[0], reader[1] + "0", reader[2], reader[3]))
                .expect(401);
        identity(node, "Bearer login.x").expect(401);
    }

    @Test
    void a_token_ends_with_its_line_of_the_access_file() {
        String token = token(node, "ops");

        list.remove("ops");

        node.time.passUntil(() -> identity(node, token).status() == 401);
    }

    @Test
    void a_token_is_valid_for_twelve_hours_at_the_nodes_with_the_same_cluster_secret_only() throws IOException {
        String access = "access.file=" + list.path();
        String secret = "cluster-secret-file=" + Files.writeString(folder.resolve("secret"), "s".repeat(40));
        VirtualTime later =
                new VirtualTime(LocalNode.START.plus(Duration.ofHours(12)).minusSeconds(1));
        try (LocalNode one = new LocalNode(access, secret);
                LocalNode other = LocalNode.with(access, secret).on(later).start()) {
            String token = token(one, "ops");

            identity(other, token).expect(200);
            identity(node, token).expect(401);
            other.pass(Duration.ofSeconds(1));
            identity(other, token).expect(401);
        }
    }
}
