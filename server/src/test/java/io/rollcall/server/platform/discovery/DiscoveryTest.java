package io.rollcall.server.platform.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.ManualLoop;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Discovery with scripted DNS answers and a simulated clock. */
class DiscoveryTest {
    @TempDir
    Path folder = Path.of(".");

    private final ScriptedDns dns = new ScriptedDns();
    private final ManualLoop loop = new ManualLoop();
    private final List<Set<PeerAddress>> told = new ArrayList<>();

    @AutoClose
    private final CapturedLog log = new CapturedLog(Discovery.class.getName());

    private Discovery started(String peers) {
        Discovery discovery = new Discovery(
                PeerSource.parse(peers, AddressForm.NODE),
                new Lookup(dns, AddressForm.NODE, "http"),
                () -> loop,
                told::add);
        discovery.start();
        return discovery;
    }

    private void pass(int seconds) {
        loop.advance(Duration.ofSeconds(seconds));
    }

    private static Set<PeerAddress> peers(String... addresses) {
        return Set.copyOf(List.of(addresses).stream().map(PeerAddress::new).toList());
    }

    private Set<PeerAddress> last() {
        return told.get(told.size() - 1);
    }

    @Test
    void the_listener_receives_literal_addresses_at_once_and_only_once() {
        started("http://b:1,http://c:1,http://b:1");

        assertThat(told).containsExactly(peers("http://b:1", "http://c:1"));
        pass(60);
        assertThat(told).hasSize(1);
        assertThat(loop.waiting()).isZero();
    }

    @Test
    void a_look_up_that_hangs_delays_no_other_source() {
        dns.hosts.put("second", List.of("10.0.0.2"));
        Iterator<Loop> loops = List.<Loop>of(new ManualLoop(), loop).iterator();
        new Discovery(
                        PeerSource.parse("dns:first:1,dns:second:1", AddressForm.NODE),
                        new Lookup(dns, AddressForm.NODE, "http"),
                        loops::next,
                        told::add)
                .start();
        pass(0);
        assertThat(last()).isEqualTo(peers("http://10.0.0.2:1"));
    }

    @Test
    void without_an_entry_there_are_no_peers() {
        assertThat(started("").states()).isEmpty();
        assertThat(told).containsExactly(Set.of());
    }

    @Test
    void each_address_of_a_name_is_a_peer_and_the_name_is_resolved_every_ten_seconds() {
        dns.hosts.put("registry", List.of("10.0.0.2", "10.0.0.1", "fd00::1"));
        started("dns:registry:8761");
        pass(0);
        assertThat(last()).isEqualTo(peers("http://10.0.0.1:8761", "http://10.0.0.2:8761", "http://[fd00::1]:8761"));

        dns.hosts.put("registry", List.of("10.0.0.1", "10.0.0.3"));
        pass(9);
        assertThat(told).hasSize(2);
        pass(1);

        assertThat(last()).isEqualTo(peers("http://10.0.0.1:8761", "http://10.0.0.3:8761"));
        assertThat(dns.asked).hasValue(2);
    }

    @Test
    void a_host_name_with_an_underscore_is_resolved_in_every_kind_of_source() throws IOException {
        dns.hosts.put("registry_b", List.of("10.0.0.2"));
        dns.hosts.put("registry_c", List.of("fd00::3"));
        dns.hosts.put("registry_d", List.of("10.0.0.4"));
        dns.services.put("_rollcall._tcp.example.org", List.of(new Dns.Target("registry_d", 4)));
        Path file = Files.writeString(folder.resolve("peers"), "http://registry_c:3\nhttp://e:5\n");
        started("http://registry_b:2,file:" + file + ",srv:_rollcall._tcp.example.org");
        pass(0);

        assertThat(last())
                .isEqualTo(peers("http://10.0.0.2:2", "http://[fd00::3]:3", "http://10.0.0.4:4", "http://e:5"));
    }

