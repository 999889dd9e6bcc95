package io.rollcall.server.registry.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Port;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Exposure;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.network.AllowList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which checks a node accepts and runs. A script stands for the network. */
class PermittedChecksTest {
    private static final String TCP = "rollcall.check=tcp";
    private static final String OPERATOR = "rollcall.registered-by=operator";
    private static final String FROM_DESK = "rollcall.registered-from=192.0.2.1";

    private final CheckRig rig = new CheckRig();

    private CheckScheduler node(String rules, String allowed) {
        CheckScheduler checks =
                rig.node("a", new CheckSettings(true, CheckRules.parse(rules), AllowList.parse(allowed), 1));
        checks.start();
        return checks;
    }

    private static Map<String, String> pairs(String... pairs) {
        return Stream.of(pairs)
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static Instance entry(String host, String... metadata) {
        return Instance.of("DB", "1", host, host, new Port(5432, true)).withMetadata(pairs(metadata));
    }

    private Optional<String> refusal(CheckScheduler checks, @Nullable Instance before, Instance after) {
        CompletableFuture<Optional<String>> refusal = checks.admission().refusal(before, after);
        rig.passSeconds(1);
        assertThat(refusal).isDone();
        return refusal.join();
    }

    private CheckState.Standing standing(CheckScheduler checks, Instance entry) {
        CheckRig.put(checks, entry);
        rig.passSeconds(2);
        return checks.state(entry.key()).orElseThrow().standing();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name=a|loopback, registrar",
                "peers=http://127.0.0.1:1 cluster-secret-file=f|registrar, operator",
                "access.file=f|registrar, operator",
                "http.context-path=/registry|registrar, operator",
                "browser.origins=https://registry.example.org|registrar, operator",
                "access.file=f health.allow=loopback|loopback",
                "health.allow=|nothing"
            })
    void loopback_is_a_default_only_at_a_lone_open_node(String settings, String allowed) {
        assertThat(Exposure.allowedTargets(Config.of(pairs(settings.split(" ", -1)))))
                .hasToString(allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "operator, 192.0.2.9, operator, true",
        "operator, 192.0.2.9, namespace-operator, false",
        "operator, 127.0.0.1, operator, false",
        "operator, 224.0.0.1, operator, false",
        "operator:80, 192.0.2.9, operator, false",
        "registrar, 192.0.2.9, operator, false"
    })
    void an_operator_permits_a_target_unless_it_is_special(String allowed, String ip, String by, boolean isPermitted) {
        CheckScheduler checks = node("", allowed);
        Instance entry = entry(ip, TCP, FROM_DESK, "rollcall.registered-by=" + by);

        assertThat(refusal(checks, null, entry).isEmpty()).isEqualTo(isPermitted);
        assertThat(standing(checks, entry))
                .isEqualTo(isPermitted ? CheckState.Standing.CHECKED : CheckState.Standing.REFUSED);
    }

    @Test
    void a_refused_check_may_stay_but_not_move_or_replace_one_that_runs() {
        CheckScheduler checks = node("", "registrar, operator");
        Instance refused = entry("192.0.2.9", TCP, FROM_DESK);

        assertThat(refusal(checks, null, refused).orElseThrow())
                .endsWith("health.allow: registrar, operator, 192.0.2.9:5432");
        assertThat(refusal(checks, refused, entry("192.0.2.9", TCP, "version=2")))
                .isEmpty();
        assertThat(refusal(checks, refused, entry("192.0.2.10", TCP, FROM_DESK)))
                .isPresent();
        assertThat(refusal(checks, entry("192.0.2.9", TCP, OPERATOR), refused)).isPresent();
    }

    @Test
    void a_host_name_needs_one_permitted_address_unless_dns_fails_or_hangs() {
        CheckScheduler checks = node("DB: tcp", "192.0.2.1");
        rig.dns.hosts.put("far.example", List.of("192.0.2.9"));
        rig.dns.hosts.put("both.example", List.of("192.0.2.9", "192.0.2.1"));

        assertThat(refusal(checks, null, entry("far.example")).orElseThrow()).contains("192.0.2.9:5432");
        assertThat(refusal(checks, null, entry("both.example"))).isEmpty();
        assertThat(refusal(checks, null, entry("unknown.example"))).isEmpty();

        rig.lookUps = hanging -> {};
        assertThat(refusal(checks, null, entry("far.example"))).isEmpty();
        assertThat(checks.admission().refusal(null, entry("far.example")))
                .as("no further look-up waits")
                .isDone();
    }

    @Test
    void a_new_check_without_a_target_is_invalid() {
        CheckScheduler checks = node("", "registrar");
        Instance withoutPort = entry("192.0.2.1", "rollcall.check=https", FROM_DESK);

        assertThatThrownBy(() -> refusal(checks, null, withoutPort))
                .isInstanceOf(InvalidInstanceException.class)
                .hasMessageContaining("no enabled port for https");
        assertThat(refusal(checks, withoutPort, withoutPort)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 192.0.2.1, a=b, CHECKED",
        "'', 192.0.2.9, a=b, UNCHECKED",
        "'', db.example, a=b, UNCHECKED",
        "DB: none, 192.0.2.1, a=b, UNCHECKED",
        "'', 192.0.2.1, rollcall.check=none, UNCHECKED"
    })
    void a_default_check_runs_if_it_may_and_nothing_replaces_it(
            String rules, String host, String metadata, CheckState.Standing standing) {
        CheckScheduler checks = node(rules, "registrar");
        Instance entry = entry(host, "rollcall.default-check=tcp", FROM_DESK, metadata);

        assertThat(refusal(checks, null, entry)).isEmpty();
        assertThat(standing(checks, entry)).isEqualTo(standing);
        assertThat(checks.problems()).isEmpty();
    }
}
