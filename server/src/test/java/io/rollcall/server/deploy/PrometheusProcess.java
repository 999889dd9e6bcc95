package io.rollcall.server.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** The program {@code prometheus} on a free loopback port. */
public record PrometheusProcess(TestProcess process, String url) implements HttpTarget, AutoCloseable {
    /** Starts Prometheus in a folder that has the file prometheus.yml. */
    public static PrometheusProcess start(Path folder) {
        String address = "127.0.0.1:" + Ports.free();
        ProcessBuilder program = new ProcessBuilder(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + address);
        TestProcess process =
                TestProcess.start(program.directory(folder.toFile()).redirectErrorStream(true), line -> {});
        process.awaitLine(Pattern.compile("ready to receive web requests"), Duration.ofMinutes(1));
        return new PrometheusProcess(process, "http://" + address);
    }

    /** Returns the current samples that a query selects. */
    public JsonNode query(String query) {
        return get("/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                .expect(200)
                .json()
                .at("/data/result");
    }

    /** Returns an alert with this name that fires. */
    Optional<JsonNode> firing(String name) {
        return json("/api/v1/alerts")
                .at("/data/alerts")
                .valueStream()
                .filter(alert -> alert.path("state").asText().equals("firing"))
                .filter(alert -> alert.at("/labels/alertname").asText().equals(name))
                .findFirst();
    }

    @Override
    public void close() {
        process.close();
    }
}
