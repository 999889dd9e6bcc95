package io.rollcall.server.platform.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.access.proof.Proof;
import io.rollcall.server.platform.access.proof.ProofStanding;
import io.rollcall.server.platform.access.proof.TokenVerifier;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.ManualLoop;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RememberedTokensTest {
    private static final String PODS = "pods read sso:sub=*";

    private final ManualLoop loop = new ManualLoop();
    private final HeapBudget budget = new HeapBudget(40 << 20);
    private final AnyToken issuer = new AnyToken();
    private final ProofLogins logins = new ProofLogins(file(PODS), issuer, loop, loop, budget);

    private static final class AnyToken implements TokenVerifier {
        int checks;

        @Override
        public Set<String> sources() {
            return Set.of("sso");
        }

        @Override
        public CompletableFuture<TokenVerifier.Result> verify(String token, InetAddress sender) {
            checks++;
            Proof proof = Proof.ofJson("sso", "sub", Map.of("sub", token, "team", "shop"), Instant.MAX);
            return CompletableFuture.completedFuture(
                    new TokenVerifier.Verified(proof, now -> ProofStanding.Valid.FULLY));
        }
    }

    private static AccessFile file(String... lines) {
        return AccessFile.parse(Path.of("access"), List.of(lines));
    }

    private String roles(String token) {
        return ((Authentication.Known)
                        logins.checkJwt(token, InetAddress.getLoopbackAddress()).join())
                .login()
                .identity()
                .roleText();
    }

    @Test
    void only_a_line_with_a_new_claim_needs_another_check_of_the_signature() {
        assertThat(roles("e.1")).isEqualTo("read");
        logins.replace(file(PODS, "more read@dev sso:sub=e.1"));
        assertThat(roles("e.1")).isEqualTo("read and read@dev");
        assertThat(issuer.checks).isEqualTo(1);

        logins.replace(file("teams operate@{ns} sso:team={ns}"));
        assertThat(roles("e.1")).isEqualTo("operate@shop");
    }

    @Test
    void tokens_stay_within_the_budget_give_way_to_instances_and_leave_no_timer() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(roles("e." + "x".repeat(1_000) + i)).isEqualTo("read");
        }
        assertThat(budget.used(Share.TOKENS)).isBetween(2L << 20, budget.capacity(Share.TOKENS));

        budget.take(Share.REGISTRY, budget.room(Share.REGISTRY));
        loop.advance(Duration.ofSeconds(10));
        assertThat(budget.used(Share.TOKENS)).isBetween(1L, 1L << 20);

        loop.advance(Duration.ofMinutes(5));
        assertThat(budget.used(Share.TOKENS)).isZero();
        assertThat(loop.waiting()).isZero();
    }

    @Test
    void a_placeholder_never_yields_the_default_namespace() {
        logins.replace(file("teams operate@{ns},shared sso:sub=e.{ns}", "prefixes read@{app}* sso:sub=e.{app}"));
        assertThat(roles("e.shop")).isEqualTo("operate@shop,shared and read@shop*");
        assertThat(roles("e.public")).isEqualTo("operate@shared");
        assertThat(roles("e.PubLic")).isEqualTo("operate@shared");
        assertThat(roles("e.pub")).isEqualTo("operate@pub,shared");

        logins.replace(file("teams operate@{ns} sso:sub=e.{ns}", "meant read@public sso:sub=e.public"));
        assertThat(roles("e.public")).isEqualTo("read@public");
    }

    @Test
    void the_file_names_lines_with_mistaken_patterns() {
        AccessFile file =
                file("a read@{ns} sso:team={ns}", "b read@team-{ns} sso:team={ns}", "c register=dev/SHOP sso:sub=c");

        assertThat(file.warnings(Path.of("access")))
                .singleElement()
                .asString()
                .contains("line 3", "register@NAMESPACE=APP");
    }
}
