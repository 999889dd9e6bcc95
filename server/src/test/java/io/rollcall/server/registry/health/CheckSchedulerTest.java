package io.rollcall.server.registry.health;

import static io.rollcall.server.registry.health.CheckRig.entry;
import static io.rollcall.server.registry.health.CheckRig.key;
import static io.rollcall.server.registry.health.CheckRig.put;
import static io.rollcall.server.registry.health.CheckRig.putAll;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.network.AllowList;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of one node, in virtual time. */
class CheckSchedulerTest {
    private static final String ONE = "10.0.0.1:5432";

    private final CheckRig rig = new CheckRig();

    private CheckState state(CheckScheduler checks, int number) {
        return checks.state(key(number)).orElseThrow();
    }

    @Test
    void an_entry_without_a_check_is_not_decoded() {
        CheckScheduler checks = rig.start("WEB-*: tcp");
        checks.entryIs(key(1), EurekaJson.statement(entry(1)), () -> {
            throw new AssertionError("decoded");
        });
        put(checks, entry(2, "rollcall.check", "tcp"));
        rig.passSeconds(60);
        assertThat(checks.state(key(1))).isPresent();
        assertThat(rig.dialer.calls)
                .isNotEmpty()
                .allMatch(call -> call.target().where().startsWith("10.0.0.2:"));
    }

    @Test
    void nothing_is_dialled_before_the_start() {
        CheckScheduler checks = rig.node("a", "*: tcp");
        put(checks, entry(1));
        rig.passSeconds(60);
        assertThat(rig.dialer.calls).isEmpty();

        checks.start();
        rig.passSeconds(1);
        assertThat(rig.dialer.to(ONE)).hasSize(1);
    }

    @Test
    void the_first_good_result_of_a_new_entry_is_published_at_once() {
        CheckScheduler checks = rig.start("DB: tcp");
        rig.passSeconds(5);
        put(checks, entry(1));
        rig.pass(Duration.ofMillis(100));

        assertThat(rig.notes.published).containsExactly("db-1 UP");
        rig.passSeconds(600);
        assertThat(rig.notes.published).containsExactly("db-1 UP");
    }

