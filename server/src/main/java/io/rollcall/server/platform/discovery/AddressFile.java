package io.rollcall.server.platform.discovery;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.TextFile;
import io.rollcall.server.platform.files.UnsavedFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code NAME+addresses}, which keeps the {@link KnownHosts} for a restart without DNS. It has a checksum, and
 * then one line for each host. Confined to its loop after the start.
 */
public final class AddressFile {
    private static final Logger log = LoggerFactory.getLogger(AddressFile.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /** Unchanged addresses are written again after this time, so that they do not expire while the node runs. */
    private static final Duration REWRITE = Duration.ofMinutes(5);

    /** An older address may belong to another machine by now. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private static final int MAX_HOSTS = 1_024;
    private static final int MAX_ADDRESSES_PER_HOST = 16;
    private static final int MAX_BYTES = 1 << 20;

    private final Path path;
    private final KnownHosts hosts;
    private final InetAddress bind;
    private final InstantSource wall;
    private final UnsavedFiles.Saver saver;

    /** These rows keep their time until DNS confirms them, so that restarts do not keep a deleted name forever. */
    private List<Row> loaded = List.of();

    private Map<String, List<InetAddress>> written = Map.of();
    private long writtenAtMillis;

    /** @param isSelf whether this node listened at one of the addresses */
    private record Row(String host, long savedAtMillis, boolean isSelf, List<InetAddress> addresses) {
        static Row parse(String line) {
            String[] fields = line.split(" ", -1);
            if (fields.length < 4) {
                throw new IllegalArgumentException("it is damaged");
            }
            // This skips an IPv6 address with a zone, which may name another interface after a reboot.
            List<InetAddress> addresses = Stream.of(fields)
                    .skip(3)
                    .flatMap(text -> HostAndPort.ipAddress(text).stream())
                    .toList();
            return new Row(fields[0], Long.parseLong(fields[1]), fields[2].equals("self"), addresses);
        }

        String line() {
            return host + " " + savedAtMillis + (isSelf ? " self " : " other ")
                    + addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(" ")) + "\n";
        }

        boolean isUsable(long now) {
            return !addresses.isEmpty() && Math.abs(now - savedAtMillis) <= MAX_AGE.toMillis();
        }
    }

    public AddressFile(Path path, KnownHosts hosts, InetAddress bind, InstantSource wall, UnsavedFiles unsaved) {
        this.path = path;
        this.hosts = hosts;
        this.bind = bind;
        this.wall = wall;
        this.saver = unsaved.track(
                UnsavedFiles.Severity.NOTE,
                "write " + path,
                "this node will need DNS when it restarts; check data-dir");
    }

    /** Restores the saved addresses, and saves later changes on the given loop. */
    public void start(Loop loop) {
        try {
            loaded = Files.exists(path) ? read() : List.of();
        } catch (IOException | IllegalArgumentException unusable) {
            log.info(
                    "this node ignores the saved addresses in {} ({}), and relies on DNS", path, unusable.getMessage());
        }
        hosts.restore(loaded.stream().collect(Collectors.toMap(Row::host, Row::addresses, (first, second) -> first)));
        loop.every(CHECK_INTERVAL, this::save);
    }

    private List<Row> read() throws IOException {
        String text = TextFile.read(path, MAX_BYTES).text();
        String lines = text.substring(text.indexOf('\n') + 1);
        if (!text.equals(withChecksum(lines))) {
            throw new IOException("it is damaged");
        }
        List<Row> rows = lines.lines()
                .map(Row::parse)
                .filter(row -> row.isUsable(wall.millis()))
                .toList();
        if (rows.isEmpty()) {
            throw new IOException("it has no address from the last hour");
        }
        // The peers of a new pod cannot call it without DNS, and may have moved too.
        if (rows.stream().anyMatch(row -> row.isSelf && !isSelf(row.addresses))) {
            throw new IOException("this node had another address then");
        }
        return rows;
    }

    private void save() {
        Map<String, List<InetAddress>> resolved = new TreeMap<>(hosts.resolved());
        resolved.remove("localhost");
        long now = wall.millis();
        if (resolved.isEmpty() || (resolved.equals(written) && Math.abs(now - writtenAtMillis) < REWRITE.toMillis())) {
            return;
        }
        String lines = Stream.concat(
                        resolved.entrySet().stream().map(each -> row(each.getKey(), each.getValue(), now)),
                        loaded.stream().filter(row -> row.isUsable(now) && !resolved.containsKey(row.host)))
                .limit(MAX_HOSTS)
                .map(Row::line)
                .collect(Collectors.joining());
        saver.save(() -> {
            DataFolder.write(path, withChecksum(lines));
            written = resolved;
            writtenAtMillis = now;
        });
    }

    private Row row(String host, List<InetAddress> addresses, long now) {
        List<InetAddress> kept =
                addresses.stream().limit(MAX_ADDRESSES_PER_HOST).toList();
        return new Row(host, now, isSelf(kept), kept);
    }

    private boolean isSelf(List<InetAddress> addresses) {
        return addresses.stream().anyMatch(address -> PeerHosts.listensAt(bind, address));
    }

    private static String withChecksum(String lines) {
        return Integer.toHexString(lines.hashCode()) + "\n" + lines;
    }
}
