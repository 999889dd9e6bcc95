package io.rollcall.server.cli.doctor;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.PatientMock;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTest {
    @TempDir
    Path folder = Path.of(".");

    private static CommandRun doctor(String... arguments) {
        return CommandRun.of(List.of("doctor"), arguments);
    }

    private static CommandRun atNodes(String urls) {
        return doctor("--port", "0", "--at", urls);
    }

    @Test
    void a_good_configuration_has_only_short_lines_and_exit_code_0() {
        CommandRun run = doctor("--port", "0").expect(0);

        assertThat(run.out().lines()).allMatch(line -> line.matches("ok      .{1,72}"));
        assertThat(run.err()).isEmpty();
    }

    @Test
    void a_problem_has_a_line_with_its_cause_and_one_to_change() throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), "port: 0\ntls.required: false\n");

        CommandRun run = doctor("--config", file.toString()).expect(1);

        assertThat(run.out())
                .contains(
                        "problem tls.required has no effect, because there is no tls.key-file.",
                        "        remove: tls.required: false   (file " + file + ")");
    }

    @Test
    void a_configuration_with_which_no_node_starts_is_a_problem_and_a_wrong_option_is_not() {
        CommandRun run = doctor("--peers", "http://b", "--json").expect(1);

        JsonNode found = run.json();
        assertThat(found.path("problems").asInt()).isEqualTo(1);
        assertThat(found.at("/findings/0/result").asText()).isEqualTo("problem");
        assertThat(found.at("/findings/0/what").asText()).contains("peers", "'http://b' has no host and port");
        assertThat(found.at("/findings/0/change").asText()).startsWith("use http://host:port");
        doctor("--prot", "1").expect(2);
    }

    @Test
    void a_node_that_another_one_does_not_know_is_found() {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2)) {
            LocalNode b = cluster.member("b").set("peers=").start();
            LocalNode a = cluster.member("a").start();
            a.pass(Duration.ofSeconds(5));

            assertThat(atNodes(a.url().replace("//", "//ops:secret@") + "/eureka/," + b.url())
                            .expect(1)
                            .out())
                    .contains(
                            "problem The setting 'peers' of node b does not lead to node a.",
                            "        peers: " + a.url() + "   (node b)",
                            "ok      The clocks of 2 nodes differ by ");
        }
    }

    @Test
    void two_nodes_with_one_name_are_found() {
        VirtualTime later = new VirtualTime(LocalNode.START.plusSeconds(1));
        try (LocalNode one = new LocalNode("name=a");
                LocalNode other = LocalNode.with("name=a").on(later).start()) {
            assertThat(atNodes(one.url() + "," + other.url()).out())
                    .contains("are both called a, so the older one takes no writes.", "name: a-2   (at one of them)");
        }
    }

    @Test
    void clocks_that_differ_by_more_than_the_configuration_allows_are_found() {
        try (LocalNode node = new LocalNode();
                PatientMock late = new PatientMock()) {
            late.stubFor(get(anyUrl())
                    .willReturn(okJson(
                                    "{\"ready\":true,\"node\":\"late\",\"mesh\":{},\"configuration\":{},\"state\":\"NONE\"}")
                            .withHeader("Date", "Tue, 1 Jul 2008 10:00:00 GMT")));
            assertThat(atNodes(node.url() + "," + late.baseUrl()).out())
                    .containsPattern("problem The clock of " + node.url() + "/? is \\d+ s ahead of that of "
                            + late.baseUrl() + "/?, and clock.max-skew allows 300 s.")
                    .contains("timedatectl set-ntp true");
        }
    }

    @Test
    void a_node_that_does_not_answer_is_a_problem_and_one_that_refuses_cannot_be_looked_at() {
        String closed = "http://127.0.0.1:" + Ports.refusing();
        CommandRun unanswered = atNodes(closed).expect(1);
        assertThat(unanswered.out()).contains("problem cannot connect to " + closed);

        try (LocalNode node = new LocalNode(
                "access.file=" + new AccessList(folder).add("ops", "operate").path())) {
            atNodes(node.url()).expectFailure(2, "--credentials-file");
        }
    }
}