    /** A scenario has events, and seconds to wait with the health statuses published by then, such as UD for UP and DOWN. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "an unhealthy entry becomes DOWN and UP again within seconds | 25=U ill 20=UD well 17=UDU",
                "a single bad result does not change the verdict | 1=U ill 11=U well 60=U",
                "a lost verdict is published again with the next result | 1=U lost 12=UU",
                "an overwritten verdict is published again with the next result | 1=U overwritten 12=UU 60=UU",
            })
    void health_statuses_follow_the_results(String what, String scenario) {
        rig.startWithEntry("DB: tcp");
        for (String step : scenario.split(" ", -1)) {
            switch (step) {
                case "ill" -> rig.dialer.unhealthy(ONE);
                case "well" -> rig.dialer.healthy(ONE);
                case "lost" -> rig.notes.set(key(1), null);
                case "overwritten" -> rig.notes.set(key(1), InstanceStatus.DOWN);
                default -> {
                    String[] wait = step.split("=", -1);
                    rig.passSeconds(Integer.parseInt(wait[0]));
                    assertThat(rig.notes.published)
                            .extracting(healthStatus -> healthStatus.substring(5, 6))
                            .containsExactly(wait[1].split(""));
                }
            }
        }
    }

    @Test
    void a_failed_target_is_down_within_42_s_of_its_last_good_check() {
        rig.startWithEntry("DB: tcp");
        rig.passSeconds(600);
        int dials = rig.dialer.to(ONE).size();
        while (rig.dialer.to(ONE).size() == dials) {
            rig.pass(Duration.ofMillis(100));
        }
        rig.dialer.unhealthy(ONE);

        rig.passSeconds(30);
        assertThat(rig.notes.published).containsExactly("db-1 UP");
        rig.passSeconds(12);
        assertThat(rig.notes.published).containsExactly("db-1 UP", "db-1 DOWN");
    }

    @Test
    void the_interval_has_jitter_and_grows_while_the_health_status_is_stable() {
        rig.startWithEntry("DB: tcp interval=10s");
        rig.passSeconds(600);

        List<ScriptedDialer.Call> calls = rig.dialer.to(ONE);
        for (int i = 1; i < AdaptiveInterval.STEADY_RESULTS; i++) {
            assertThat(between(calls, i)).isBetween(Duration.ofSeconds(9), Duration.ofSeconds(11));
        }
        int last = calls.size() - 1;
        assertThat(between(calls, last)).isBetween(Duration.ofSeconds(27), Duration.ofSeconds(34));
        assertThat(between(calls, 1)).isNotEqualTo(between(calls, 2));
    }

    private static Duration between(List<ScriptedDialer.Call> calls, int number) {
        return Duration.ofNanos(calls.get(number).at() - calls.get(number - 1).at());
    }

    @Test
    void a_dial_that_this_node_could_not_make_does_not_count() {
        CheckScheduler checks = rig.startWithEntry("DB: tcp unhealthy-after=1");
        rig.passSeconds(1);
        rig.dialer.cannotTry(ONE);
        rig.passSeconds(120);

        assertThat(rig.notes.published).containsExactly("db-1 UP");
        assertThat(state(checks, 1).says()).isEqualTo("cannot");
        assertThat(checks.counters())
                .containsEntry("health.untried", rig.dialer.to(ONE).size() - 1L)
                .containsEntry("health.good", 1L)
                .containsEntry("health.bad", 0L);
    }

    @Test
    void the_first_result_does_not_change_a_stored_health_status() {
        rig.notes.set(key(1), InstanceStatus.DOWN);
        rig.startWithEntry("DB: tcp healthy-after=3");
        rig.passSeconds(2);
        assertThat(rig.dialer.to(ONE)).hasSize(1);
        assertThat(rig.notes.published).isEmpty();

        rig.passSeconds(10);
        assertThat(rig.notes.published).containsExactly("db-1 UP");
        assertThat(rig.dialer.to(ONE)).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void a_removed_entry_is_not_dialled_and_its_last_result_is_dropped() {
        CheckScheduler checks = rig.start("DB: tcp");
        rig.dialer.silence(ONE);
        put(checks, entry(1));
        rig.passSeconds(1);
        checks.entryGone(key(1));
        rig.passSeconds(1);
        rig.dialer.completeOldest(CheckResult.good("late"));
        rig.passSeconds(60);

        assertThat(rig.notes.published).isEmpty();
        assertThat(rig.dialer.calls).hasSize(1);
        assertThat(checks.state(key(1))).isEmpty();
    }

    @Test
    void a_result_from_the_old_port_of_an_entry_is_dropped() {
        CheckScheduler checks = rig.start("DB: tcp");
        rig.dialer.silence(ONE);
        put(checks, entry(1));
        rig.passSeconds(1);
        put(checks, entry(1, "rollcall.check.port", "5433"));
        rig.pass(Duration.ofMillis(100));
        rig.dialer.completeOldest(CheckResult.bad("late"));
        rig.passSeconds(60);

        assertThat(rig.notes.published).containsExactly("db-1 UP");
        assertThat(rig.dialer.to(ONE)).hasSize(1);
        assertThat(state(checks, 1).target()).isEqualTo("10.0.0.1:5433");
    }

    @Test
    void a_change_that_does_not_affect_the_check_does_not_restart_it() {
        CheckScheduler checks = rig.startWithEntry("DB: tcp");
        rig.passSeconds(30);
        int dials = rig.dialer.calls.size();
        for (int i = 0; i < 100; i++) {
            put(checks, entry(1, "note", String.valueOf(i)).withLastDirtyTimestamp(i));
        }
        rig.pass(Duration.ofMillis(100));

        assertThat(rig.dialer.calls).hasSize(dials);
        assertThat(state(checks, 1).says()).isEqualTo("well");
    }

    @Test
    void a_target_that_the_allow_list_refuses_is_not_dialled_and_loses_its_health_status() {
        CheckScheduler checks = rig.start("DB: tcp");
        rig.notes.set(key(1), InstanceStatus.DOWN);
        put(checks, entry(1).withMetadata(Map.of("rollcall.registered-from", "10.9.9.9")));
        rig.passSeconds(100);

        assertThat(rig.dialer.calls).isEmpty();
        assertThat(rig.notes.published).containsExactly("db-1 null");
        CheckState state = state(checks, 1);
        assertThat(state.standing()).isEqualTo(CheckState.Standing.REFUSED);
        assertThat(state.says())
                .isEqualTo("10.0.0.1:5432 is not in health.allow (registrar); the entry was registered from 10.9.9.9");
        assertThat(state.findings()).isNull();
        assertThat(checks.counters().get("health.refused")).isBetween(3L, 5L);

        put(checks, entry(1));
        rig.passSeconds(1);
        assertThat(state(checks, 1).standing()).isEqualTo(CheckState.Standing.CHECKED);
        assertThat(rig.notes.published).containsExactly("db-1 null", "db-1 UP");
    }

    @Test
    void an_entry_that_is_no_longer_checked_loses_its_health_status() {
        CheckScheduler checks = rig.start("DB: tcp unhealthy-after=1");
        rig.dialer.unhealthy(ONE);
        put(checks, entry(1));
        rig.passSeconds(1);
        put(checks, entry(1, "rollcall.check", "none"));
        rig.passSeconds(1);
        assertThat(rig.notes.published).containsExactly("db-1 DOWN", "db-1 null");

        // Written by a node that has not received the change yet.
        rig.notes.set(key(1), InstanceStatus.DOWN);
        rig.passSeconds(11);
        assertThat(rig.notes.get(key(1))).isNull();
    }

    @Test
    void invalid_metadata_and_host_names_are_not_dialled_and_the_state_says_why() {
        CheckScheduler checks = rig.start("DB: tcp");
        put(checks, entry(1, "rollcall.check.port", "x"));
        Instance named = Instance.of("DB", "db-2", "10.0.0.2", "db.example", entry(2).port());
        put(checks, named);
        rig.passSeconds(60);

        assertThat(rig.dialer.calls).isEmpty();
        assertThat(state(checks, 1).standing()).isEqualTo(CheckState.Standing.BROKEN);
        assertThat(state(checks, 1).says()).isEqualTo("rollcall.check.port 'x' is not a number from 1 to 65535");
        assertThat(state(checks, 2).says()).contains("'db.example' is not a plain IP address");
    }

    @Test
    void disabled_checks_dial_nothing_and_remove_old_health_statuses() {
        rig.notes.set(key(1), InstanceStatus.DOWN);
        CheckScheduler checks =
                rig.node("a", new CheckSettings(false, CheckRules.parse("*: tcp"), AllowList.parse("registrar"), 64));
        checks.start();
        put(checks, entry(1));
        rig.passSeconds(60);

        assertThat(rig.dialer.calls).isEmpty();
        assertThat(rig.notes.published).containsExactly("db-1 null");
        assertThat(state(checks, 1).says()).contains("health.enabled");
    }

    @Test
    void dials_beyond_the_limit_wait_in_order() {
        CheckScheduler checks = rig.node("a", CheckRig.settings("*: tcp", 4));
        checks.start();
        rig.dialer.silence("all");
        for (int i = 1; i <= 20; i++) {
            put(checks, entry(i));
            rig.pass(Duration.ofMillis(500));
        }
        assertThat(rig.dialer.calls).hasSize(4);
        assertThat(checks.counters()).containsEntry("health.overdue", 16L);

        for (int i = 0; i < 20; i++) {
            rig.dialer.completeOldest(CheckResult.good("well"));
            rig.pass(Duration.ofMillis(1));
        }
        assertThat(rig.dialer.maxRunning).isEqualTo(4);
        assertThat(rig.dialer.calls.stream().limit(20).map(call -> call.target().where()))
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 20)
                        .mapToObj(i -> "10.0.0." + i + ":5432")
                        .toList());
    }

    @Test
    void an_entry_that_is_removed_while_its_dial_waits_is_skipped() {
        CheckScheduler checks = rig.node("a", CheckRig.settings("*: tcp", 1));
        checks.start();
        rig.dialer.silence("all");
        for (int i = 1; i <= 3; i++) {
            put(checks, entry(i));
            rig.passSeconds(1);
        }
        checks.entryGone(key(2));
        rig.passSeconds(1);
        rig.dialer.completeOldest(CheckResult.good("well"));
        rig.passSeconds(1);

        assertThat(rig.dialer.calls).hasSize(2);
        assertThat(rig.dialer.calls.get(1).target().where()).isEqualTo("10.0.0.3:5432");
    }

    @Test
    void first_dials_of_many_entries_are_spread_over_an_interval() {
        CheckScheduler checks = rig.node("a", CheckRig.settings("*: tcp interval=10s", 1_000));
        putAll(checks, 0, 5_000);
        checks.start();
        for (int second = 1; second <= 9; second++) {
            int before = rig.dialer.calls.size();
            rig.passSeconds(1);
            assertThat(rig.dialer.calls.size() - before)
                    .as("in second %d", second)
                    .isBetween(400, 600);
        }
        rig.passSeconds(1);
        assertThat(rig.dialer.calls.stream().map(call -> call.target().where()).distinct())
                .hasSize(5_000);
        assertThat(checks.counters()).containsEntry("health.overdue", 0L);
    }

    @Test
    void a_single_new_entry_is_dialled_at_once_after_a_large_batch() {
        CheckScheduler checks = rig.start("*: tcp interval=1h");
        putAll(checks, 2, 1_000);
        rig.passSeconds(3_600);
        for (int i = 2_000; i < 3_000; i++) {
            put(checks, entry(i));
            checks.entryGone(key(i));
        }
        rig.pass(Duration.ofMillis(1));
        put(checks, entry(1));
        rig.pass(Duration.ofMillis(30));

        assertThat(rig.dialer.to(ONE)).hasSize(1);

        rig.dialer.calls.clear();
        putAll(checks, 3_000, 4_000);
        rig.passSeconds(1);
        assertThat(rig.dialer.calls)
                .as("a second batch is spread like the first")
                .hasSizeLessThan(400);
    }

    @Test
    void a_failure_to_publish_does_not_stop_the_schedule() {
        CheckScheduler checks = rig.start("DB: tcp");
        rig.notes.failing = true;
        put(checks, entry(1));
        for (int i = 0; i < 60; i++) {
            try {
                rig.passSeconds(1);
            } catch (IllegalStateException planted) {
                assertThat(planted).hasMessage("planted");
            }
        }
        rig.notes.failing = false;
        rig.passSeconds(12);

        assertThat(rig.notes.published).contains("db-1 UP");
    }

    @Test
    void the_state_names_check_target_node_and_findings() {
        CheckScheduler checks = rig.startWithEntry("DB: http path=/health interval=10s unhealthy-after=2");
        rig.passSeconds(1);
        rig.dialer.unhealthy(ONE);
        rig.passSeconds(60);

        CheckState state = state(checks, 1);
        assertThat(state.standing()).isEqualTo(CheckState.Standing.CHECKED);
        assertThat(state.check()).isEqualTo("http GET /health, expecting 200-299");
        assertThat(state.target()).isEqualTo(ONE);
        assertThat(state.node()).isEqualTo("a");
        assertThat(state.says()).isEqualTo("ill");
        CheckState.Findings findings = Objects.requireNonNull(state.findings());
        assertThat(findings.healthStatus()).isEqualTo(InstanceStatus.DOWN);
        assertThat(findings.healthStatusFor()).isBetween(Duration.ofSeconds(40), Duration.ofSeconds(48));
        assertThat(findings.lastResultAgo()).isLessThan(Duration.ofSeconds(11));
        assertThat(findings.goods()).isZero();
        assertThat(findings.bads()).isGreaterThan(3);
        assertThat(findings.delay()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void an_entry_without_a_check_is_shown_as_unchecked() {
        CheckScheduler checks = rig.startWithEntry("");
        rig.passSeconds(1);

        assertThat(state(checks, 1).standing()).isEqualTo(CheckState.Standing.UNCHECKED);
        assertThat(checks.state(key(2))).isEmpty();
    }
}
