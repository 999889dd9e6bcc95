package io.rollcall.server.protocol.v1.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.access.proof.Logouts;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.protocol.v1.WatchReader;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a logout revokes its token at every node. */
class LogoutTest {
    @AutoClose
    private final VirtualCluster cluster;

    LogoutTest(@TempDir Path folder) throws IOException {
        AccessList list = new AccessList(folder).add("ops", "admin").add("reader", "read");
        Path secret = Files.writeString(folder.resolve("signing"), "0123456789abcdef".repeat(3));
        cluster = new VirtualCluster(folder, 3)
                .set("access.file=" + list.path(), "cluster-secret-file=" + secret)
                .start();
        useOneKey();
    }

    /** The virtual network replaces the feature that reads the cluster secret. */
    private void useOneKey() {
        cluster.nodes()
                .forEach(each -> Objects.requireNonNull(each.node.access())
                        .credentials()
                        .useClusterSecrets(List.of(new byte[32])));
    }

    private String logIn(String name) {
        return "Bearer "
                + cluster.node("a")
                        .get("/page/token", "Authorization", AccessList.basic(name))
                        .json()
                        .path("token")
                        .asText();
    }

    private HttpAnswer logOut(String header) {
        String request = "DELETE /page/token HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + header + "\r\n\r\n";
        return cluster.member("a").send(cluster.member("a").port, request.getBytes(UTF_8));
    }

    private List<Integer> statuses(String token) {
        return cluster.nodes().stream()
                .map(node ->
                        node.get("/api/v1/identity", "Authorization", token).status())
                .toList();
    }

    @Test
    void a_logout_revokes_only_its_own_token_and_a_login_in_the_same_second_works() {
        String otherTab = logIn("ops");
        cluster.passSecond();
        String token = logIn("ops");
        String otherAccount = logIn("reader");
        assertThat(statuses(token)).containsExactly(200, 200, 200);

        assertThat(logOut(token).expect(200).json().path("unconfirmed")).isEmpty();

        assertThat(statuses(token)).containsExactly(401, 401, 401);
        for (String valid : List.of(otherTab, otherAccount, logIn("ops"))) {
            assertThat(statuses(valid)).containsExactly(200, 200, 200);
        }
    }

    @Tag("system")
    @Test
    @Tag("system")
    void a_logout_ends_only_the_watches_of_its_token_also_at_another_node() {
        String otherTab = logIn("ops");
        cluster.passSecond();
        String token = logIn("ops");
        LocalNode other = cluster.node("b");
        other.register("ORDERS", "o-1");
        try (WatchReader ending = new WatchReader(other.port(), "", token);
                WatchReader lasting = new WatchReader(other.port(), "", otherTab)) {
            Eventually.until(() -> ending.shown().size() + lasting.shown().size() == 2);

            logOut(token).expect(200);
            // The node checks the rights of each watcher every 6 s.
            cluster.time.pass(Duration.ofSeconds(6));
            other.register("ORDERS", "o-2");
            cluster.passSecond();

            Eventually.until(() -> ending.hasEnded() && lasting.shown().size() == 2);
            assertThat(ending.shown()).containsOnlyKeys("ORDERS/o-1");
        }
    }

    @Test
    void a_node_that_was_cut_off_is_named_and_catches_up() {
        String token = logIn("ops");
        cluster.isolate(cluster.member("c"));

        LocalNode first = cluster.node("a");
        var answer = CompletableFuture.supplyAsync(() -> first.delete("/page/token", "Authorization", token));
        Eventually.until(() -> {
            cluster.time.pass(Duration.ofMillis(100));
            return answer.isDone();
        });

        assertThat(answer.join().json().path("unconfirmed"))
                .extracting(JsonNode::asText)
                .containsExactly("c");
        assertThat(statuses(token)).containsExactly(401, 401, 200);

        cluster.heal();
        cluster.time.pass(Duration.ofSeconds(20));
        assertThat(statuses(token)).containsExactly(401, 401, 401);
    }

    @Test
    void a_logout_survives_a_restart_of_all_nodes() {
        String token = logIn("ops");
        String valid = logIn("reader");
        logOut(token).expect(200);
        cluster.passSecond();

        cluster.members().forEach(VirtualNode::kill);
        cluster.member("c").replaceDisk();
        cluster.start().time.pass(Duration.ofSeconds(10));
        useOneKey();

        assertThat(statuses(token)).containsExactly(401, 401, 401);
        assertThat(statuses(valid)).containsExactly(200, 200, 200);
    }

    @Test
    void many_logouts_stay_revoked_in_a_bounded_table_without_expired_rows() {
        String otherAccount = logIn("ops");
        List<String> tokens = Stream.generate(() -> {
                    cluster.passSecond();
                    String token = logIn("reader");
                    logOut(token).expect(200);
                    return token;
                })
                .limit(20)
                .toList();
        cluster.passSecond();

        assertThat(tokens).allSatisfy(token -> assertThat(statuses(token)).containsExactly(401, 401, 401));
        assertThat(statuses(otherAccount)).containsExactly(200, 200, 200);
        assertThat(statuses(logIn("reader"))).containsExactly(200, 200, 200);
        Logouts table = Objects.requireNonNull(cluster.node("b").node.access())
                .credentials()
                .logouts();
        assertThat(table.rows()).hasLineCount(16);
        table.merge("00000000000000aa 5\nno row\n");
        assertThat(table.rows()).hasLineCount(16);
        for (long account = 0; account < 3_000; account++) {
            table.merge("%016x 99999999999\n".formatted(account));
        }
        assertThat(table.rows()).hasLineCount(16 + 1_999);
    }

    @Test
    void a_password_cannot_be_logged_out() {
        logOut(AccessList.basic("ops")).expectProblem(400, "only the token");
        logOut("Bearer " + AccessList.secret("ops")).expectProblem(400, "only the token");

        assertThat(statuses(AccessList.basic("ops"))).containsExactly(200, 200, 200);
    }
}
