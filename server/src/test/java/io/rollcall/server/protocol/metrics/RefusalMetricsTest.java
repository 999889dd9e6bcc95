package io.rollcall.server.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.tls.TlsReport;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the metrics of refused requests and of the certificate with the real events. */
@Tag("system")
class RefusalMetricsTest {
    private static final String RENEWAL = "PUT /{base}/apps/{app}/{id}";

    @TempDir
    Path folder = Path.of(".");

    @Test
    void a_refused_caller_counts_by_reason_and_a_reader_may_scrape() {
        Path access = new AccessList(folder).add("prometheus", "read").path();
        try (LocalNode node = new LocalNode("access.file=" + access)) {
            node.get("/metrics").expect(401);
            node.put("/eureka/apps/SHOP/s-1", "Authorization", AccessList.basic("prometheus"))
                    .expect(403);
            Eventually.asserted(() -> {
                ScrapedPage page =
                        ScrapedPage.read(node.get("/metrics", "Authorization", AccessList.basic("prometheus"))
                                .expect(200)
                                .text());
                assertThat(page.sum("registry_auth_failures_total", "reason", "credentials"))
                        .isEqualTo(1);
                assertThat(page.sum("registry_auth_failures_total", "reason", "role"))
                        .isEqualTo(1);
                assertThat(page.sum("registry_requests_seconds_count", "op", "GET /metrics", "code", "401"))
                        .isEqualTo(1);
                assertThat(page.sum("registry_requests_seconds_count", "op", RENEWAL, "code", "403"))
                        .isEqualTo(1);
            });
        }
    }

    @Test
    void a_registration_beyond_the_limit_counts() {
        try (LocalNode node = new LocalNode("limits.instances=1")) {
            node.register("SHOP", "s-1");
            String second = InstanceBody.up("SHOP", "s-2").json();
            node.send("POST", "/eureka/apps/SHOP", second, "Content-Type", "application/json")
                    .expect(503);

            assertThat(ScrapedPage.of(node).sum("registry_limit_hits_total", "limit", "instances"))
                    .isEqualTo(1);
        }
    }

    @Test
    void a_change_from_a_foreign_web_page_counts_as_a_request() {
        try (LocalNode node = new LocalNode()) {
            node.put("/eureka/apps/SHOP/s-1", "Origin", "http://elsewhere.example")
                    .expect(403);

            Eventually.until(() ->
                    ScrapedPage.of(node).sum("registry_requests_seconds_count", "op", RENEWAL, "code", "403") == 1);
        }
    }

    @Test
    void a_request_that_cannot_be_read_counts_without_a_route() throws IOException {
        try (LocalNode node = new LocalNode();
                HttpConnection connection = new HttpConnection(node.port())) {
            connection.ask(RawRequest.utf8("GET / HTTP/1.1\r\n\r\n")).expect(400);

            Eventually.asserted(() -> assertThat(ScrapedPage.of(node)
                            .sum("registry_requests_seconds_count", "op", "unmatched", "code", "400"))
                    .isEqualTo(1));
        }
    }

    @Test
    void a_body_and_a_watcher_beyond_their_limits_count_by_the_name_of_the_setting() {
        try (LocalNode node = new LocalNode("limits.document-kib=1", "limits.watchers=0")) {
            String large = " ".repeat(2_000);
            node.send("POST", "/eureka/apps/SHOP", large, "Content-Type", "application/json")
                    .expect(413);
            node.getJson("/api/v1/watch").expect(503);

            Eventually.asserted(() -> {
                ScrapedPage page = ScrapedPage.of(node);
                assertThat(page.sum("registry_limit_hits_total", "limit", "document-kib"))
                        .isEqualTo(1);
                assertThat(page.sum("registry_limit_hits_total", "limit", "watchers"))
                        .isEqualTo(1);
                assertThat(page.sum("registry_limit_hits_total")).isEqualTo(2);
            });
        }
    }

    @Test
    void the_end_of_the_certificate_is_exact_to_the_day() throws IOException, GeneralSecurityException {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity identity = authority.issue("node", "ip:127.0.0.1", 10);
        try (LocalNode node = LocalNode.with(
                        "tls.key-file=" + identity.key(), "tls.certificates-file=" + identity.certificate())
                .on(new VirtualTime(Instant.now()))
                .start()) {
            HttpTarget secure = authority.at(node.port());

            assertThat(ScrapedPage.of(secure).sum("registry_tls_certificate_expiry_seconds", "use", "server"))
                    .isBetween((double) Duration.ofDays(9).minusMinutes(1).toSeconds(), (double)
                            Duration.ofDays(10).toSeconds());
        }
    }

    @Test
    void the_end_of_the_certificate_for_the_raft_port_has_a_label_of_its_own() {
        try (LocalNode node = new LocalNode()) {
            TlsReport tls = new TlsReport(Optional.empty(), Optional.of(LocalDate.of(2026, 3, 3)), List.of());
            node.cluster = node.node.report().with(tls);

            assertThat(ScrapedPage.of(node).sum("registry_tls_certificate_expiry_seconds", "use", "raft"))
                    .isEqualTo(36.0 * 3600);
        }
    }
}
