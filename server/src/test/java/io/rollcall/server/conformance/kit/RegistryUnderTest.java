package io.rollcall.server.conformance.kit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The server under test, from the view of its clients and peers. */
final class RegistryUnderTest {
    private static final String REPLICATION = "x-netflix-discovery-replication";

    private final URI base;

    RegistryUnderTest(URI base) {
        this.base = base;
    }

    /** The answer to a batch. */
    record BatchAnswer(HttpAnswer answer) {
        int status() {
            return answer.status();
        }

        /** The results of its items, in order. */
        List<JsonNode> results() {
            return answer.expect(200).json().path("responseList").valueStream().toList();
        }

        /** Checks the status codes of its items, in order. */
        void assertCodes(Integer... codes) {
            assertThat(results())
                    .extracting(result -> result.path("statusCode").asInt())
                    .containsExactly(codes);
        }
    }

    // ---- requests of clients and operators ---------------------------------------------------------

    void register(Sample sample) {
        send("POST", "apps/" + Sample.APP, sample.registration()).expect(204);
    }

    void renew(Sample sample) {
        send("PUT", renewal(sample), "").expect(200);
    }

    void cancel(Sample sample) {
        send("DELETE", sample.path(), "").expect(200);
    }

    void setStatus(Sample sample, String status) {
        send("PUT", sample.path() + "/status?value=" + status, "").expect(200);
    }

    void removeStatus(Sample sample, String fallback) {
        send("DELETE", sample.path() + "/status?value=" + fallback, "").expect(200);
    }

    void putMetadata(Sample sample, String key, String value) {
        send("PUT", sample.path() + "/metadata?" + key + "=" + value, "").expect(200);
    }

    private static String renewal(Sample sample) {
        return sample.path() + "?status=" + sample.status() + "&lastDirtyTimestamp=" + sample.dirty();
    }

    // ---- requests of peers -------------------------------------------------------------------------

    BatchAnswer batch(Item... items) {
        return batch(List.of(items));
    }

    BatchAnswer batch(List<Item> items) {
        return postBatch(
                items.stream().map(Item::toString).collect(Collectors.joining(",", "{\"replicationList\":[", "]}")));
    }

    /** Sends the body unchanged. */
    BatchAnswer postBatch(String body) {
        return new BatchAnswer(send("POST", "peerreplication/batch/", body));
    }

    HttpAnswer replicatedRegister(Sample sample) {
        String body = sample.registration();
        return send("POST", "apps/" + Sample.APP, body, REPLICATION, "true");
    }

    HttpAnswer replicatedRenewal(Sample sample) {
        return replicatedRenewal(sample, "", "true");
    }

    /**
     * Sends a renewal with any value of the replication header.
     *
     * @param more further query parameters, each with its ampersand
     */
    HttpAnswer replicatedRenewal(Sample sample, String more, String header) {
        return send("PUT", renewal(sample) + more, "", REPLICATION, header);
    }

    HttpAnswer replicatedCancel(Sample sample) {
        return send("DELETE", sample.path(), "", REPLICATION, "true");
    }

    // ---- reads -------------------------------------------------------------------------------------

    /** Waits until the server answers reads. A Rollcall node first copies the registry of its peers. */
    void awaitReady() {
        Eventually.until(this + " is ready", () -> send("GET", "apps", "").status() == 200);
    }

    boolean holds(Sample sample) {
        return send("GET", sample.path(), "").status() == 200;
    }

    String field(Sample sample, String name) {
        return instance(sample).path(name).asText();
    }

    String note(Sample sample) {
        return instance(sample).at("/metadata/note").asText();
    }

    private JsonNode instance(Sample sample) {
        return send("GET", sample.path(), "").expect(200).json().path("instance");
    }

    /** @param more further headers */
    private HttpAnswer send(String method, String path, String body, String... more) {
        List<String> headers = new ArrayList<>(List.of("Accept", "application/json"));
        if (!body.isEmpty()) {
            headers.addAll(List.of("Content-Type", "application/json"));
        }
        headers.addAll(List.of(more));
        return HttpTarget.of(base.toString()).send(method, path, body, headers.toArray(String[]::new));
    }

    @Override
    public String toString() {
        return base.toString();
    }
}
