package io.rollcall.server.process.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.ClusterNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A persistent instance with the same number in several fields, which reveals a mixture of two versions. */
public record LedgerEntry(String id, int number) {
    public static final String APP = "LEDGER";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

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
    public HttpAnswer put(ClusterNode at, Duration patience) {
        return at.trySend("PUT", path() + "?ephemeral=false", json(), patience);
    }

    HttpAnswer cancel(ClusterNode at, Duration patience) {
        return at.trySend("DELETE", path() + "?ephemeral=false", "", patience);
    }

    /** Reads the entry with every change that was acknowledged before. */
    public HttpAnswer readConsistently(ClusterNode at, Duration patience) {
        return at.trySend("GET", path() + "?consistent=true", "", patience);
    }

    /** Writes this entry as soon as the node accepts it: without a leader, it refuses writes. */
    public void awaitPut(ClusterNode at) {
        Eventually.until(at + " takes " + this, () -> put(at, PATIENCE).isGood());
    }

    /** Cancels the entry as soon as the node accepts that. */
    public void awaitCancel(ClusterNode at) {
        Eventually.until(at + " cancels " + this, () -> List.of(200, 404)
                .contains(cancel(at, PATIENCE).status()));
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
