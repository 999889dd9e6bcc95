package io.rollcall.server.process.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A persistent instance with the same number in several fields, which reveals a mixture of two versions. */
public record LedgerEntry(String id, int number) {
    public static final String APP = "LEDGER";

    public String path() {
        return "/api/v1/instances/" + APP + "/" + id;
    }

    public String json() {
        return json("");
    }

    /** The body with more text in its metadata. */
    public String json(String more) {
        return InstanceBody.smallest(APP, id)
                .with("hostName", "host-" + number + ".example")
                .with("port", Map.of("$", 1 + number % 65_535, "@enabled", "true"))
                .with("metadata", Map.of("number", String.valueOf(number), "more", more))
                .json();
    }

    /** Writes this entry through a node. */
    public HttpAnswer put(ShowsInstances at) {
        return put(at, ShowsInstances.PATIENCE);
    }

    /** Writes this entry with another time-out. */
    public HttpAnswer put(ShowsInstances at, Duration patience) {
        return at.trySend("PUT", path() + "?ephemeral=false", json(), patience);
    }

    HttpAnswer cancel(ShowsInstances at, Duration patience) {
        return at.trySend("DELETE", path() + "?ephemeral=false", "", patience);
    }

    /** Reads the entry with every change that was acknowledged before. */
    public HttpAnswer readConsistently(ShowsInstances at) {
        return at.trySend("GET", path() + "?consistent=true", "", ShowsInstances.PATIENCE);
    }

    /** Writes this entry as soon as the node accepts it: without a leader, it refuses writes. */
    public void awaitPut(ShowsInstances at) {
        Eventually.until(at + " takes " + this, () -> put(at).isGood());
    }

    /** Cancels the entry as soon as the node accepts that. */
    public void awaitCancel(ShowsInstances at) {
        Eventually.until(
                at + " cancels " + this,
                () -> List.of(200, 404)
                        .contains(cancel(at, ShowsInstances.PATIENCE).status()));
    }

    /** Checks that an answer refuses a request for now, and gives the reason. */
    public static void assertRefused(HttpAnswer answer) {
        assertThat(answer.expect(503).header("Retry-After")).isNotEmpty();
        assertThat(answer.detail()).isNotBlank();
    }

    /** Returns the entries that a node lists for Eureka clients; null if it does not answer reads now. */
    public static @Nullable Map<String, LedgerEntry> shown(ShowsInstances node) {
        JsonNode list = node.read("/eureka/apps");
        Map<String, LedgerEntry> shown = new TreeMap<>();
        for (JsonNode instance : list.findParents("instanceId")) {
            if (instance.path("app").asText().equals(APP)) {
                shown.put(instance.path("instanceId").asText(), read(instance));
            }
        }
        return list.isMissingNode() ? null : shown;
    }

    /** Waits until all nodes have applied the same changes and list the same entries, and returns these. */
    public static Map<String, LedgerEntry> awaitEqual(List<? extends ShowsInstances> nodes) {
        Map<String, LedgerEntry> equal = new TreeMap<>();
        Eventually.asserted(() -> {
            assertThat(nodes.stream()
                            .map(node -> node.read("/api/v1/raft").path("seq"))
                            .distinct())
                    .as("applied changes")
                    .hasSize(1);
            Map<String, LedgerEntry> first = shown(nodes.get(0));
            for (ShowsInstances node : nodes) {
                assertThat(shown(node)).as("entries at " + node).isNotNull().isEqualTo(first);
            }
            equal.putAll(Objects.requireNonNull(first));
        });
        return equal;
    }

    /**
     * Parses an instance from the answer of a node.
     *
     * @throws AssertionError if the fields contain different numbers
     */
    public static LedgerEntry read(JsonNode instance) {
        int number = instance.at("/metadata/number").asInt(-1);
        LedgerEntry entry = new LedgerEntry(instance.path("instanceId").asText(), number);
        boolean whole = instance.path("hostName").asText().equals("host-" + number + ".example")
                && instance.at("/port/$").asInt() == 1 + number % 65_535
                && instance.at("/metadata/rollcall.ephemeral").asText().equals("false")
                && instance.path("status").asText().equals("UP");
        if (!whole) {
            throw new AssertionError("half of an entry: " + instance);
        }
        return entry;
    }
}