    @Test
    void a_file_of_peers_may_be_written_by_any_editor_or_spreadsheet() throws IOException {
        String addresses = "\uFEFF# für alle\r\n\"http://b:1\",\r\n  http://c:1, http://d:1 # two\r\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            started("file:" + Files.write(folder.resolve(charset.name()), addresses.getBytes(charset)));
            pass(0);

            assertThat(last()).as(charset.name()).isEqualTo(peers("http://b:1", "http://c:1", "http://d:1"));
        }
    }

    @Test
    void each_target_of_a_service_is_a_peer_with_its_own_port() {
        dns.services.put(
                "_rollcall._tcp.example.org", List.of(new Dns.Target("a.example.org", 1), new Dns.Target("b", 2)));
        started("srv:_rollcall._tcp.example.org,http://c:3");
        assertThat(last()).isEqualTo(peers("http://c:3"));
        pass(0);

        assertThat(last()).isEqualTo(peers("http://a.example.org:1", "http://b:2", "http://c:3"));
    }

    @Test
    void a_dns_failure_removes_no_peer_and_is_logged_once_at_its_start_and_once_at_its_end() {
        dns.hosts.put("registry", List.of("10.0.0.1"));
        Discovery discovery = started("dns:registry:8761");
        pass(0);
        dns.away = true;
        pass(600);

        assertThat(last()).isEqualTo(peers("http://10.0.0.1:8761"));
        assertThat(discovery.states().get(0).failure()).contains("nobody responds");
        assertThat(log.linesWith("nobody responds"))
                .singleElement()
                .asString()
                .contains("its last good response stands");

        dns.away = false;
        pass(600);
        assertThat(discovery.states().get(0).failure()).isEmpty();
        assertThat(log.linesWith("names [http://10.0.0.1:8761] again")).hasSize(1);
        assertThat(told).hasSize(2);
    }

    @Test
    void an_unknown_name_is_resolved_again_until_it_exists() {
        Discovery discovery = started("dns:registry:8761");
        pass(25);
        assertThat(told).containsExactly(Set.of());
        assertThat(discovery.states().get(0).failure()).contains("there is no registry");

        dns.hosts.put("registry", List.of("10.0.0.1"));
        pass(10);
        assertThat(last()).isEqualTo(peers("http://10.0.0.1:8761"));
    }

    @Test
    void an_answer_with_too_many_addresses_is_ignored() {
        dns.hosts.put("registry", List.of("10.0.0.1"));
        started("dns:registry:8761");
        pass(0);
        dns.hosts.put(
                "registry", IntStream.range(0, 300).mapToObj(i -> "fd00::" + i).toList());
        pass(10);

        assertThat(last()).isEqualTo(peers("http://10.0.0.1:8761"));
        assertThat(log.linesWith("300 peers")).hasSize(1);
    }

    @Test
    void a_file_is_read_again_when_it_changes() throws IOException {
        Path file = Files.writeString(folder.resolve("peers"), "# ours\nhttp://b:1\n\n  http://c:1 # the new one\n");
        started("file:" + file);
        pass(0);
        assertThat(last()).isEqualTo(peers("http://b:1", "http://c:1"));

        Files.writeString(file, "http://b:1\nhttp://d:1\n");
        pass(2);
        assertThat(last()).isEqualTo(peers("http://b:1", "http://d:1"));

        Path other = Files.writeString(folder.resolve("other"), "http://e:1");
        Files.move(other, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        pass(2);
        assertThat(last()).isEqualTo(peers("http://e:1"));
        pass(100);
        assertThat(told).hasSize(4);
    }

    @Test
    void a_half_written_file_is_ignored() throws IOException {
        Path file = Files.writeString(folder.resolve("peers"), "http://b:8761\nhttp://c:8761\n");
        started("file:" + file);
        pass(0);
        Files.writeString(file, "http://b:8761\nhttp://d:87");
        pass(1);
        Files.writeString(file, "http://b:8761\nhttp://d:8761\n");
        pass(2);

        assertThat(told)
                .containsExactly(
                        Set.of(), peers("http://b:8761", "http://c:8761"), peers("http://b:8761", "http://d:8761"));
    }

    @Test
    void an_empty_broken_or_missing_file_keeps_the_last_list_and_is_reported() throws IOException {
        Path file = Files.writeString(folder.resolve("peers"), "http://b:1");
        Discovery discovery = started("file:" + file);
        pass(0);

        Files.writeString(file, "# nobody\n");
        pass(30);
        assertThat(log.linesWith("it names no peer")).hasSize(1);
        Files.writeString(file, "http://b:1\nhttp://c\n");
        pass(30);
        assertThat(log.linesWith("'http://c' has no host and port")).hasSize(1);
        Files.write(file, new byte[] {(byte) 0xff, 0});
        pass(30);
        assertThat(log.linesWith("the file is not text")).hasSize(1);
        Files.writeString(file, "#".repeat(70_000));
        pass(30);
        assertThat(log.linesWith("the file is larger than")).hasSize(1);
        Files.delete(file);
        pass(30);
        assertThat(log.linesWith("the file does not exist")).hasSize(1);
        assertThat(told).containsExactly(Set.of(), peers("http://b:1"));
        assertThat(discovery.states().get(0).failure()).contains("the file does not exist");

        Files.writeString(file, "http://b:1\n");
        pass(2);
        assertThat(discovery.states().get(0).failure()).isEmpty();
        assertThat(told).hasSize(2);
    }

    @Test
    void after_stop_there_are_no_look_ups_and_no_timers() {
        dns.hosts.put("registry", List.of("10.0.0.1"));
        Discovery discovery = started("dns:registry:8761");
        pass(15);
        discovery.stop();
        pass(60);

        assertThat(dns.asked).hasValue(2);
        assertThat(loop.waiting()).isZero();
    }
}
