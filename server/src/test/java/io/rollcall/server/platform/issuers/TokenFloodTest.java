package io.rollcall.server.platform.issuers;

import static io.rollcall.server.platform.issuers.IssuerNode.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.network.IpLiteral;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a flood of bad tokens uses limited memory, and leaves room for the tokens of other senders. */
class TokenFloodTest {
    @AutoClose
    private final IssuerNode kube;

    TokenFloodTest(@TempDir Path folder) throws IOException {
        kube = new IssuerNode(folder);
    }

    private List<CompletableFuture<TokenResult>> flood(String token, String sender) {
        InetAddress address = IpLiteral.read(sender).orElseThrow();
        return Stream.generate(() -> kube.issuers().check(token, address))
                .limit(1_000)
                .toList();
    }

    private static List<CompletableFuture<TokenResult>> waiting(List<CompletableFuture<TokenResult>> checks) {
        return checks.stream().filter(check -> !check.isDone()).toList();
    }

    @Test
    void a_flood_fills_only_a_part_of_the_queue_and_gives_it_back() {
        kube.start("");
        String bad = "e".repeat(8_000);
        List<Integer> queued = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            kube.node().pause();
            List<CompletableFuture<TokenResult>> checks = flood(bad, "127.0.0.2");
            queued.add(waiting(checks).size());
            CompletableFuture<TokenResult> other =
                    kube.issuers().check(kube.token(HOUR), InetAddress.getLoopbackAddress());
            kube.node().resume();
            assertThat(checks.get(checks.size() - 1).join()).isInstanceOf(TokenResult.Undecided.class);
            assertThat(other.join()).isInstanceOf(TokenResult.Valid.class);
        }
        assertThat(queued).containsExactly(116, 116);
    }

    @Test
    void a_remembered_token_renews_while_many_senders_fill_the_queue() {
        kube.start("");
        String known = kube.token(HOUR);
        kube.renew(known).expect(200);
        kube.time.stall("tokens");
        String bad = kube.tokenOfUnknownKey();
        assertThat(IntStream.range(1, 30)
                        .map(host -> waiting(flood(bad, "127.0.1." + host)).size())
                        .sum())
                .isBetween(1_000, 2_000);
        kube.renew(known).expect(200);
    }

    @Test
    void tokens_that_wait_for_a_hanging_provider_delay_no_others() {
        kube.start("");
        kube.hang();
        List<CompletableFuture<TokenResult>> checks = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            checks.addAll(flood(kube.tokenOfUnknownKey(), "127.0.0.1"));
            kube.time.pass(Duration.ofMillis(1));
        }
        assertThat(waiting(checks)).hasSizeBetween(1, 1_000);
        kube.renew(kube.token(HOUR)).expect(200);
        kube.time.pass(IssuerKeys.MAX_WAIT);
        assertThat(checks).allMatch(check -> check.isDone() && check.join() instanceof TokenResult.Undecided);
    }
}
