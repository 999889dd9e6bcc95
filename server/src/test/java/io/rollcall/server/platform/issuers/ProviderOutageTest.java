package io.rollcall.server.platform.issuers;

import static io.rollcall.server.platform.issuers.IssuerNode.HOUR;
import static io.rollcall.server.platform.issuers.IssuerNode.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.logging.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node whose provider is down or hangs. */
@Tag("system")
class ProviderOutageTest {
    @AutoClose
    private final IssuerNode kube;

    ProviderOutageTest(@TempDir Path folder) throws IOException {
        kube = new IssuerNode(folder);
    }

    @Test
    void valid_tokens_pass_and_the_outage_is_reported_until_it_ends() {
        kube.start("");
        try (CapturedLog log = new CapturedLog(IssuerKeys.class.getName())) {
            kube.issuer.fail();
            kube.time.pass(MINUTE.multipliedBy(2));
            kube.renew(kube.token(HOUR)).expect(200);
            kube.renew(kube.tokenOfUnknownKey()).expectProblem(503, "issuer kube");
            kube.renew(kube.token(MINUTE.negated())).expectProblem(401, "expired");
            assertThat(kube.warnings()).contains("issuer kube", "its last keys apply", "responds with 503");
            assertThat(kube.get("/metrics").text()).contains("registry_issuer_up{issuer=\"kube\"} 0");
            assertThat(log.linesWith(kube.issuer.url())).hasSize(1);
        }
        kube.issuer.recover();
        kube.time.pass(MINUTE);
        assertThat(kube.warnings()).doesNotContain("kube");
        assertThat(kube.get("/metrics").text()).contains("registry_issuer_up{issuer=\"kube\"} 1");
    }

    @Test
    void a_restart_waits_for_no_provider_and_gives_grace_during_the_first_fetch() {
        kube.start("");
        kube.hang();
        kube.start("grace=1h");
        kube.get("/health/ready");
        kube.renew(kube.token(HOUR)).expect(200);
        kube.renew(kube.token(Duration.ofMinutes(-10))).expect(200);
        kube.time.pass(Provider.TIMEOUT);
        assertThat(kube.warnings()).contains("no complete response within 10 s");

        kube.issuer.recover();
        kube.time.expectNoAnswer(pool -> false);
        kube.time.pass(MINUTE);
        assertThat(kube.warnings()).doesNotContain("kube");
    }

    @Test
    void a_withdrawn_key_does_not_return_with_a_restart() {
        kube.start("");
        String old = kube.token(HOUR);
        kube.issuer.publish(TestIssuer.newKey("second"));
        kube.time.pass(MINUTE);
        kube.issuer.fail();
        kube.start("");
        kube.renew(kube.token(HOUR)).expect(200);
        kube.renew(old).expect(503);
    }

    @Test
    void an_entry_with_another_url_does_not_inherit_the_saved_keys() {
        kube.start("");
        String url = kube.issuer.url() + "/other";
        kube.startWith("kube=" + url + " audience=rollcall");
        Map<String, Object> claims = kube.claims();
        claims.put("iss", url);
        kube.renew(kube.issuer.sign(claims)).expect(503);
        assertThat(kube.warnings()).contains("its tokens get 503");
    }

    @Test
    void damaged_saved_keys_are_replaced() throws IOException {
        kube.start("");
        try (Stream<Path> files = Files.list(kube.folder.resolve("data"))) {
            for (Path file :
                    files.filter(each -> each.toString().contains("+keys-")).toList()) {
                Files.writeString(file, "{\"keys");
            }
        }
        kube.start("");
        kube.issuer.fail();
        kube.start("");
        kube.renew(kube.token(HOUR)).expect(200);
    }

    @Test
    void the_grace_for_expired_tokens_is_limited_and_excludes_operators() {
        kube.start("grace=2m");
        String pod = kube.token(Duration.ZERO);
        String operator = kube.issuer.token("deployer", Duration.ZERO);
        kube.renew(pod).expect(200);
        kube.renew(operator).expect(200);
        kube.issuer.fail();
        kube.time.pass(Duration.ofSeconds(179));
        kube.renew(pod).expect(200);
        kube.renew(operator).expectProblem(401, "expired");
        kube.time.pass(Duration.ofSeconds(1));
        kube.renew(pod).expectProblem(401, "expired");
    }

    @Test
    void the_right_to_read_ends_five_minutes_after_the_last_failed_fetch() {
        kube.start("grace=1h");
        String token = kube.token(Duration.ZERO);
        kube.issuer.fail();
        kube.time.pass(MINUTE);
        kube.issuer.recover();
        kube.time.pass(Duration.ofSeconds(299));
        kube.node().get("/eureka/apps", "Authorization", "Bearer " + token).expect(200);
        kube.time.pass(Duration.ofSeconds(1));
        kube.node().get("/eureka/apps", "Authorization", "Bearer " + token).expectProblem(401, "expired");
    }
}
