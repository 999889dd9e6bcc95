package io.rollcall.server.platform.http;

import io.rollcall.client.tls.IdentityFiles;
import io.rollcall.client.tls.TrustedFile;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.issuers.TestIssuer;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Issues certificates, tokens and sign-ins, and starts nodes that accept them. The issuer is called {@code sso}. */
public final class TestProofs implements AutoCloseable {
    public enum Kind {
        CERTIFICATE,
        TOKEN,
        SIGN_IN
    }

    /** The virtual clock starts at the real time, because the JDK checks certificates against the real clock. */
    public final VirtualTime time = new VirtualTime(Instant.now());

    public final TestIssuer issuer = new TestIssuer(time);
    public final TestAuthority nodes;
    public final TestAuthority workloads;
    public final AccessList access;
    private final TestIdentity own;
    private final Path data;

    /** Connections are reused, because handshakes would take most of the time. */
    private final Map<SSLContext, HttpConnection> open = new HashMap<>();

    public TestProofs(Path folder) {
        nodes = TestAuthority.create(folder, "nodes");
        workloads = TestAuthority.create(folder, "workloads");
        access = new AccessList(folder);
        own = nodes.issue("node");
        data = folder.resolve("data");
    }

    /** Gives a role to the caller with this name, whether it uses a certificate, a token or a sign-in. */
    public TestProofs permit(String name, String role) {
        access.when(name, role, "certificate:cn=" + name).when(name, role, "sso:sub=" + name);
        return this;
    }

    /** Returns the setup of a node that accepts these logins. It serves plain HTTP as well as TLS. */
    public LocalNode.Setup node(String... more) {
        Map<String, String> all = LocalNode.settings(more);
        all.putAll(access.settings());
        all.put("tls.key-file", own.key().toString());
        all.put("tls.certificates-file", own.certificate().toString());
        all.put("tls.client-trusted-file", workloads.certificate().toString());
        all.put("tls.required", "false");
        all.putIfAbsent("issuers", issuer.entry("sso"));
        // In a shared directory, the node could find the saved keys of an earlier issuer with the same port.
        all.putAll(LocalNode.settings("data-dir=" + data, "remember=false", "proxies.restart-grace=0s"));
        return LocalNode.with(all).on(time);
    }

    public SSLContext tls(TestIdentity holder) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {
                    IdentityFiles.open(holder.key(), holder.certificate()).keyManager()
                },
                new TrustManager[] {TrustedFile.open(nodes.certificate()).trustManager()},
                null);
        return context;
    }

    /** Returns a client that authenticates each request under this name, with the given kind of login. */
    public Function<RawRequest, HttpAnswer> client(LocalNode node, Kind kind, String name) throws Exception {
        if (kind == Kind.CERTIFICATE) {
            SSLContext tls = tls(workloads.issue(name));
            return request -> send(node, tls, request);
        }
        Duration life = Duration.ofHours(1);
        String token = kind == Kind.TOKEN
                ? issuer.token(name, life)
                : Objects.requireNonNull(node.node.http().access())
                        .credentials()
                        .signInToken(Proof.ofJson(
                                "sso",
                                "sub",
                                Map.of("sub", name),
                                time.instant().plus(life)));
        return request -> request.header("Authorization", "Bearer " + token).sendTo(node);
    }

    private HttpAnswer send(LocalNode node, SSLContext tls, RawRequest request) {
        try {
            HttpConnection kept = open.get(tls);
            HttpConnection connection = kept == null ? new HttpConnection(node.port(), tls) : kept;
            open.put(tls, connection);
            HttpAnswer answer = connection.ask(request.bytes());
            if (answer.header("Connection").equals("close")) {
                open.remove(tls);
                connection.close();
            }
            return answer;
        } catch (IOException lost) {
            throw new UncheckedIOException(request.toString(), lost);
        }
    }

    @Override
    public void close() throws IOException {
        issuer.close();
        for (HttpConnection connection : open.values()) {
            connection.close();
        }
    }
}
