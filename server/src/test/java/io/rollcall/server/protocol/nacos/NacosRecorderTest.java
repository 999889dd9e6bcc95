package io.rollcall.server.protocol.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Writes the recordings of {@link NacosReplayTest}. docs/internals/testing.md describes the Nacos server that it needs. */
@Tag("system")
@EnabledIfSystemProperty(named = "nacos.record", matches = "\\d+")
class NacosRecorderTest {
    private static final int ACTIONS = 30;

    /** Nacos applies a write to its lists in the background, and has no sign for the end of that. */
    private static final Duration SETTLING = Duration.ofMillis(1_500);

    private final int port = Integer.getInteger("nacos.record");

    @Test
    void a_nacos_server_answers_all_sequences() throws Exception {
        Map<String, List<String>> sequences = new TreeMap<>();
        NacosReplayTest.seeds().forEach(seed -> sequences.put("seed-" + seed, StepGenerator.steps(seed, ACTIONS)));
        Stream.of(NacosDifference.values()).forEach(each -> sequences.put(each.name(), each.steps()));
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> running = new ArrayList<>();
            sequences.forEach((name, steps) -> running.add(threads.submit(() -> {
                record(steps).write(name);
                return name;
            })));
            for (Future<?> each : running) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void turnOffHealthChecks(StepRunner nacos) {
        String service = "?serviceName=" + StepGenerator.PERSISTENT;
        nacos.run("POST /v1/ns/service" + service);
        for (String cluster : StepGenerator.CLUSTERS) {
            JsonNode answer = nacos.run("PUT /v1/ns/cluster" + service + "&clusterName=" + cluster
                    + "&checkPort=80&useInstancePort4Check=true&healthChecker={'type':'NONE'}");
            assertThat(answer.path("status").asInt()).as("%s", answer).isEqualTo(200);
        }
    }

    private NacosRecording record(List<String> steps) throws InterruptedException {
        List<NacosRecording.Exchange> exchanges = new ArrayList<>();
        try (StepRunner nacos = new StepRunner(port, UUID.randomUUID().toString())) {
            if (steps.stream().anyMatch(step -> step.contains(StepGenerator.PERSISTENT))) {
                turnOffHealthChecks(nacos);
            }
            for (String step : steps) {
                exchanges.add(new NacosRecording.Exchange(step, nacos.run(step)));
                if (StepRunner.isWrite(step)) {
                    Thread.sleep(SETTLING.toMillis() / 2);
                    nacos.takePushes();
                    Thread.sleep(SETTLING.toMillis() / 2);
                }
                nacos.takePushes();
            }
        }
        return new NacosRecording(exchanges);
    }
}
