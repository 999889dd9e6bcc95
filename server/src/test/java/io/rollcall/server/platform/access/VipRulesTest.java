package io.rollcall.server.platform.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.testkit.ManualLoop;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The caller has {@code register=ORDERS*}. The applications STOCK and ORDERS-EU have instances. */
class VipRulesTest {
    private static final Identity ORDERS = Identity.parse("orders", "register=ORDERS*");

    private static VipRules rules(boolean isStrict) {
        AccessFile file = AccessFile.EMPTY;
        for (Identity each : List.of(
                ORDERS,
                Identity.parse("orders", "register=OLD-ORDERS"),
                Identity.parse("payment", "register=PAY*,ORDERS-PAID"),
                Identity.parse("clients", "register=*,**"))) {
            file = file.with(new AccessFile.Entry(each, GeneratedSecret.of(each.toString())));
        }
        LoginTokens tokens = new LoginTokens(Config.of(Map.of()), () -> Instant.EPOCH, new SplittableRandom(1));
        return new VipRules(
                isStrict,
                new Credentials(
                        file,
                        new ManualLoop(),
                        tokens,
                        new ProofLogins(file, null, () -> Instant.EPOCH, new ManualLoop(), new HeapBudget(64 << 20))),
                List.of(new StoredName("STOCK"), new StoredName("ORDERS-EU"))::contains);
    }

    private static Instance orders(Vips vips) {
        return Instance.of("ORDERS", "o-1", "web-1", "10.0.0.1", new Port(8080, true))
                .withVips(vips);
    }

    @ParameterizedTest
    @CsvSource({"web-1:8080, false", "web-1:443, false", "web-1:8081, true", "web-2:8080, true", "web-1, true"})
    void an_instance_may_use_its_own_host_and_port_without_a_warning(String vip, boolean isRefused) {
        assertThat(rules(true).check(ORDERS, orders(new Vips(vip, vip)), () -> false))
                .isEqualTo(new VipRules.Foreign(isRefused ? List.of(vip) : List.of(), List.of()));
    }

    @Test
    void a_host_name_gives_no_right_to_an_address_that_another_login_has() {
        Instance posing = Instance.of("ORDERS", "o-1", "payment", "10.0.0.1", new Port(80, true))
                .withVips(new Vips("payment:80", null));
        assertThat(rules(true).check(ORDERS, posing, () -> false).refused()).containsExactly("payment:80");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'orders, Orders-EU,,orders-paid'|''|''",
                "payment|payment|''",
                "'orders, PayPal ,shop'|PayPal|shop",
                "Stock|Stock|''",
                "stoc\u212a|stoc\u212a|''",
                "old-orders|''|old-orders",
                "*|''|*"
            })
    void an_address_outside_the_patterns_is_refused_if_it_belongs_to_others_or_the_rules_are_strict(
            String list, String taken, String free) {
        for (Vips vips : List.of(new Vips(list, null), new Vips("orders", list), new Vips(list, list))) {
            VipRules.Foreign lenient = rules(false).check(ORDERS, orders(vips), () -> false);
            assertThat(String.join(",", lenient.refused())).isEqualTo(taken);
            assertThat(String.join(",", lenient.tolerated())).isEqualTo(free);

            VipRules.Foreign strict = rules(true).check(ORDERS, orders(vips), () -> false);
            assertThat(String.join(" ", strict.refused())).isEqualTo((taken + " " + free).strip());
            assertThat(strict.tolerated()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"register=*", "operate", "admin", "eureka"})
    void a_role_for_all_applications_may_use_every_address(String role) {
        assertThat(rules(true).check(Identity.parse("other", role), orders(new Vips("payment", "stock")), () -> false))
                .isEqualTo(VipRules.Foreign.NONE);
    }
}
