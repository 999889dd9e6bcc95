package io.rollcall.testkit;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** An authority that issues certificates, as a company has one for its servers. */
public final class TestAuthority {

    private final Path folder;
    private final Certificates.Party signer;
    private final TestIdentity own;

    private TestAuthority(Path folder, Certificates.Party signer, TestIdentity own) {
        this.signer = signer;
        this.folder = folder;
        this.own = own;
    }

    /** Creates an authority, whose files and those of its identities are in the folder. */
    public static TestAuthority create(Path folder, String name) {
        Certificates.Party signer = TestIdentity.party(name);
        TestIdentity own = TestIdentity.issue(folder, signer, signer, "", Duration.ZERO, Duration.ofDays(365));
        return new TestAuthority(folder, signer, own);
    }

    /** The certificate that clients trust, in PEM format. */
    public Path certificate() {
        return own.certificate();
    }

    /** Returns the context of a client that trusts only this authority. */
    public SSLContext trusted() throws IOException, GeneralSecurityException {
        return TestIdentity.trusting("TLS", own);
    }

    /** Returns the https server on a port of this machine, whose certificate must be from this authority. */
    public HttpTarget at(int port) throws IOException, GeneralSecurityException {
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusted())
                .build();
        return new HttpTarget() {
            @Override
            public String url() {
                return "https://127.0.0.1:" + port;
            }

            @Override
            public HttpClient client() {
                return client;
            }
        };
    }

    /** Issues a certificate for 127.0.0.1 and localhost. */
    public TestIdentity issue(String name) {
        return issue(name, "ip:127.0.0.1,dns:localhost", 300);
    }

    /** Same as {@link #issue(String)} with another kind of key than P-256, such as {@code RSA} of 2,048 bits. */
    public TestIdentity issueWithKey(String name, String algorithm, int bits) {
        return TestIdentity.issue(
                folder,
                TestIdentity.party(name, algorithm, bits),
                signer,
                "ip:127.0.0.1,dns:localhost",
                Duration.ofDays(10),
                Duration.ofDays(300),
                own.first());
    }

    /**
     * Issues a certificate that began ten days ago.
     *
     * @param hosts such as {@code dns:db.example,ip:10.0.0.1}
     * @param days days from now to its end; less than 0 for one that has ended
     */
    public TestIdentity issue(String name, String hosts, int days) {
        return issue(name, hosts, Duration.ofDays(days));
    }

    public TestIdentity issue(String name, String hosts, Duration left) {
        return TestIdentity.issue(
                folder, TestIdentity.party(name), signer, hosts, Duration.ofDays(10), left, own.first());
    }
}
