package io.rollcall.server.liveness.crashes;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.files.DataFolder;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.platform.network.IpLiteral;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code NAME+ports}, with a line for each instance of this home whose port has accepted a connect, or awaits
 * the first. It keeps the sender's address, which {@code health.allow} needs and no record has. Thread-safe.
 */
public final class PortFile {
    private static final Logger log = LoggerFactory.getLogger(PortFile.class);
    private static final Duration DELAY = Duration.ofSeconds(5);

    private final Path path;
    private final Loop loop;
    private final UnsavedFiles.Saver saver;
    private final AtomicBoolean isOutdated = new AtomicBoolean();

    /** Null unless the file is open. */
    private @Nullable Supplier<Stream<Row>> rows;

    record Row(InstanceKey key, InstancePort target, InetAddress registrar) {
        /** Skips further words, which a later release may add. */
        static Row parse(String line) {
            String[] words = line.split(" ", -1);
            InstancePort target = words.length < 5 ? null : InstancePort.of(words[2], Integer.parseInt(words[3]));
            InetAddress registrar =
                    target == null ? null : IpLiteral.ofHost(words[4]).orElse(null);
            if (target == null || registrar == null) {
                throw new IllegalArgumentException("a line is damaged");
            }
            return new Row(
                    new InstanceKey(
                            URLDecoder.decode(words[0], StandardCharsets.UTF_8),
                            URLDecoder.decode(words[1], StandardCharsets.UTF_8)),
                    target,
                    registrar);
        }

        String line() {
            return word(key.app()) + " " + word(key.id()) + " "
                    + target.address().getHostAddress() + " " + target.port() + " " + registrar.getHostAddress() + "\n";
        }

        /** Each save writes all rows, so it encodes only the names that {@link URLDecoder} would not read back. */
        private static String word(String name) {
            for (int i = 0; i < name.length(); i++) {
                char c = name.charAt(i);
                if (c <= ' ' || c > '~' || c == '%' || c == '+') {
                    return URLEncoder.encode(name, StandardCharsets.UTF_8);
                }
            }
            return name;
        }
    }

    /** The saves block the given loop. */
    public PortFile(Path path, Loop loop, UnsavedFiles unsaved) {
        this.path = path;
        this.loop = loop;
        this.saver = unsaved.track(
                UnsavedFiles.Severity.NOTE,
                "write " + path,
                "instances that return late after a restart will receive no traffic meanwhile; check data-dir");
    }

    /** Returns the saved rows, and sets the source of later saves. */
    synchronized List<Row> open(Supplier<Stream<Row>> present) {
        rows = present;
        if (!Files.exists(path)) {
            return List.of();
        }
        try (Stream<String> lines = Files.lines(path)) {
            return lines.map(Row::parse).distinct().toList();
        } catch (IOException | UncheckedIOException | IllegalArgumentException unusable) {
            log.info("this node ignores {} ({}), and connects to no remembered instance", path, unusable.getMessage());
            return List.of();
        }
    }

    void saveSoon() {
        if (!isOutdated.getAndSet(true)) {
            loop.after(DELAY, this::save);
        }
    }

    private synchronized void save() {
        if (rows != null && isOutdated.getAndSet(false)) {
            String text = rows.get().map(Row::line).collect(Collectors.joining());
            saver.save(() -> DataFolder.write(path, text));
            if (saver.hasFailed()) {
                saveSoon();
            }
        }
    }

    synchronized void close() {
        save();
        rows = null;
    }
}
