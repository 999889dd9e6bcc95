package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates are replaced while clients renew, on connections that they keep and on new ones. */
@Tag("system")
class ReplacedCertificatesTest {
    private static final int CLIENTS = 50;
    private static final int REPLACEMENTS = 5;
    private static final long PAUSE_MILLIS = 100;

    private final Path folder;
    private final TestAuthority authority;
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean ended;

    ReplacedCertificatesTest(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder, "authority");
    }

    @ParameterizedTest
    @ValueSource(strings = {"native", "jdk"})
    void no_renewal_fails_while_the_certificate_is_replaced_five_times(String provider) throws Exception {
        List<TestIdentity> identities = new ArrayList<>();
        for (int i = 0; i <= REPLACEMENTS; i++) {
            identities.add(authority.issue("node-" + i));
        }
        Path key = Files.copy(identities.get(0).key(), folder.resolve("key"));
        Path certificate = Files.copy(identities.get(0).certificate(), folder.resolve("certificate"));
        SSLContext trusted = authority.trusted();
        List<Thread> threads = new ArrayList<>();
        List<AtomicLong> renewals = new ArrayList<>();
        try (LocalNode node = new LocalNode(
                "tls.key-file=" + key, "tls.certificates-file=" + certificate, "tls.provider=" + provider)) {
            for (int i = 0; i < CLIENTS; i++) {
                String instance = "shop-" + i;
                node.register("SHOP", instance);
                AtomicLong count = new AtomicLong();
                renewals.add(count);
                // One client in five connects anew for each renewal.
                boolean keeps = i % 5 > 0;
                threads.add(new Thread(() -> renew(node.port(), trusted, instance, keeps, count)));
            }
            threads.forEach(Thread::start);
            for (TestIdentity next : identities) {
                Files.copy(next.certificate(), certificate, StandardCopyOption.REPLACE_EXISTING);
                node.tls.identity().orElseThrow().refresh();
                awaitRenewals(renewals);
                Files.copy(next.key(), key, StandardCopyOption.REPLACE_EXISTING);
                node.tls.identity().orElseThrow().refresh();
                awaitRenewals(renewals);
                assertThat(shownBy(node.port())).isEqualTo("CN=node-" + identities.indexOf(next));
            }
            ended = true;
            for (Thread thread : threads) {
                thread.join();
            }
        }
        assertThat(failures).isEmpty();
    }

    private void renew(int port, SSLContext trusted, String instance, boolean keeps, AtomicLong count) {
        try {
            HttpConnection connection = new HttpConnection(port, trusted);
            while (!ended) {
                int status = connection
                        .ask(HttpConnection.put("/eureka/apps/SHOP/" + instance))
                        .status();
                if (status != 200) {
                    failures.add(instance + " got " + status);
                }
                count.incrementAndGet();
                Thread.sleep(PAUSE_MILLIS);
                if (!keeps) {
                    connection.close();
                    connection = new HttpConnection(port, trusted);
                }
            }
            connection.close();
        } catch (IOException | InterruptedException failed) {
            failures.add(instance + ": " + failed);
        }
    }

    /** Waits until each client has renewed twice more. The second renewal began after the call. */
    private void awaitRenewals(List<AtomicLong> renewals) {
        List<Long> before = renewals.stream().map(AtomicLong::get).toList();
        Eventually.until("every client renews", () -> {
            for (int i = 0; i < before.size(); i++) {
                if (renewals.get(i).get() < before.get(i) + 2 && failures.isEmpty()) {
                    return false;
                }
            }
            return true;
        });
    }

    /** Returns the subject of the certificate that a client without an earlier session gets. */
    private String shownBy(int port) throws Exception {
        try (HttpConnection connection = new HttpConnection(port, authority.trusted())) {
            X509Certificate shown = (X509Certificate)
                    ((SSLSocket) connection.socket()).getSession().getPeerCertificates()[0];
            return shown.getSubjectX500Principal().getName();
        }
    }
}
