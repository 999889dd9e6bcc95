package io.rollcall.client;

import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.directory.DiskSnapshot;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.internal.Applications;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writing and reading snapshot files, including damaged ones. */
class DiskSnapshotTest {
    private static final Instance ONE = up("ORDERS", "o-1")
            .withStatus(InstanceStatus.OUT_OF_SERVICE)
            .withLease(new LeaseTerms(5, 15))
            .withMetadata(Map.of("zone", "east"))
            .withLinks(new Links("http://home/", null, "http://health/", null))
            .withDataCenter(new DataCenter(DataCenter.Kind.AMAZON, "Amazon", Map.of("instance-id", "i-1")))
            .withLastDirtyTimestamp(1_700_000_000_123L);
    private static final Instance TWO = up("STOCK", "s-1");
    private static final Applications REGISTRY = full(ONE, TWO);

    private final Path directory;

    DiskSnapshotTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private Path file() {
        return directory.resolve("registry.snapshot");
    }

    private DiskSnapshot snapshot() {
        return new DiskSnapshot(file(), 1 << 20);
    }

    private void save(Applications applications, long atMillis) throws IOException {
        snapshot().write(new DiskSnapshot.Saved(applications, null, atMillis));
    }

    private byte[] written() throws IOException {
        save(REGISTRY, 1_700_000_000_000L);
        return Files.readAllBytes(file());
    }

    private void assertIgnored(byte[] bytes, String as) throws IOException {
        // Some file systems flush a file that is overwritten, which takes milliseconds.
        Files.deleteIfExists(file());
        Files.write(file(), bytes);
        assertThat(snapshot().read(any -> true)).as(as).isEmpty();
    }

