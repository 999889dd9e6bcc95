package io.rollcall.server.registry.pods;

import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.remotes.kubernetes.MockApiServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The Service {@code orders} at a mock API server, and what nodes say of it. */
final class Deployment implements AutoCloseable {
    final MockApiServer api;

    Deployment(Path folder) throws IOException {
        api = new MockApiServer(folder);
        api.setPods();
    }

    static String unready(int number) {
        return pod(number, "'ready':false,'serving':false");
    }

    static String terminating(int number, boolean serves) {
        return pod(number, "'ready':false,'terminating':true,'serving':" + serves);
    }

    /** Sets the pods, and waits for the node's next reading. */
    void set(LocalNode node, String... pods) {
        api.setPods(pods);
        node.pass(Duration.ofSeconds(7));
    }

    static String verdict(LocalNode node) {
        JsonNode verdict = node.get("/api/v1/applications/orders/verdict").json();
        return verdict.path("verdict").asText() + ": " + verdict.path("reason").asText();
    }

    /** The series on which the alerts fire, each as its namespace and verdict. */
    static List<String> alerts(LocalNode node) {
        return node.get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith("registry_application_verdict{"))
                .map(line -> line.replaceAll(".*namespace=\"(.*)\",verdict=\"(.*)\".*", "$1 $2"))
                .toList();
    }

    /** An instance of ORDERS that outlives the test without renewals. */
    static Instance machine(String id, String address) {
        return Instance.of("ORDERS", id, address, address, new Port(80, true)).withLease(new LeaseTerms(30, 3_000));
    }

    @Override
    public void close() {
        api.close();
    }
}
