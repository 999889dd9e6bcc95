package io.rollcall.server.registry.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.platform.config.checks.CheckRules;
import io.rollcall.server.platform.network.AllowList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The check of an entry that has a host name and no IP address. */
class HostNameChecksTest {
    private static final Instance DB = Instance.of("DB", "d", "db.example", "db.example", new Port(5_432, true));

    private final CheckRig rig = new CheckRig();
    private final CheckScheduler checks =
            rig.node("a", new CheckSettings(true, CheckRules.parse("DB: tcp"), AllowList.parse("10.0.0.0/24"), 1));

    @BeforeEach
    void startAtAnUnhealthyAddress() {
        checks.start();
        CheckRig.put(checks, DB);
        rig.dialer.unhealthy("10.0.0.1:5432");
        moveTo("10.0.0.1");
        assertThat(rig.notes.get(DB.key())).isEqualTo(InstanceStatus.DOWN);
    }

    private void moveTo(String... addresses) {
        rig.dns.hosts.put("db.example", List.of(addresses));
        rig.passSeconds(300);
    }

    private void loseName() {
        rig.dns.away = true;
        rig.passSeconds(300);
    }

    @Test
    void the_check_follows_the_name() {
        moveTo("10.0.0.2");

        assertThat(rig.notes.get(DB.key())).isEqualTo(InstanceStatus.UP);
        assertThat(checks.state(DB.key()).orElseThrow().target()).isEqualTo("db.example:5432");
    }

    @Test
    void a_look_up_that_hangs_delays_no_check_of_an_ip_address() {
        rig.lookUps = lookUp -> {};
        rig.passSeconds(300);

        CheckRig.put(checks, CheckRig.entry(7));
        rig.passSeconds(60);

        assertThat(rig.notes.get(CheckRig.key(7))).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void only_permitted_addresses_are_dialled() {
        moveTo("10.0.1.1");
        assertThat(problemAt(checks)).contains("10.0.1.1:5432 is not in health.allow");
        assertThat(rig.notes.get(DB.key())).isNull();

        moveTo("10.0.1.1", "10.0.0.2");
        assertThat(checks.problems()).isEmpty();
        assertThat(rig.notes.get(DB.key())).isEqualTo(InstanceStatus.UP);
        assertThat(rig.dialer.to("10.0.1.1:5432")).isEmpty();
    }

    @Test
    void a_failed_look_up_checks_the_last_address() {
        moveTo("10.0.0.2");
        loseName();
        assertThat(rig.notes.get(DB.key())).isEqualTo(InstanceStatus.UP);
        assertThat(checks.problems()).isEmpty();
        assertThat(checks.state(DB.key()).orElseThrow().says())
                .endsWith("no address of its host 'db.example', and checks the last one, 10.0.0.2");

        rig.dialer.unhealthy("10.0.0.2:5432");
        rig.passSeconds(300);
        assertThat(rig.notes.get(DB.key())).isEqualTo(InstanceStatus.DOWN);

        rig.dns.away = false;
        moveTo("10.0.0.3");
        assertThat(rig.notes.get(DB.key())).isEqualTo(InstanceStatus.UP);
        assertThat(checks.state(DB.key()).orElseThrow().says()).doesNotContain("no address");
    }

    @Test
    void a_failed_look_up_dials_neither_a_refused_address_nor_the_one_before() {
        moveTo("10.0.1.1");
        long dials = checks.counters().getOrDefault("health.dial", -1L);

        loseName();

        assertThat(checks.counters()).containsEntry("health.dial", dials);
    }

    @Test
    void a_changed_check_keeps_the_last_address_if_the_allow_list_permits_it() {
        CheckRig own = new CheckRig();
        CheckScheduler byRegistrar = own.start("DB: tcp");
        own.dns.hosts.put("db.example", List.of("10.0.0.1"));
        CheckRig.put(byRegistrar, registered("10.0.0.1", "1"));
        own.passSeconds(60);
        own.dns.away = true;

        CheckRig.put(byRegistrar, registered("10.0.0.1", "2"));
        own.passSeconds(60);
        CheckRig.put(byRegistrar, registered("10.0.0.9", "3"));
        own.passSeconds(60);

        assertThat(own.dialer.to("10.0.0.1:2")).isNotEmpty();
        assertThat(own.dialer.to("10.0.0.1:3")).isEmpty();
    }

    private static Instance registered(String from, String checkedPort) {
        return DB.withMetadata(Map.of("rollcall.registered-from", from, "rollcall.check.port", checkedPort));
    }

    @Test
    void a_new_name_without_an_address_keeps_the_health_status_and_shows_as_a_problem() {
        moveTo("10.0.0.2");
        CheckRig.put(checks, Instance.of("DB", "d", "new.example", "new.example", DB.port()));
        rig.dialer.unhealthy("10.0.0.2:5432");
        rig.passSeconds(300);

        assertThat(rig.notes.get(DB.key())).isEqualTo(InstanceStatus.UP);
        assertThat(problemAt(checks)).contains("no address of its host 'new.example'");
    }

    @Test
    void a_check_that_returns_from_another_node_has_no_last_address() {
        rig.ready.remove("a");
        rig.ready.add("b");
        loseName();
        rig.ready.remove("b");
        rig.ready.add("a");
        rig.passSeconds(300);

        assertThat(problemAt(checks)).contains("no address of its host 'db.example'");
    }

    private static String problemAt(CheckScheduler node) {
        return Objects.requireNonNull(node.problems().get(DB.key())).why();
    }

    @Test
    void a_node_that_does_not_check_the_entry_knows_of_its_refusal_and_never_connects() {
        CheckScheduler other = rig.node("b", CheckRig.settings("DB: tcp", 1));
        other.start();
        CheckRig.put(other, registered("10.0.0.2", "7"));
        rig.passSeconds(2);

        assertThat(problemAt(other)).contains("10.0.0.1:7 is not in health.allow");

        moveTo("10.0.0.2");
        assertThat(other.problems()).isEmpty();
        assertThat(rig.dialer.to("10.0.0.2:7")).isEmpty();
    }

    @Test
    void the_state_is_pending_from_a_change_of_the_entry_until_the_look_up_of_its_host() {
        List<Runnable> held = new ArrayList<>();
        rig.lookUps = held::add;
        CheckRig.put(checks, Instance.of("DB", "d", "new.example", "new.example", DB.port()));
        assertThat(checks.state(DB.key()).orElseThrow().isPending()).isTrue();

        rig.passSeconds(1);
        assertThat(checks.state(DB.key()).orElseThrow().isPending()).isTrue();

        held.forEach(Runnable::run);
        rig.passSeconds(1);
        assertThat(checks.state(DB.key()).orElseThrow().isPending()).isFalse();
    }
}
