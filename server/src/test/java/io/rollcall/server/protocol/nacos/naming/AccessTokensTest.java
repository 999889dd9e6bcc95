package io.rollcall.server.protocol.nacos.naming;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.access.AccessFile;
import io.rollcall.server.platform.access.GeneratedSecret;
import io.rollcall.server.platform.access.Identity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AccessTokensTest {
    private static final AccessFile.Entry LINE = line("old secret");

    private final String token = tokens(Duration.ZERO, LINE).issue(LINE, "old secret");

    private static AccessFile.Entry line(String secret) {
        return new AccessFile.Entry(Identity.parse("shop.eu", "read"), GeneratedSecret.of(secret));
    }

    private static AccessTokens tokens(Duration time, AccessFile.Entry... lines) {
        return new AccessTokens(
                name -> name.equals("shop.eu") ? List.of(lines) : List.of(),
                InstantSource.fixed(Instant.EPOCH.plus(time)),
                new SplittableRandom(1));
    }

    @Test
    void a_token_opens_with_its_line_among_others_of_the_name() {
        assertThat(tokens(Duration.ZERO, line("new secret"), LINE).open(token))
                .contains(new AccessTokens.Content("shop.eu", "old secret"));
        assertThat(tokens(Duration.ZERO, line("new secret")).open(token)).isEmpty();
    }

    @Test
    void a_token_expires() {
        assertThat(tokens(AccessTokens.LIFETIME.minusMillis(1), LINE).open(token))
                .isPresent();
        assertThat(tokens(AccessTokens.LIFETIME, LINE).open(token)).isEmpty();
    }

    @Test
    void no_part_of_a_token_opens() {
        for (int length = 0; length < token.length(); length++) {
            assertThat(tokens(Duration.ZERO, LINE).open(token.substring(0, length)))
                    .isEmpty();
        }
    }
}