    @Test
    void a_written_snapshot_is_read_back_completely() throws IOException {
        written();
        assertThat(snapshot().read(any -> true)).contains(new DiskSnapshot.Saved(REGISTRY, null, 1_700_000_000_000L));
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(file());
        }
    }

    @Test
    void a_missing_file_is_no_snapshot() {
        assertThat(snapshot().read(any -> true)).isEmpty();
    }

    @Test
    void a_truncated_file_is_ignored_at_every_length() throws IOException {
        byte[] whole = written();
        for (int length = 0; length < whole.length; length++) {
            assertIgnored(Arrays.copyOf(whole, length), length + " bytes of " + whole.length);
        }
    }

    @Test
    void a_changed_bit_is_detected_at_every_position() throws IOException {
        byte[] whole = written();
        for (int place = 0; place < whole.length; place++) {
            byte[] changed = whole.clone();
            changed[place] ^= 0x04;
            assertIgnored(changed, "bit changed at " + place);
        }
    }

    @Test
    void a_file_with_trailing_bytes_is_ignored() throws IOException {
        byte[] whole = written();
        assertIgnored(Arrays.copyOf(whole, whole.length + 1), "one byte more");
    }

    @Test
    void a_file_in_another_format_is_ignored() throws IOException {
        assertIgnored("<html>\n<p>not a registry".getBytes(StandardCharsets.UTF_8), "html");
        assertIgnored(new byte[200], "zeroes");
    }

    @Test
    void a_file_above_the_limit_is_ignored_compressed_or_not() throws IOException {
        int packed = written().length;
        assertThat(new DiskSnapshot(file(), packed - 1).read(any -> true)).isEmpty();
        assertThat(new DiskSnapshot(file(), packed).read(any -> true)).isEmpty();
        assertThat(new DiskSnapshot(file(), packed * 20L).read(any -> true)).isPresent();
    }

    @Test
    void a_failed_write_keeps_the_old_file() throws IOException {
        byte[] before = written();
        Files.createDirectory(directory.resolve("registry.snapshot.tmp"));
        assertThatThrownBy(() -> save(full(TWO), 1_800_000_000_000L)).isInstanceOf(IOException.class);
        assertThat(Files.readAllBytes(file())).isEqualTo(before);
    }

    private ClientRig rig(RegistryReply reply) {
        return new ClientRig(
                ClientSettings.builder().server("http://a/").snapshot(file()), servers -> servers.answer("a", reply));
    }

    @Test
    void a_client_starts_without_servers_from_the_snapshot_of_an_earlier_one() throws IOException {
        ClientRig first = rig(new RegistryReply.Listed(full(TWO)));
        first.close();
        assertThat(first.closed).isTrue();

        ClientRig second =
                new ClientRig(ClientSettings.builder().server("http://a/").snapshot(file()), servers -> {});
        assertThat(second.client.application("STOCK")).containsExactly(TWO);
        assertThat(second.ended(second.client.readyAsync())).isTrue();
        assertThat(second.client.freshness().source()).isEqualTo(Freshness.Source.DISK);
        assertThat(second.client.freshness().stale()).isTrue();
    }

    @Test
    void the_age_counts_from_the_last_answer_of_a_server() throws IOException {
        save(full(TWO), 1_700_000_000_000L - 60_000);
        ClientRig rig = rig(new RegistryReply.Unreachable("refused"));
        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.client.freshness())
                .isEqualTo(new Freshness(Freshness.Source.DISK, true, Duration.ofSeconds(90)));
    }

    @Test
    void a_snapshot_of_an_outage_is_as_old_as_the_last_answer() throws IOException {
        ClientRig rig = rig(new RegistryReply.Listed(full(TWO)));
        rig.servers.answer("a", new RegistryReply.Unreachable("refused"));
        long answeredAt = rig.loop.millis();
        rig.advance(Duration.ofMinutes(30));
        rig.close();
        assertThat(snapshot().read(any -> true).orElseThrow().savedAtMillis()).isEqualTo(answeredAt);
    }

    @Test
    void a_snapshot_from_the_future_has_age_zero() throws IOException {
        save(full(TWO), Instant.parse("2099-01-01T00:00:00Z").toEpochMilli());
        ClientRig rig = rig(new RegistryReply.Unreachable("refused"));
        assertThat(rig.client.freshness().age()).isEqualTo(Duration.ZERO);
    }

    @Test
    void a_server_replaces_the_snapshot_unless_its_list_is_empty() throws IOException {
        save(full(TWO), 1_700_000_000_000L);
        ClientRig rig = rig(new RegistryReply.Listed(full()));
        assertThat(rig.client.application("STOCK")).containsExactly(TWO);

        rig.servers.list("a", up("BASKET", "b-1"));
        rig.advance(Duration.ofSeconds(2));
        assertThat(rig.client.directory().applicationNames()).containsExactly("BASKET");
        assertThat(rig.client.freshness().source()).isEqualTo(Freshness.Source.SERVER);
    }

    @Test
    void a_server_that_lists_less_than_the_snapshot_is_accepted() throws IOException {
        save(full(TWO, up("A", "1"), up("A", "2")), 1_600_000_000_000L);
        ClientRig rig = rig(new RegistryReply.Listed(full(TWO)));
        assertThat(rig.client.directory().size()).isEqualTo(1);
    }

    @Test
    void a_running_client_writes_snapshots_only_of_new_data() throws IOException {
        ClientRig rig = rig(new RegistryReply.Listed(full(TWO)));
        assertThat(file()).doesNotExist();
        rig.advance(PeriodicSnapshot.INTERVAL);
        assertThat(snapshot().read(any -> true)).isPresent();

        rig.servers.answer("a", new RegistryReply.Unreachable("refused"));
        rig.advance(PeriodicSnapshot.INTERVAL);
        Files.delete(file());
        rig.advance(PeriodicSnapshot.INTERVAL.multipliedBy(3));
        assertThat(file()).doesNotExist();
    }

    @Test
    void a_failed_write_is_counted_and_has_no_other_effect() throws IOException {
        ClientRig rig = rig(new RegistryReply.Listed(full(TWO)));
        Files.createDirectory(directory.resolve("registry.snapshot.tmp"));
        rig.advance(PeriodicSnapshot.INTERVAL);
        assertThat(rig.client.counts().failedSnapshots()).isPositive();
        assertThat(rig.client.freshness().stale()).isFalse();
    }

    @Test
    void a_client_starts_with_a_damaged_snapshot() throws IOException {
        Files.write(file(), new byte[] {1, 2, 3});
        ClientRig rig = rig(new RegistryReply.Listed(full(TWO)));
        assertThat(rig.client.application("STOCK")).containsExactly(TWO);
    }
}
