package io.rollcall.server.cli.remote;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TlsMock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the options that all commands share, mostly with the command {@code ls}. */
class NodeClientTest {
    private static final String BASIC = "Basic b3BzOmdlaGVpbQ==";

    @AutoClose("stop")
    private static WireMockServer mock;

    @AutoClose
    private static final LocalNode empty = new LocalNode();

    private static String trusted;
    private static String credentialsFile;
    private static String tlsAddress;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        mock = TlsMock.start(authority.issue("node"));
        trusted = authority.certificate().toString();
        credentialsFile = Files.writeString(folder.resolve("a$$b${user.name}"), "ops:geheim\r\n")
                .toString();
        tlsAddress = "127.0.0.1:" + mock.httpsPort();
    }

    @BeforeEach
    void answerOnlyWithCredentials() {
        mock.resetAll();
        mock.stubFor(get(anyUrl())
                .withHeader("Authorization", equalTo(BASIC))
                .willReturn(okJson("{\"state\":\"RUNNING\"}")));
    }

    private static CommandRun ask(ResponseDefinitionBuilder answer, String more) {
        mock.stubFor(get(anyUrl()).willReturn(answer));
        return CommandRun.of("ls", "--at", "http://127.0.0.1:" + mock.port() + more);
    }

    @Test
    void the_next_node_is_asked_if_one_does_not_run_or_is_not_ready() {
        String closed = "http://127.0.0.1:" + Ports.refusing();
        CommandRun.of("ls", "--at", closed + ", " + empty.url()).expect(0);
        ask(jsonResponse("{\"detail\":\"it starts\"}", 503), "," + empty.url()).expect(0);
        CommandRun.of("ls", "--at", closed).expectFailure(2, "cannot connect to " + closed, "does it run");
    }

    @Test
    void a_node_that_has_failed_delays_a_command_only_once() {
        ask(jsonResponse("{\"detail\":\"it starts\"}", 503), "," + empty.url()).expect(0);

        assertThat(mock.getAllServeEvents())
                .extracting(event -> event.getRequest().getUrl())
                .containsExactlyInAnyOrder("/health/live", "/api/v1/applications");
    }

    @Test
    void a_hung_node_gets_no_write_and_no_password_if_another_node_is_named() throws IOException {
        try (LocalNode node = new LocalNode();
                ServerSocketChannel hung = ServerSocketChannel.open()) {
            hung.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            node.register(Instances.up("SHOP", "s-1"));
            String nodes = "http://127.0.0.1:" + Ports.refusing() + ",http://ops:geheim@127.0.0.1:"
                    + hung.socket().getLocalPort() + "," + node.url();

            NodeClient.of(withShortProbes(), new OptionValue("--at", nodes), NodeClient.TIMEOUT)
                    .ask("DELETE", "instances/SHOP/s-1");

            assertThat(node.find("SHOP", "s-1")).isNull();
            assertThat(unreadRequests(hung)).doesNotContain("DELETE", BASIC);
        }
    }

    @Test
    void a_command_that_asks_all_nodes_skips_and_names_the_hung_ones() throws IOException {
        try (ServerSocketChannel hung = ServerSocketChannel.open()) {
            hung.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String silent = "http://127.0.0.1:" + hung.socket().getLocalPort();
            OptionValue at = new OptionValue("--at", silent + "/a," + empty.url() + "," + silent + "/c");
            List<String> skipped = new ArrayList<>();

            List<NodeClient> alive =
                    NodeClient.of(withShortProbes(), at, NodeClient.TIMEOUT).eachAlive(skipped::add);

            assertThat(alive).singleElement().hasToString(empty.url() + "/");
            assertThat(skipped)
                    .containsExactly(
                            silent + "/a/ has not responded to a health probe within 0 s",
                            silent + "/c/ has not responded to a health probe within 0 s");
        }
    }

    private static NodeAccess withShortProbes() {
        return new NodeAccess(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                usual -> usual.equals(NodeClient.PROBE_TIMEOUT) ? Duration.ofMillis(200) : Eventually.PATIENCE);
    }

    /** Returns what clients have sent to a port that has accepted no connection yet. */
    private static String unreadRequests(ServerSocketChannel port) throws IOException {
        port.configureBlocking(false);
        ByteBuffer sent = ByteBuffer.allocate(1 << 16);
        for (SocketChannel next = port.accept(); next != null; next = port.accept()) {
            try (SocketChannel client = next) {
                client.read(sent);
            }
        }
        return StandardCharsets.ISO_8859_1.decode(sent.flip()).toString();
    }

    @Test
    void the_failures_of_all_nodes_are_named_in_the_given_order() {
        String first = "http://127.0.0.1:" + Ports.refusing() + "/first/";
        String second = "http://127.0.0.1:" + Ports.refusing() + "/second/";

        assertThat(CommandRun.of("ls", "--at", first + "," + second).expect(2).err())
                .containsSubsequence(first, second);
    }

    @Test
    void an_answer_that_is_not_of_a_rollcall_node_says_nothing_about_a_name() {
        ask(ok("<html>"), "").expectFailure(2, "no JSON: is it a Rollcall node, and its URL right?");
        ask(jsonResponse("{\"error\":\"Not Found\"}", 404), "").expectFailure(2, "404: is it a Rollcall node");
        ask(jsonResponse("{\"detail\":\"it\\nstarts\"}", 503), "").expectFailure(2, "is unavailable: it?starts");
    }

    @Test
    void a_url_may_lack_its_scheme_and_must_not_have_another_path() {
        CommandRun.of("ls", "--at", "127.0.0.1:" + empty.port()).expect(0);
        CommandRun.of("ls", "--at", empty.url() + "/registry").expectFailure(2, "404: is it", "its URL right?");
    }

    @Test
    void credentials_are_not_sent_in_plain_text_to_a_url_without_a_scheme() {
        CommandRun.of("ls", "--at", tlsAddress, "--credentials-file", credentialsFile, "--trusted-file", trusted)
                .expect(0);
    }

    @Test
    void a_node_with_tls_is_asked_with_the_credentials_of_the_url_or_a_file() {
        List<String> status = List.of("raft", "status", "--at");
        String login = "https://ops:geheim@" + tlsAddress;

        CommandRun byUrl = CommandRun.of(status, login, "--trusted-file", trusted);
        CommandRun byFile = CommandRun.of(
                status, "https://" + tlsAddress, "--trusted-file", trusted, "--credentials-file", credentialsFile);
        CommandRun untrusting = CommandRun.of(status, login);

        assertThat(byUrl.out()).contains("RUNNING");
        assertThat(byFile.out()).contains("RUNNING");
        assertThat(untrusting.err())
                .contains("https://***@" + tlsAddress, "no CA that is trusted here", "--trusted-file")
                .doesNotContain("geheim");
        mock.verify(2, getRequestedFor(urlEqualTo("/api/v1/raft")).withHeader("Authorization", equalTo(BASIC)));
    }

    @Test
    void variables_name_the_node_and_its_files_and_an_option_overrides_them() {
        Map<String, String> variables = Map.of(
                "ROLLCALL_AT", tlsAddress,
                "ROLLCALL_CREDENTIALS_FILE", credentialsFile,
                "ROLLCALL_TRUSTED_FILE", trusted);
        String closed = "https://127.0.0.1:" + Ports.refusing();

        CommandRun.of(variables, "ls").expect(0);
        CommandRun.of(variables, "raft", "status").expect(0);
        CommandRun.of(variables, "raft", "snapshot", "--at", closed)
                .expectFailure(2, "cannot connect to " + closed.replace("//", "//***@"));
    }

    @Test
    void a_message_names_the_variable_that_is_wrong_and_an_empty_one_is_not_set() {
        for (String name : List.of("ROLLCALL_AT", "ROLLCALL_TRUSTED_FILE", "ROLLCALL_CREDENTIALS_FILE")) {
            CommandRun.of(Map.of(name, ","), "ls").expectFailure(2, name);
        }
        CommandRun.of(Map.of("ROLLCALL_AT", empty.url(), "ROLLCALL_TRUSTED_FILE", ""), "ls")
                .expect(0);
    }

    @Test
    void import_and_diff_keep_the_credentials_of_the_variable_from_a_foreign_registry(@TempDir Path folder)
            throws Exception {
        AccessList access = new AccessList(folder).add("ops", "admin");
        Path file = Files.writeString(folder.resolve("credentials"), "ops:" + AccessList.secret("ops"));
        try (LocalNode own = new LocalNode("access.file=" + access.path());
                LocalNode foreign = new LocalNode("access.file=" + access.path())) {
            Map<String, String> variables =
                    Map.of("ROLLCALL_AT", own.url(), "ROLLCALL_CREDENTIALS_FILE", file.toString());
            String login = foreign.url().replace("//", "//ops:" + AccessList.secret("ops") + "@");
            foreign.register(Instances.up("SHOP", "s-1"));

            assertThat(CommandRun.of(variables, "import", "--from", foreign.url())
                            .err())
                    .contains("401");
            assertThat(CommandRun.of(variables, "diff", own.url(), foreign.url())
                            .err())
                    .contains(foreign.url(), "401");
            CommandRun.of(variables, "import", "--from", login).expect(0);
            CommandRun.of(variables, "diff", own.serviceUrl(), login).expect(0);
            assertThat(own.find("SHOP", "s-1")).isNotNull();
        }
    }

    @Test
    void the_words_of_other_tools_do_what_people_mean() {
        try (LocalNode node = new LocalNode()) {
            node.register(Instances.up("SHOP", "s-1"));

            assertThat(CommandRun.at(node, "list")).isEqualTo(CommandRun.at(node, "ls"));
            assertThat(CommandRun.at(node, "status").out()).contains("No problem is known.");
            assertThat(CommandRun.at(node, "deregister", "shop", "s-1").out()).startsWith("SHOP s-1 is removed.");
        }
        assertThat(CommandRun.of("version")).isEqualTo(CommandRun.of("--version"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http://no_such_host.invalid:8761|the host of --at, no_such_host.invalid, is not known",
                "no url|the URL of --at cannot be read (Illegal character in authority)"
            })
    void an_unusable_address_is_named(String at, String message) {
        CommandRun.of("raft", "status", "--at", at).expectFailure(2, message);
    }

    @Test
    void a_list_without_a_node_is_refused() {
        CommandRun.of("ls", "--at", " , ").expectFailure(2, "--at names no node", "http://127.0.0.1:8761");
        CommandRun.of("ls", "--at", "ops:secret@localhost:8761").expectFailure(2, "--at", "http://");
    }

    @Test
    void a_secured_node_is_asked_with_credentials(@TempDir Path folder) throws Exception {
        AccessList access = new AccessList(folder).add("ops", "operate");
        String credentials = "ops:" + AccessList.secret("ops");
        Path file = Files.writeString(folder.resolve("credentials"), credentials + "\n");
        try (LocalNode node = new LocalNode("access.file=" + access.path())) {
            String url = node.url();

            CommandRun.of("ls", "--at", url, "--credentials-file", file.toString())
                    .expect(0);
            CommandRun.of("ls", "--at", url.replace("//", "//" + credentials + "@"))
                    .expect(0);
            CommandRun.of("ls", "--at", url).expectFailure(1, "this registry needs credentials", "--credentials-file");
            CommandRun.of("ls", "--at", url.replace("//", "//ops:no@")).expectFailure(1, "not known here");
        }
    }
}
