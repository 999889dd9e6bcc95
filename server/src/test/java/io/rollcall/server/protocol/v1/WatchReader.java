package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.JsonText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A watching client on a plain socket. It applies the events to a list, and disconnects when the node stops. */
public final class WatchReader implements AutoCloseable {
    private final HttpConnection connection;
    private final Thread thread;
    private final List<Event> events = new ArrayList<>();
    private Map<String, String> shown;
    private @Nullable Map<String, String> arriving;
    private String token;
    private int comments;
    private boolean ended;

    /** One event. */
    record Event(String type, JsonNode data, String id) {
        /** Describes the changes in this event. */
        List<String> changes() {
            List<String> words = new ArrayList<>();
            data.path("changes")
                    .forEach(change -> words.add(change.path("action").asText() + " "
                            + (change.has("instance")
                                    ? name(change.path("instance")) + " "
                                            + change.at("/instance/status").asText()
                                    : change.path("app").asText() + "/"
                                            + change.path("id").asText())));
            return words;
        }
    }

    static String name(JsonNode instance) {
        return instance.path("app").asText() + "/" + instance.path("instanceId").asText();
    }

    /** The state of an instance without the fields that differ between nodes. */
    static String state(JsonNode instance) {
        return instance.path("status").asText() + " "
                + instance.path("overriddenStatus").asText() + " " + instance.path("metadata") + " "
                + instance.path("lastDirtyTimestamp").asText();
    }

    WatchReader(int port, String query) {
        this(port, query, "", Map.of(), "");
    }

    static WatchReader confirming(int port) {
        return new WatchReader(port, "", "Rollcall-Confirms: true\r\n", Map.of(), "");
    }

    /** Watches with an {@code Authorization} header. */
    public WatchReader(int port, String query, String authorization) {
        this(port, query, "Authorization: " + authorization + "\r\n", Map.of(), "");
    }

    private WatchReader(int port, String query, String headers, Map<String, String> shown, String token) {
        this.shown = new TreeMap<>(shown);
        this.token = token;
        try {
            connection = new HttpConnection(port);
            connection.socket().setSoTimeout(0);
            connection.send("GET /api/v1/watch" + query + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n");
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
        thread = new Thread(this::run, "watch-reader");
        thread.setDaemon(true);
        thread.start();
    }

    /** Opens another connection, which continues where this one was cut. */
    synchronized WatchReader goOn(int port, String filter) {
        String more = filter.isEmpty() ? "" : "&" + filter;
        return new WatchReader(port, token.isEmpty() ? "?" + filter : "?since=" + token + more, "", shown, token);
    }

    private void run() {
        try (connection) {
            // Reads only the head.
            connection.read(true).expect(200);
            BufferedReader body =
                    new BufferedReader(new InputStreamReader(connection.chunks(), StandardCharsets.UTF_8));
            Map<String, String> fields = new TreeMap<>();
            for (String line = body.readLine(); line != null; line = body.readLine()) {
                if (line.startsWith(":")) {
                    synchronized (this) {
                        comments++;
                    }
                } else if (!line.isEmpty()) {
                    String[] field = line.split(": ", 2);
                    fields.put(field[0], field[1]);
                } else if (!fields.isEmpty()) {
                    JsonNode data = JsonText.read(fields.getOrDefault("data", ""));
                    take(new Event(fields.getOrDefault("event", ""), data, fields.getOrDefault("id", "")));
                    fields.clear();
                }
            }
        } catch (IOException cut) {
            // The watch ends in any case.
        }
        synchronized (this) {
            ended = true;
        }
    }

    private synchronized void take(Event event) {
        events.add(event);
        if (event.type.equals("snapshot")) {
            Map<String, String> now = arriving == null ? new TreeMap<>() : arriving;
            event.data.path("instances").forEach(instance -> now.put(name(instance), state(instance)));
            arriving = now;
            if (event.data.path("complete").asBoolean()) {
                shown = now;
                arriving = null;
            }
        }
        event.data.path("changes").forEach(change -> {
            if (change.has("instance")) {
                shown.put(name(change.path("instance")), state(change.path("instance")));
            } else {
                shown.remove(
                        change.path("app").asText() + "/" + change.path("id").asText());
            }
        });
        if (!event.id.isEmpty()) {
            token = event.id;
        }
    }

    public synchronized Map<String, String> shown() {
        return new TreeMap<>(shown);
    }

    public synchronized String token() {
        return token;
    }

    synchronized int comments() {
        return comments;
    }

    public synchronized boolean hasEnded() {
        return ended;
    }

    synchronized List<Event> events() {
        return List.copyOf(events);
    }

    /** Describes all changes so far, without those from snapshots. */
    List<String> changes() {
        return events().stream().flatMap(event -> event.changes().stream()).toList();
    }

    /** Waits for the first token, which follows the complete initial list. */
    WatchReader begun() {
        Eventually.until("the watch has begun", () -> events().stream().anyMatch(event -> !event.id.isEmpty()));
        return this;
    }

    void awaitChanges(String... words) {
        Eventually.until("changes", () -> changes().size() >= words.length);
        assertThat(changes()).containsExactly(words);
    }

    @Override
    public void close() {
        try {
            connection.close();
            thread.join();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
