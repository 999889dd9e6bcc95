package io.rollcall.server.registry.watch.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.registry.watch.WatchFilter;
import io.rollcall.server.registry.watch.WatchHub;
import io.rollcall.server.registry.watch.WatchRequest;
import io.rollcall.server.registry.watch.WatchToken;
import io.rollcall.server.registry.watch.Watcher;
import io.rollcall.server.registry.watch.WatcherConnection;
import io.rollcall.testkit.JsonText;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A client that keeps a copy of a list by a stream or by long polls. Thread-safe. */
final class ListCopy {
    final WatchFilter filter;
    private final WatchHub hub;
    private final boolean polls;
    private final Map<String, String> statusById = new TreeMap<>();
    private @Nullable WatchToken token;
    private @Nullable Connection connection;
    private @Nullable Watcher watcher;
    private Runnable whenWritable = () -> {};
    private boolean isStalled;
    private int snapshots;

    ListCopy(WatchHub hub, WatchFilter filter, boolean polls) {
        this.hub = hub;
        this.filter = filter;
        this.polls = polls;
    }

    /** Drops the present connection, and resumes with the last token. */
    synchronized void connect() {
        leave();
        InetAddress address = InetAddress.getLoopbackAddress();
        assertThat(hub.admit(address)).isEmpty();
        connection = new Connection();
        Duration patience = polls ? Duration.ofMinutes(5) : null;
        watcher = hub.watch(
                new WatchRequest(filter, token, patience, address, null, null, () -> true, Duration.ZERO, false),
                connection);
    }

    synchronized void leave() {
        if (watcher != null) {
            hub.gone(watcher);
        }
        connection = null;
    }

    synchronized void stall() {
        isStalled = true;
    }

    synchronized void read() {
        isStalled = false;
        whenWritable.run();
        whenWritable = () -> {};
    }

    synchronized Map<String, String> statusById() {
        return new TreeMap<>(statusById);
    }

    synchronized int snapshots() {
        return snapshots;
    }

    /** Applies a message to the copy. If a snapshot has several frames, the copy keeps only the last frame. */
    private void apply(JsonNode message) {
        if (message.has("instances")) {
            snapshots++;
            statusById.clear();
            message.get("instances").forEach(this::put);
        }
        for (JsonNode change : message.path("changes")) {
            if (change.has("instance")) {
                put(change.get("instance"));
            } else {
                statusById.remove(change.get("id").asText());
            }
        }
        if (message.has("token")) {
            token = WatchToken.read(message.get("token").asText()).orElseThrow();
            connect();
        }
    }

    private void put(JsonNode instance) {
        statusById.put(
                instance.get("instanceId").asText(), instance.get("status").asText());
    }

    private final class Connection implements WatcherConnection {
        @Override
        public boolean canWrite() {
            synchronized (ListCopy.this) {
                return !isStalled;
            }
        }

        @Override
        public void write(byte[] bytes) {
            synchronized (ListCopy.this) {
                if (equals(connection)) {
                    new String(bytes, StandardCharsets.UTF_8).lines().forEach(this::readLine);
                }
            }
        }

        private void readLine(String line) {
            if (line.startsWith("id: ")) {
                token = WatchToken.read(line.substring(4)).orElseThrow();
            } else if (line.contains("{")) {
                apply(JsonText.read(line.substring(line.indexOf('{'))));
            }
        }

        @Override
        public void whenWritable(Runnable task) {
            synchronized (ListCopy.this) {
                if (!isStalled) {
                    task.run();
                } else if (equals(connection)) {
                    whenWritable = task;
                }
            }
        }

        @Override
        public boolean isDrained() {
            return true;
        }

        @Override
        public void finish() {}

        @Override
        public void abort() {}
    }
}
