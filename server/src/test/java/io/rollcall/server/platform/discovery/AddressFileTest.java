package io.rollcall.server.platform.discovery;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.ManualLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressFileTest {
    private static final InetAddress OWN = ip("127.0.0.1");
    private static final Map<String, List<InetAddress>> ALL =
            Map.of("a", List.of(OWN), "b", List.of(ip("127.0.0.2"), ip("::1")));

    @AutoClose
    private final CapturedLog log = new CapturedLog(AddressFile.class.getName());

    private final UnsavedFiles unsaved = new UnsavedFiles();

    private final Path path;
    private InetAddress bind = OWN;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    AddressFileTest(@TempDir Path folder) {
        path = folder.resolve("a+addresses");
    }

    private static InetAddress ip(String text) {
        return HostAndPort.ipAddress(text).orElseThrow();
    }

    /** Runs a node with these DNS records, and returns the addresses that it had at its start. */
    private Map<String, List<InetAddress>> run(int minutes, Map<String, List<InetAddress>> dns) throws IOException {
        ManualLoop loop = new ManualLoop();
        loop.timeOfDay(now);
        KnownHosts hosts = new KnownHosts(
                host -> Optional.ofNullable(dns.get(host)).orElseThrow(UnknownHostException::new),
                Runnable::run,
                loop::nanos);
        new AddressFile(path, hosts, bind, loop, unsaved).start(loop);
        Map<String, List<InetAddress>> found = new HashMap<>();
        for (String host : List.of("a", "b", "localhost")) {
            try {
                found.put(host, hosts.addresses(host, Duration.ZERO));
            } catch (UnknownHostException unknown) {
                // The result omits this host.
            }
        }
        loop.advance(ofMinutes(minutes));
        now = loop.instant();
        return found;
    }

    private void assertIgnored(String reason) throws IOException {
        assertThat(run(1, Map.of())).isEmpty();
        assertThat(log.linesWith(path + " (" + reason + ")")).hasSize(1);
    }

    @Test
    void the_addresses_of_a_long_run_serve_several_restarts() throws IOException {
        run(120, ALL);
        assertThat(run(1, Map.of())).isEqualTo(ALL);
        assertThat(run(1, Map.of())).isEqualTo(ALL);
    }

    @Test
    void a_dns_answer_replaces_the_saved_address() throws IOException {
        run(1, ALL);
        var moved = Map.of("a", List.of(OWN), "b", List.of(ip("127.0.0.3")));
        assertThat(run(1, moved)).isEqualTo(moved);
        assertThat(run(1, Map.of())).isEqualTo(moved);
    }

    @Test
    void restarts_keep_a_deleted_name_for_only_an_hour() throws IOException {
        run(1, ALL);
        var rest = Map.of("a", List.of(OWN));
        run(59, rest);
        assertThat(run(1, rest)).isEqualTo(ALL);
        assertThat(run(1, rest)).isEqualTo(rest);
    }

    @Test
    void an_old_file_is_ignored() throws IOException {
        run(1, ALL);
        now = now.plus(ofMinutes(60));
        assertIgnored("it has no address from the last hour");
    }

    @Test
    void a_damaged_file_is_ignored() throws IOException {
        run(1, ALL);
        Files.writeString(path, Files.readString(path).replace("127.0.0.2", "127.0.0.3"));
        assertIgnored("it is damaged");
    }

    @Test
    void a_node_with_a_new_address_ignores_the_file() throws IOException {
        run(1, ALL);
        bind = ip("127.0.0.4");
        assertIgnored("this node had another address then");
    }

    @Test
    void localhost_needs_no_file() throws IOException {
        run(1, Map.of("localhost", List.of(OWN)));
        assertThat(path).doesNotExist();
    }

    @Test
    void a_failed_write_is_listed_but_is_no_problem() throws IOException {
        Files.createDirectories(path.resolveSibling("a+addresses.part/obstacle"));
        run(1, ALL);
        assertThat(unsaved.all()).singleElement().asString().startsWith("cannot write " + path);
        assertThat(unsaved.problems()).isEmpty();
    }

    @Test
    void an_unknown_word_is_skipped() throws IOException {
        String row = "a " + now.toEpochMilli() + " self 127.0.0.1 later=1\n";
        Files.writeString(path, Integer.toHexString(row.hashCode()) + "\n" + row);

        assertThat(run(1, Map.of())).isEqualTo(Map.of("a", List.of(OWN)));
    }
}
