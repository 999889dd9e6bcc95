package io.rollcall.server.maintenance.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.replication.replica.status.RuleCoverage;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaintenanceTableTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Baseline TWO = Baseline.EMPTY.expecting(new StoredName("A"), 2);
    private static final RuleTarget HOST = new RuleTarget("web-1", "public");

    private RuleCoverage published = RuleCoverage.NONE;
    private final Rulebook rules = new Rulebook(400_000, (covered, targets) -> published = covered);

    private static RuleTarget instance(String app, int id) {
        return new RuleTarget(Map.of(RuleTarget.APP, app, RuleTarget.ID, "ä +" + id), "public");
    }

    private List<MaintenanceRule> begin(RuleTarget target, String reason, long now) throws TableFullException {
        return rules.begin(List.of(target), new Rulebook.Terms(reason, null), "", TWO, now);
    }

    private void fill(IntFunction<RuleTarget> targets, String owner) {
        assertThatThrownBy(() -> {
                    for (int number = 0; number < 100; number++) {
                        begin(targets.apply(number), "", 1);
                        rules.end(List.of(targets.apply(number)), 1);
                    }
                })
                .hasMessageEndingWith(owner);
    }

    @Test
    void an_application_or_a_namespace_fills_only_its_own_part() throws TableFullException {
        fill(number -> instance("A", number), "application A");
        fill(number -> new RuleTarget("web-" + number, "dev"), "namespace dev");
        assertThat(rules.nearlyFull(any -> true)).containsExactlyInAnyOrder("application A", "namespace dev");

        begin(instance("A", 0), "x".repeat(MaintenanceRule.MAX_REASON), 2);
        begin(instance("B", 0), "", 2);
        begin(HOST, "", 2);
        rules.refresh(8 * DAY);
        begin(instance("A", 99), "", 8 * DAY);
        assertThat(rules.active().all()).hasSize(4);
    }

    @Tag("system")
    @Test
    void five_thousand_hosts_with_thirty_applications_pass_through_a_small_heap() throws TableFullException {
        Rulebook fleet = new Rulebook(128 << 20, (covered, targets) -> {});
        Baseline thirty = Baseline.EMPTY;
        for (int app = 0; app < 30; app++) {
            thirty = thirty.expecting(new StoredName("SHOP-BACKEND-SERVICE-" + app), 1);
        }
        for (int host = 0; host < 5_000; host += 100) {
            List<RuleTarget> batch = IntStream.range(host, host + 100)
                    .mapToObj(number -> new RuleTarget("web-" + number + ".eu-west.example.com", "public"))
                    .toList();
            fleet.begin(batch, new Rulebook.Terms("patch", null), "ci at 10.0.0.1", thirty, 1);
            fleet.end(batch, thirty, 2);
        }
        fleet.endUnused(key -> true, DAY);

        assertThat(fleet.all(RuleTable.HOSTS).rows()).hasSize(5_000).allMatch(MaintenanceRule::isEnd);
        assertThat(fleet.all(RuleTable.MAINTENANCE).rows())
                .allMatch(row -> fleet.baseline(row).isEmpty());
        assertThat(fleet.nearlyFull(any -> true)).isEmpty();
    }

    @Test
    void the_processes_of_a_baseline_are_a_last_word_of_its_row() throws TableFullException {
        Baseline known = new Baseline(Map.of(new StoredName("A"), new Baseline.Counts(2, 0, 7, Set.of(-1, 26))));
        rules.begin(List.of(instance("A", 1)), new Rulebook.Terms("", null), "", known, 1);
        RuleRows table = rules.all(RuleTable.MAINTENANCE);

        assertThat(table.text()).endsWith(" A+2+0+7 0 processes+A+ffffffff.1a");
        assertThat(RuleRows.parse(RuleTable.MAINTENANCE, table.text())).contains(table);
    }

    @Test
    void only_a_rule_for_an_id_ends_after_seven_days_without_its_instance() throws TableFullException {
        begin(instance("A", 1), "", 1);
        begin(new RuleTarget(Map.of(RuleTarget.APP, "A"), "public"), "", 1);
        begin(HOST, "", 1);
        rules.endUnused(key -> false, DAY);
        rules.endUnused(key -> true, 2 * DAY);
        rules.endUnused(key -> false, 3 * DAY);
        rules.endUnused(key -> false, 10 * DAY - 1);
        assertThat(rules.active().all()).hasSize(3);

        rules.endUnused(key -> false, 10 * DAY);
        assertThat(rules.active().all())
                .hasSize(2)
                .allMatch(rule -> rule.target().instance().isEmpty()
                        && rules.baseline(rule).isPresent());
    }

    @Test
    void a_host_rule_has_its_released_row_and_digest_and_a_peer_may_replace_it() throws TableFullException {
        begin(HOST, "", 1);
        RuleRows hosts = rules.all(RuleTable.HOSTS);
        assertThat(hosts.text()).endsWith("\nweb-1 public 1 9223372036854775807  ");
        assertThat(published.digest()).isEqualTo(hosts.checksum() + 1);

        MaintenanceRule later = new MaintenanceRule(HOST, 5, 9, "", "");
        rules.merge(List.of(later), 5);
        assertThat(rules.baseline(later)).isEmpty();
        LongStream.of(1, 2, 9, 17).forEach(day -> rules.endUnused(key -> true, day * DAY));
        assertThat(rules.all(RuleTable.MAINTENANCE).rows()).isEmpty();
    }

    @Test
    void each_further_rule_changes_the_digest_of_the_watchers() throws TableFullException {
        begin(instance("A", 1), "", 1);

        long first = published.digest();
        begin(instance("A", 2), "", 1);

        assertThat(List.of(0L, first, published.digest())).doesNotHaveDuplicates();
    }

    @Test
    void a_node_with_peers_trusts_its_file_for_seven_days(@TempDir Path folder) throws IOException, TableFullException {
        List<MaintenanceRule> written = begin(instance("A", 1), "", 1);
        RuleFile file = new RuleFile(RuleTable.MAINTENANCE, folder.resolve("a+maintenance"), true);
        file.save(rules.all(RuleTable.MAINTENANCE), DAY);

        assertThat(file.load(8 * DAY)).isEqualTo(written);
        assertThat(file.load(8 * DAY + 1)).isEmpty();
    }
}
