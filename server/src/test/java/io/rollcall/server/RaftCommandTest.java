package io.rollcall.server;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import io.rollcall.testkit.TlsMock;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftCommandTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http://no_such_host.invalid:8761|the host of --at, no_such_host.invalid, is not known",
                "no url|the URL of --at cannot be read (Illegal character in authority)"
            })
    void an_unusable_address_is_named(String at, String message) {
        CommandRun run = CommandRun.of("raft", "status", "--at", at);

        assertThat(run.err()).contains(message);
        assertThat(run.code()).isPositive();
    }

    @Test
    void a_secured_node_is_asked_with_the_credentials_of_the_url_or_a_file(@TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity identity = authority.issue("node");
        Path credentials = Files.writeString(folder.resolve("credentials"), "ops:geheim\r\n");
        WireMockServer node = TlsMock.start(identity);
        node.stubFor(get(anyUrl()).willReturn(okJson("{\"state\":\"RUNNING\"}")));
        String trusted = authority.certificate().toString();
        String address = "127.0.0.1:" + node.httpsPort();

        CommandRun byUrl =
                CommandRun.of("raft", "status", "--at", "https://ops:geheim@" + address, "--trusted-file", trusted);
        CommandRun byFile = CommandRun.of(
                "raft",
                "status",
                "--at",
                "https://" + address,
                "--trusted-file",
                trusted,
                "--credentials-file",
                credentials.toString());
        CommandRun untrusting = CommandRun.of("raft", "status", "--at", "https://ops:geheim@" + address);
        node.stop();

        assertThat(byUrl.out()).contains("RUNNING");
        assertThat(byFile.out()).contains("RUNNING");
        assertThat(untrusting.err())
                .contains("https://***@" + address, "no CA that is trusted here", "--trusted-file")
                .doesNotContain("geheim");
        node.verify(
                2,
                getRequestedFor(urlEqualTo("/api/v1/raft"))
                        .withHeader("Authorization", equalTo("Basic b3BzOmdlaGVpbQ==")));
    }
}
