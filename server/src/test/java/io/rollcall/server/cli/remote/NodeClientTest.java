package io.rollcall.server.cli.remote;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TlsMock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options that all commands share, with the command {@code ls}. */
class NodeClientTest {
    private static CommandRun ask(ResponseDefinitionBuilder answer, String more) {
        WireMockServer mock = new WireMockServer(0);
        mock.start();
        try {
            mock.stubFor(get(anyUrl()).willReturn(answer));
            return CommandRun.of("ls", "--at", mock.baseUrl() + more);
        } finally {
            mock.stop();
        }
    }

    private static void assertFailed(CommandRun run, int code, String... words) {
        assertThat(run.err()).startsWith("rollcall: ").hasLineCount(1).contains(words);
        assertThat(run.code()).isEqualTo(code);
        assertThat(run.out()).isEmpty();
    }

    @Test
    void the_next_node_is_asked_if_one_does_not_run_or_is_not_ready() {
        String closed = "http://127.0.0.1:" + Ports.free();
        try (LocalNode node = LocalNode.inRealTime()) {
            assertThat(CommandRun.of("ls", "--at", closed + ", " + node.url()).code())
                    .isZero();
            assertThat(ask(jsonResponse("{\"detail\":\"it starts\"}", 503), "," + node.url())
                            .code())
                    .isZero();
        }
        assertFailed(CommandRun.of("ls", "--at", closed), 2, "cannot connect to " + closed, "does it run");
    }

    @Test
    void an_answer_that_is_not_of_a_rollcall_node_says_nothing_about_a_name() {
        assertFailed(ask(ok("<html>"), ""), 2, "no JSON: is it a Rollcall node, and its URL right?");
        assertFailed(ask(jsonResponse("{\"error\":\"Not Found\"}", 404), ""), 2, "404: is it a Rollcall node");
        assertFailed(ask(jsonResponse("{\"detail\":\"it\\nstarts\"}", 503), ""), 2, "cannot answer now: it?starts");
    }

    @Test
    void a_url_may_lack_its_scheme_and_must_not_have_another_path() {
        try (LocalNode node = LocalNode.inRealTime()) {
            assertThat(CommandRun.of("ls", "--at", "127.0.0.1:" + node.port()).code())
                    .isZero();
            assertFailed(CommandRun.of("ls", "--at", node.url() + "/registry"), 2, "404: is it", "its URL right?");
        }
    }

    @Test
    void credentials_are_not_sent_in_plain_text_to_a_url_without_a_scheme(@TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        Path credentials = Files.writeString(folder.resolve("credentials"), "ops:secret");
        WireMockServer node = TlsMock.start(authority.issue("node"));
        node.stubFor(get(anyUrl()).willReturn(okJson("{}")));

        CommandRun run = CommandRun.of(
                "ls",
                "--at",
                "127.0.0.1:" + node.httpsPort(),
                "--credentials-file",
                credentials.toString(),
                "--trusted-file",
                authority.certificate().toString());
        node.stop();

        assertThat(run.code()).as(run.err()).isZero();
    }

    @Test
    void variables_name_the_node_and_its_files_and_an_option_overrides_them(@TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        Path credentials = Files.writeString(folder.resolve("a$$b${user.name}"), "ops:secret");
        WireMockServer node = TlsMock.start(authority.issue("node"));
        node.stubFor(get(anyUrl()).withBasicAuth("ops", "secret").willReturn(okJson("{}")));
        Map<String, String> variables = Map.of(
                "ROLLCALL_AT", "127.0.0.1:" + node.httpsPort(),
                "ROLLCALL_CREDENTIALS_FILE", credentials.toString(),
                "ROLLCALL_TRUSTED_FILE", authority.certificate().toString());
        String closed = "https://127.0.0.1:" + Ports.free();

        CommandRun list = CommandRun.of(variables, "ls");
        CommandRun below = CommandRun.of(variables, "raft", "snapshot", "--at", closed);
        CommandRun status = CommandRun.of(variables, "raft", "status");
        node.stop();

        assertThat(list.code()).as(list.err()).isZero();
        assertThat(status.code()).as(status.err()).isZero();
        assertFailed(below, 2, "cannot connect to " + closed.replace("//", "//***@"));
    }

