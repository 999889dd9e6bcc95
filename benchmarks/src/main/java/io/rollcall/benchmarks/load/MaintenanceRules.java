package io.rollcall.benchmarks.load;

import io.rollcall.benchmarks.Fleet;
import io.rollcall.benchmarks.Server;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.util.List;

/** Maintenance rules of five kinds, spread over all applications of a fleet. Each matches one instance. */
final class MaintenanceRules {
    static final int COUNT = 1_000;

    private MaintenanceRules() {}

    /** A new rule needs a match, so this registers an older process of each matching instance. */
    static void create(Server node, Fleet fleet) throws IOException {
        if (fleet.size() < COUNT) {
            throw new IllegalArgumentException("--instances must be at least " + COUNT + ", one for each rule");
        }
        try (HttpConnection http = node.connect()) {
            for (int i = 0; i < COUNT; i++) {
                Instance instance = fleet.instance(i * (fleet.size() / COUNT))
                        .withLease(new LeaseTerms(600, 600))
                        .withLastDirtyTimestamp(Fleet.DIRTY - 1);
                http.ask(LoadRequest.register(instance).bytes()).expect(204);
                List<String> selectors = selectors(instance);
                String path = "/api/v1/maintenance/on?delay=0s&take-last=true&" + selectors.get(i % selectors.size());
                http.ask(HttpConnection.post(path, "", "")).expect(200);
            }
        }
        int rules = node.read("/api/v1/maintenance").json().path("rules").size();
        if (rules != COUNT) {
            throw new IOException("the node has " + rules + " rules instead of " + COUNT);
        }
    }

    private static List<String> selectors(Instance instance) {
        String app = "app=" + instance.app() + "&";
        String host = "host=" + instance.hostName();
        String metadata = "where=pod=" + instance.metadata().get("pod");
        return List.of(host, metadata, app + host, app + metadata, app + "id=" + instance.id());
    }
}
