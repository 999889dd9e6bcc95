package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The starter, Spring Cloud Alibaba and HAProxy follow the weight that an operator sets. */
@Tag("system")
@LongRun
class CanaryIT {
    /** The standard deviation of a tenth of these calls is 6. A sample outside the bounds is drawn again. */
    private static final int CALLS = 400;

    @Test
    void each_caller_sends_a_tenth_to_the_light_instance_also_after_a_rolling_restart(@TempDir Path folder)
            throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(folder);
                SpringCallers spring = new SpringCallers(folder);
                ProxyPrograms programs = new ProxyPrograms(folder);
                Backend heavy = new Backend("heavy");
                Backend light = new Backend("light");
                Backend later = new Backend("later")) {
            List<String> nacos = new ArrayList<>();
            List<Integer> dns = new ArrayList<>();
            for (RollcallProcess node : cluster.nodes) {
                int nacosPort = Ports.freePair(1_000);
                int dnsPort = Ports.free();
                node.with("nacos.port=" + nacosPort, "dns.port=" + dnsPort);
                nacos.add("127.0.0.1:" + nacosPort);
                dns.add(dnsPort);
            }
            cluster.start();
            heavy.registerAt(cluster.a, "127.0.0.1", "version=1");
            light.registerAt(cluster.a, "127.0.0.1", "version=2");
            Map<String, Supplier<String>> callers = Map.of(
                    "starter",
                    spring.withStarter(cluster.nodes),
                    "Alibaba",
                    spring.withAlibaba(nacos),
                    "HAProxy",
                    programs.haproxy(dns)::call);
            awaitShare(callers, light, 0.5);

            CommandRun.of(
                            "set",
                            "orders",
                            "--where",
                            "version=1",
                            "--weight",
                            "9",
                            "--at",
                            "http://" + cluster.b.address())
                    .expect(0);
            awaitShare(callers, light, 0.1);

            cluster.roll();
            // A new light instance proves that no caller uses its list from before the restarts.
            later.registerAt(cluster.c, "127.0.0.1", "version=2");
            light.cancelAt(cluster.c);
            awaitShare(callers, later, 0.1);
        }
    }

    private static void awaitShare(Map<String, Supplier<String>> callers, Backend light, double share) {
        callers.forEach((name, caller) -> {
            Eventually.until(name + " to reach " + light.id, () -> caller.get().equals(light.id));
            Eventually.asserted(() -> {
                List<String> answers = Stream.generate(caller).limit(CALLS).toList();
                assertThat(answers).as(name).containsOnly("heavy", light.id);
                assertThat((double) Collections.frequency(answers, light.id) / CALLS)
                        .as(name)
                        .isBetween(share - 0.04, share + 0.04);
            });
        });
    }
}