    @Test
    void a_message_names_the_variable_that_is_wrong_and_an_empty_one_is_not_set() {
        for (String name : List.of("ROLLCALL_AT", "ROLLCALL_TRUSTED_FILE", "ROLLCALL_CREDENTIALS_FILE")) {
            assertFailed(CommandRun.of(Map.of(name, ","), "ls"), 2, name);
        }
        try (LocalNode node = LocalNode.inRealTime()) {
            Map<String, String> variables = Map.of("ROLLCALL_AT", node.url(), "ROLLCALL_TRUSTED_FILE", "");
            assertThat(CommandRun.of(variables, "ls").code()).isZero();
        }
    }

    @Test
    void import_and_diff_keep_the_credentials_of_the_variable_from_a_foreign_registry(@TempDir Path folder)
            throws Exception {
        AccessList access = new AccessList(folder).add("ops", "admin");
        Path file = Files.writeString(folder.resolve("credentials"), "ops:" + AccessList.secret("ops"));
        try (LocalNode own = LocalNode.inRealTime("access.file=" + access.path());
                LocalNode foreign = LocalNode.inRealTime("access.file=" + access.path())) {
            Map<String, String> variables =
                    Map.of("ROLLCALL_AT", own.url(), "ROLLCALL_CREDENTIALS_FILE", file.toString());
            String login = foreign.url().replace("//", "//ops:" + AccessList.secret("ops") + "@");
            foreign.register(Instances.registered(Instances.up("SHOP", "s-1")));

            assertThat(CommandRun.of(variables, "import", "--from", foreign.url())
                            .err())
                    .contains("401");
            assertThat(CommandRun.of(variables, "diff", own.url(), foreign.url())
                            .err())
                    .contains(foreign.url(), "401");
            assertThat(CommandRun.of(variables, "import", "--from", login).code())
                    .isZero();
            assertThat(CommandRun.of(variables, "diff", own.serviceUrl(), login).code())
                    .isZero();
            assertThat(own.find("SHOP", "s-1")).isNotNull();
        }
    }

    @Test
    void the_words_of_other_tools_do_what_people_mean() {
        try (LocalNode node = LocalNode.inRealTime()) {
            Map<String, String> at = Map.of("ROLLCALL_AT", node.url());
            node.register(Instances.registered(Instances.up("SHOP", "s-1")));

            assertThat(CommandRun.of(at, "list")).isEqualTo(CommandRun.of(at, "ls"));
            assertThat(CommandRun.of(at, "status").out()).contains("No problem is known.");
            assertThat(CommandRun.of(at, "status", "shop").out()).startsWith("INSTANCE  STATUS");
            assertThat(CommandRun.of(at, "status", "shop", "s-1").out()).startsWith("SHOP s-1");
            assertThat(CommandRun.of(at, "deregister", "shop", "s-1").out()).startsWith("SHOP s-1 is removed.");
        }
        assertThat(CommandRun.of("version")).isEqualTo(CommandRun.of("--version"));
    }

    @Test
    void a_list_without_a_node_is_refused() {
        assertFailed(CommandRun.of("ls", "--at", " , "), 2, "--at names no node", "http://127.0.0.1:8761");
        assertFailed(CommandRun.of("ls", "--at", "ops:secret@localhost:8761"), 2, "--at", "http://");
    }

    @Test
    void a_secured_node_is_asked_with_credentials(@TempDir Path folder) throws Exception {
        AccessList access = new AccessList(folder).add("ops", "operate");
        String credentials = "ops:" + AccessList.secret("ops");
        Path file = Files.writeString(folder.resolve("credentials"), credentials + "\n");
        try (LocalNode node = LocalNode.inRealTime("access.file=" + access.path())) {
            String url = node.url();

            assertThat(CommandRun.of("ls", "--at", url, "--credentials-file", file.toString())
                            .code())
                    .isZero();
            assertThat(CommandRun.of("ls", "--at", url.replace("//", "//" + credentials + "@"))
                            .code())
                    .isZero();
            assertFailed(CommandRun.of("ls", "--at", url), 1, "this registry asks who calls", "--credentials-file");
            assertFailed(CommandRun.of("ls", "--at", url.replace("//", "//ops:no@")), 1, "not known here");
        }
    }
}
