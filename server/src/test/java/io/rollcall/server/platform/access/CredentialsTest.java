package io.rollcall.server.platform.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.testkit.ManualLoop;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Credentials with a simulated clock. Passwords are checked when the test runs the loop. */
class CredentialsTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    /** The password {@code shop-secret}. */
    private static final Secret PASSWORD = Secret.parse(
            "pbkdf2:1000:5f5f5f5f5f5f5f5f:" + "5367258a4b8a2f5b113a595aa080360e788751948fe4fdf4ec33b0488722ce12");

    /** The password {@code grün:1}. */
    private static final Secret OTHER_PASSWORD = Secret.parse(
            "pbkdf2:1000:5f5f5f5f5f5f5f5f:" + "ed954a581843e4c14fd8498429168f9ead4b2c5e25c1c8963c69245571a69022");

    private static final AccessFile FILE = AccessFile.EMPTY
            .with(entry("orders", GeneratedSecret.of("generated")))
            .with(entry("shop", GeneratedSecret.of("also-generated")))
            .with(entry("shop", PASSWORD))
            .with(entry("kiosk", OTHER_PASSWORD));

    private final ManualLoop loop = new ManualLoop();
    private final Credentials credentials = new Credentials(
            FILE,
            loop,
            new LoginTokens(Config.of(Map.of()), () -> Instant.EPOCH, new SplittableRandom(1)),
            new ProofLogins(FILE, null, () -> Instant.EPOCH, new ManualLoop(), new HeapBudget(64 << 20)));

    private static AccessFile.Entry entry(String name, Secret secret) {
        return new AccessFile.Entry(Identity.parse(name, "read"), secret);
    }

    private static String basic(String credentials, Charset charset) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(charset));
    }

    private static String basic(String credentials) {
        return basic(credentials, StandardCharsets.UTF_8);
    }

    /** The name that a header belongs to, or why it was refused. */
    private String check(String header) {
        CompletableFuture<Authentication> result = credentials.check(header, HERE);
        loop.settle();
        return text(result);
    }

    private static String text(CompletableFuture<Authentication> result) {
        Authentication authentication = result.getNow(Authentication.Refused.NOTHING_SENT);
        return authentication instanceof Authentication.Known known
                ? known.login().identity().name()
                : authentication.toString();
    }

    private boolean isFound(String header) {
        byte[] bytes = ("x" + header + "x").getBytes(StandardCharsets.ISO_8859_1);
        return credentials.find(bytes, 1, bytes.length - 1) != null;
    }

    @Test
    void a_header_is_found_by_its_bytes_after_it_was_checked_once() {
        for (String right : new String[] {basic("orders:generated"), "Bearer generated", basic("shop:shop-secret")}) {
            assertThat(isFound(right)).isFalse();
            assertThat(check(right)).isIn("orders", "shop");
            assertThat(isFound(right)).isTrue();
        }
        assertThat(isFound(basic("orders:other"))).isFalse();
    }

    @Test
    void clients_may_spell_the_header_in_other_ways() {
        assertThat(check("basic  " + basic("orders:generated").substring(6).replace("=", "")))
                .isEqualTo("orders");
        assertThat(check("BEARER generated")).isEqualTo("orders");
        assertThat(check(basic("kiosk:gr\u00fcn:1"))).isEqualTo("kiosk");
        assertThat(check(basic("kiosk:gr\u00fcn:1", StandardCharsets.ISO_8859_1)))
                .isEqualTo("kiosk");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Basic",
                "Basic !",
                "Basic b3JkZXJz",
                "Bearer also",
                "Bearer shop-secret",
                "Digest username=orders",
                "generated"
            })
    void other_headers_are_unknown(String header) {
        assertThat(check(header)).isEqualTo("UNKNOWN");
    }

    @Test
    void a_secret_belongs_to_its_name() {
        assertThat(check(basic("shop:generated"))).isEqualTo("UNKNOWN");
        assertThat(check(basic("Orders:generated"))).isEqualTo("UNKNOWN");
        assertThat(check(basic("kiosk:shop-secret"))).isEqualTo("UNKNOWN");
    }

    @Test
    void a_removed_secret_is_unknown_at_once_and_other_passwords_need_no_new_check() {
        check(basic("orders:generated"));
        check(basic("shop:shop-secret"));
        AccessFile.Entry shop = entry("shop", PASSWORD);
        assertThat(credentials.mayStillRead(shop, Namespace.PUBLIC)).isTrue();

        credentials.replace(FILE.without(entry -> entry.name().equals("orders")));
        assertThat(isFound(basic("orders:generated"))).isFalse();
        assertThat(check(basic("orders:generated"))).isEqualTo("UNKNOWN");
        assertThat(isFound(basic("shop:shop-secret"))).isTrue();
        assertThat(credentials.mayStillRead(shop, Namespace.PUBLIC)).isTrue();

        credentials.replace(FILE.without(shop::equals));
        assertThat(isFound(basic("shop:shop-secret"))).isFalse();
        assertThat(check(basic("shop:shop-secret"))).isEqualTo("UNKNOWN");
        assertThat(credentials.mayStillRead(shop, Namespace.PUBLIC)).isFalse();
    }

    @Test
    void a_secret_that_is_removed_during_its_check_is_unknown() {
        CompletableFuture<Authentication> result = credentials.check(basic("shop:shop-secret"), HERE);
        credentials.replace(AccessFile.EMPTY);
        loop.settle();

        assertThat(text(result)).isEqualTo("UNKNOWN");
    }

    /** The file changes each time, also the lines of the same name, so that the wrong password is checked anew. */
    @Test
    void repeating_the_same_wrong_password_causes_no_lockout() {
        for (int i = 0; i < 50; i++) {
            assertThat(check(basic("shop:old"))).isEqualTo("UNKNOWN");
            credentials.replace(i % 2 == 0 ? FILE.with(entry("shop", OTHER_PASSWORD)) : FILE);
            loop.advance(Duration.ofSeconds(1));
        }
        assertThat(check(basic("shop:shop-secret"))).isEqualTo("shop");
        assertThat(check(basic("shop:also-generated"))).isEqualTo("shop");
    }

    @Test
    void a_wrong_password_is_checked_once_a_minute() {
        check(basic("shop:wrong"));
        assertThat(credentials.check(basic("shop:wrong"), HERE)).isCompletedWithValue(Authentication.Refused.UNKNOWN);

        loop.advance(Duration.ofSeconds(61));
        assertThat(credentials.check(basic("shop:wrong"), HERE)).isNotDone();
    }

    @Test
    void an_address_can_try_ten_passwords_of_a_name_in_a_minute() throws Exception {
        check(basic("kiosk:gr\u00fcn:1"));
        for (int i = 0; i < 10; i++) {
            assertThat(check(basic("shop:guess-" + i))).isEqualTo("UNKNOWN");
            assertThat(check(basic("kiosk:guess-" + i))).isEqualTo("UNKNOWN");
        }
        assertThat(check(basic("shop:guess-10"))).isEqualTo("TOO_MANY_WRONG");
        assertThat(check(basic("shop:shop-secret"))).isEqualTo("TOO_MANY_WRONG");

        assertThat(check(basic("shop:also-generated"))).isEqualTo("shop");
        assertThat(check(basic("kiosk:gr\u00fcn:1"))).isEqualTo("kiosk");
        CompletableFuture<Authentication> elsewhere =
                credentials.check(basic("shop:shop-secret"), InetAddress.getByName("10.0.0.1"));
        loop.settle();
        assertThat(text(elsewhere)).isEqualTo("shop");

        loop.advance(Duration.ofSeconds(61));
        assertThat(check(basic("shop:guess-10"))).isEqualTo("UNKNOWN");
    }

    @Test
    void requests_with_one_password_share_its_check_and_at_most_100_passwords_wait() throws Exception {
        CompletableFuture<Authentication> first = credentials.check(basic("shop:shop-secret"), HERE);
        assertThat(credentials.check(basic("shop:shop-secret"), HERE)).isSameAs(first);
        for (int i = 1; i < 100; i++) {
            InetAddress address = InetAddress.getByName("10.0.0." + i);
            assertThat(credentials.check(basic("shop:wrong-" + i), address)).isNotDone();
        }
        assertThat(credentials.check(basic("shop:late"), InetAddress.getByName("10.0.1.1")))
                .isCompletedWithValue(Authentication.Refused.BUSY);
        assertThat(credentials.check(basic("shop:also-generated"), HERE)).isDone();

        loop.settle();
        assertThat(text(first)).isEqualTo("shop");
        assertThat(credentials.check(basic("shop:late"), InetAddress.getByName("10.0.1.1")))
                .isNotDone();
    }
}
