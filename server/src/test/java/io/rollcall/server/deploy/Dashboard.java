package io.rollcall.server.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The Grafana dashboard. Its queries select all nodes. */
record Dashboard(JsonNode json) {
    static Dashboard in(Path deploy) throws IOException {
        String text = Files.readString(deploy.resolve("grafana-dashboard.json"));
        return new Dashboard(JsonText.read(text.replace("$instance", ".*").replace("$__rate_interval", "1m")));
    }

    List<String> queries() {
        return json.findValuesAsText("expr");
    }

    /** Returns the first query of a panel. */
    String query(String title) {
        return json.path("panels")
                .valueStream()
                .filter(panel -> panel.path("title").asText().equals(title))
                .findFirst()
                .orElseThrow()
                .at("/targets/0/expr")
                .asText();
    }
}
