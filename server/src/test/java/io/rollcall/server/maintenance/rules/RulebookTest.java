package io.rollcall.server.maintenance.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.rollcall.client.wire.Sha256;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RulebookTest {
    private static final long MONTH = Duration.ofDays(30).toMillis();

    private static final Rulebook.Terms TERMS = new Rulebook.Terms("ä +\n", null);

    private final Rulebook table = new Rulebook(80_000, (covered, targets) -> {});

    private static List<RuleTarget> host(int number) {
        return List.of(new RuleTarget("web-" + number, "public"));
    }

    private List<MaintenanceRule> drain(int number, long now) {
        return assertDoesNotThrow(() -> table.begin(host(number), TERMS, "", Baseline.EMPTY, now));
    }

    @Test
    void an_undrain_wins_with_a_slow_clock_and_is_kept_for_a_month() {
        List<MaintenanceRule> drain = drain(1, 5_000);
        table.end(host(1), 1_000);
        table.merge(drain, MONTH);
        assertThat(table.active().all()).isEmpty();
        table.refresh(MONTH + 5_002);
        assertThat(table.all(RuleTable.HOSTS)).isEqualTo(new RuleRows(0, List.of()));
        assertThat(table.bytes()).isZero();
    }

    @Test
    void a_drain_wins_against_an_undrain_of_the_same_moment() {
        List<MaintenanceRule> drain = drain(1, 5);
        table.merge(List.of(new MaintenanceRule(host(1).get(0), 5, 5, "", "")), 5);
        assertThat(table.active().all()).isEqualTo(drain);
    }

    @Test
    void undrains_leave_room_for_drains_and_a_full_table_refuses_only_drains() {
        IntStream.range(10, 99).forEach(number -> table.end(host(number), 1));
        assertThat(drain(1, 1)).hasSize(1);
        assertThat(drain(2, 1)).hasSize(1);
        assertThatThrownBy(() -> table.begin(host(3), TERMS, "", Baseline.EMPTY, 1))
                .hasMessageEndingWith("namespace public");
        table.end(host(2), 2);
        table.end(host(1), 2);
        assertThat(table.active().all()).isEmpty();
    }

    @Test
    void a_damaged_file_is_ignored_and_an_old_one_only_with_peers(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("a+hosts");
        List<MaintenanceRule> drain = drain(1, 1);
        RuleFile file = new RuleFile(RuleTable.HOSTS, path, true);
        file.save(table.all(RuleTable.HOSTS), 1);
        file.save(table.all(RuleTable.HOSTS), MONTH);
        assertThat(file.load(2 * MONTH)).isEqualTo(drain);
        assertThat(file.load(2 * MONTH + 1)).isEmpty();
        assertThat(new RuleFile(RuleTable.HOSTS, path, false).load(9 * MONTH)).isEqualTo(drain);
        Files.writeString(path, Files.readString(path).replace("web-1", "web-2"));
        assertThat(file.load(MONTH)).isEmpty();
    }

    @Test
    void a_file_with_unknown_words_is_read_and_its_rows_keep_them(@TempDir Path folder) throws IOException {
        String row = "web-1 public 1 9223372036854775807 anna new+disk later+word 7";
        long checksum = ByteBuffer.wrap(Sha256.newDigest().digest(row.getBytes(StandardCharsets.UTF_8)))
                .getLong();
        Path path = Files.writeString(folder.resolve("a+hosts"), "1\n" + checksum + " later\n" + row);

        table.merge(new RuleFile(RuleTable.HOSTS, path, true).load(2), 2);

        assertThat(table.active().all()).extracting(MaintenanceRule::reason).containsExactly("new disk");
        assertThat(table.all(RuleTable.HOSTS).text()).isEqualTo(checksum + "\n" + row);
    }
}
