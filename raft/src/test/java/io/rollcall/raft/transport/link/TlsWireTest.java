package io.rollcall.raft.transport.link;

import static io.rollcall.raft.transport.link.Members.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.raft.RaftLogLines;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsWireTest {
    @TempDir
    static Path folder = Path.of(".");

    private static TestIdentity ours;
    private static TestIdentity strange;

    @AutoClose
    private final Members members = new Members();

    @BeforeAll
    static void create() {
        ours = TestIdentity.create(folder, "ours");
        strange = TestIdentity.create(folder, "strange");
    }

    private static TlsWire wire(TestIdentity identity, TestIdentity trusted) throws Exception {
        return wire(identity, trusted.certificate(), "127.0.0.1");
    }

    private static TlsWire wire(TestIdentity identity, Path trusted, String memberHost) throws Exception {
        return new TlsWire(
                IdentityFiles.open(identity.key(), identity.certificate()).keyManager(),
                TrustedFile.open(trusted).trustManager(),
                () -> List.of(memberHost),
                Members.PATIENT);
    }

    private LinkPort port() throws Exception {
        return members.port(wire(ours, ours), Members.ECHO);
    }

    @Test
    void members_with_certificates_of_their_authority_exchange_messages() throws Exception {
        MemberLink link = members.link(wire(ours, ours), port().number());
        List<CompletableFuture<byte[]>> answers = IntStream.range(0, 100)
                .mapToObj(i -> link.request(0, new byte[i * 1_000]))
                .toList();
        for (int i = 0; i < 100; i++) {
            assertThat(answer(answers.get(i))).hasSize(i * 1_000);
        }
    }

    @Test
    void a_certificate_of_another_authority_is_refused_and_the_log_says_so() throws Exception {
        try (RaftLogLines logged = new RaftLogLines()) {
            int port = port().number();
            assertRefused(
                    members.link(wire(strange, ours), port),
                    IOException.class,
                    logged,
                    "a Raft member at 127.0.0.1"
                            + " cannot connect to this one: no CA that is trusted here has signed its certificate");
            assertRefused(
                    members.link(wire(ours, strange), port),
                    SSLException.class,
                    logged,
                    "it rejects the certificate of this member");
        }
    }

    @Test
    void a_certificate_of_the_same_authority_is_refused_unless_it_names_the_host_of_a_member() throws Exception {
        TestAuthority company = TestAuthority.create(folder, "company");
        String member = "rollcall-0.rollcall-nodes.registry.svc";
        int port = members.port(wire(company.issue("called"), company.certificate(), member), Members.ECHO)
                .number();
        TestIdentity shop = company.issue("shop", "dns:*.shop.svc,dns:*.registry.svc", 300);
        TestIdentity pod = company.issue("pod", "dns:*.rollcall-nodes.registry.svc", 300);

        try (RaftLogLines logged = new RaftLogLines()) {
            assertRefused(
                    members.link(wire(shop, company.certificate(), member), port),
                    IOException.class,
                    logged,
                    "its certificate names no member's host. It is for *.shop.svc");
        }
        assertThat(answer(members.link(wire(pod, company.certificate(), member), port)
                        .request(0, new byte[3])))
                .hasSize(3);
    }

    /** Connects until the port logs the reason, as members do. The alert that names it may be lost with its connection. */
    private static void assertRefused(
            MemberLink link, Class<? extends Throwable> cause, RaftLogLines logged, String reason) {
        Eventually.asserted(() -> {
            assertThatThrownBy(() -> answer(link.request(0, new byte[3]))).hasCauseInstanceOf(cause);
            assertThat(logged.lines()).anyMatch(line -> line.contains(reason));
        });
    }

    @Test
    void the_error_of_a_member_without_tls_names_a_possible_reason() throws Exception {
        CompletableFuture<Void> opened = members.link(port().number()).open();
        assertThatThrownBy(() -> answer(opened)).hasMessageContaining("does only one of both members");
    }

    @Test
    void a_link_to_a_member_that_does_not_read_can_be_closed() throws Exception {
        TlsWire wire = wire(ours, ours);
        ServerSocket silent = members.listen();
        MemberLink link = members.link(wire, silent.getLocalPort());
        CompletableFuture<Void> opened = link.open();
        Socket accepted = members.closing(silent.accept());
        Socket secured = wire.accept(accepted);
        Members.answerGreeting(secured);
        answer(opened);
        CompletableFuture<byte[]> request = link.request(0, new byte[15 << 20]);
        link.close();
        assertThatThrownBy(() -> answer(request)).hasCauseInstanceOf(IOException.class);
    }

    private static void speak(SSLSocket socket, String... protocols) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        socket.setSSLParameters(parameters);
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2 http/1.1", ""})
    void a_caller_that_does_not_offer_the_protocol_is_no_member(String offered) throws Exception {
        ServerSocket port = members.listen();
        SSLSocket caller = (SSLSocket) members.closing(
                TestIdentity.trusting("TLS", ours).getSocketFactory().createSocket("127.0.0.1", port.getLocalPort()));
        speak(caller, offered.isEmpty() ? new String[0] : offered.split(" ", -1));
        Future<?> _ = members.writers.submit(caller::getSession);

        assertThatThrownBy(() -> wire(ours, ours).accept(members.closing(port.accept())))
                .hasMessageContaining("not from a member");
    }
}
