package io.rollcall.server.cli.why;

import static io.rollcall.server.diagnosis.findings.NodeReports.read;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.diagnosis.why.Diagnosis;
import io.rollcall.server.diagnosis.why.InstanceFacts;
import io.rollcall.server.diagnosis.why.InstanceStory;
import io.rollcall.server.diagnosis.why.NodeFindings;
import io.rollcall.server.diagnosis.why.PastEvent;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WhyCommandTest {
    private static List<String> lines(CommandRun run) {
        return run.out()
                .lines()
                .map(line -> line.replaceAll("\\b[0-9]+ s\\b", "Ns").replaceAll("[0-9-]{10}T[0-9:]{8}Z", "TIME"))
                .toList();
    }

    /** Runs a command a second after the last change, so that the events have an order in time. */
    private static CommandRun later(LocalNode node, String... arguments) {
        node.pass(Duration.ofSeconds(1));
        return CommandRun.at(node, arguments);
    }

    @Test
    void an_override_and_a_cancel_are_explained_with_the_next_step() {
        try (LocalNode node = new LocalNode("name=a")) {
            node.register(Instances.up("SHOP", "Bob's"));
            later(node, "override", "shop", "Bob's", "out-of-service");
            CommandRun run = later(node, "why", "shop", "Bob's");
            later(node, "cancel", "shop", "Bob's");
            CommandRun gone = later(node, "why", "shop", "Bob's");

            assertThat(run.code()).isZero();
            assertThat(lines(run))
                    .containsExactly(
                            "SHOP Bob's receives no traffic from most clients, because it is out of service:"
                                    + " 127.0.0.1 set out of service Ns ago, and the instance says up.",
                            "End the drain: rollcall undrain SHOP 'Bob'\\''s'",
                            "How callers reach it:",
                            "- Spring with Eureka's client or Rollcall's starter calls Bob's.example:8080.",
                            "- Nacos, DNS and the Consul catalog give 10.0.0.1:8080.",
                            "- No node that responded knows where it registered from.",
                            "- If calls fail, set eureka.instance.ip-address to an address that callers reach, and"
                                    + " eureka.instance.prefer-ip-address=true. The starter also has both below"
                                    + " spring.cloud.rollcall.instance.",
                            "At node a now:",
                            "- It was registered Ns ago, and sent a heartbeat Ns ago. Without another one, it expires in Ns.",
                            "What happened:",
                            "- TIME at a: registered",
                            "- TIME at a: was set to OUT_OF_SERVICE, by 127.0.0.1");
            assertThat(gone.code()).isEqualTo(1);
            assertThat(lines(gone))
                    .startsWith("SHOP Bob's is not registered. Ns ago, it was deregistered, by 127.0.0.1.")
                    .endsWith("- TIME at a: was deregistered, by 127.0.0.1");
        }
    }

    @Test
    void an_application_is_explained_by_the_instances_that_came_and_went() {
        try (LocalNode node = new LocalNode("name=a")) {
            node.register(Instances.up("SHOP", "s-1"));
            node.register(Instances.up("SHOP", "s-2"));
            later(node, "override", "shop", "s-1", "down");
            later(node, "cancel", "shop", "s-2");

            CommandRun run = later(node, "why", "shop");
            CommandRun mistyped = later(node, "why", "shops");
            later(node, "cancel", "shop", "s-1");
            CommandRun gone = later(node, "why", "shop", "--json");

            assertThat(run.code()).isZero();
            assertThat(lines(run))
                    .containsExactly(
                            "SHOP is unavailable: 0 of 1 up, 1 down.",
                            "It has lost 2 instances since TIME, Ns ago.",
                            "All lost instances were on host 10.0.0.1.",
                            "No known client asks for it by name.",
                            "Lost instances:",
                            "- TIME: s-1 (10.0.0.1:8080, s-1.example) was set to DOWN",
                            "- TIME: s-2 (10.0.0.1:8080, s-2.example) was deregistered",
                            "Next: Clients deregister when they stop. Start the instances again.",
                            "If it need not run any more: rollcall retire SHOP",
                            "If outages.required has its name, remove it there first. For a job, use outages.optional.",
                            "SHOP at node a now:",
                            "- Instances: 1 listed; 1 down.",
                            "Recent changes:",
                            "- TIME at a: s-1 registered",
                            "- TIME at a: s-2 registered",
                            "- TIME at a: s-1 (10.0.0.1:8080) was set to DOWN, by 127.0.0.1",
                            "- TIME at a: s-2 (10.0.0.1:8080) was deregistered, by 127.0.0.1",
                            "All about one instance: rollcall why SHOP ID");
            assertThat(mistyped.out()).contains("did you mean SHOP?");
            assertThat(gone.code()).isEqualTo(1);
            assertThat(gone.json().path("events").findValuesAsText("id"))
                    .containsExactly("s-1", "s-2", "s-1", "s-2", "s-1");
        }
    }

    @Test
    void every_node_is_asked_and_one_that_knows_the_instance_suffices() {
        String closed = "http://127.0.0.1:" + Ports.refusing();
        try (LocalNode a = new LocalNode("name=a");
                LocalNode b = new LocalNode("name=b")) {
            b.register(Instances.up("SHOP", "s-1").withStatus(InstanceStatus.DOWN));
            String all = String.join(",", closed, a.url(), b.url());

            CommandRun run = CommandRun.of("why", "SHOP", "s-1", "--json", "--at", all);
            CommandRun missing = CommandRun.of("why", "SHOP", "s-2", "--at", b.url());

            JsonNode answer = run.json();
            assertThat(run.code()).isZero();
            assertThat(answer.path("cause").asText())
                    .startsWith("is missing at node a.")
                    .contains("it is down, as the instance says itself");
            assertThat(answer.at("/nodes").findValuesAsText("known")).containsExactly("false", "true");
            assertThat(answer.at("/nodes/0/story/1").asText())
                    .contains("has recorded no event of it. The node started");
            assertThat(answer.at("/events/0/event").asText()).isEqualTo("REGISTERED");
            assertThat(answer.at("/notAsked/0").asText()).contains("cannot connect to " + closed);
            assertThat(missing.code()).isEqualTo(1);
            assertThat(missing.out()).contains("no node remembers it", "did you mean s-1?");
        }
    }

    @Test
    void the_node_that_made_a_change_tells_its_time_and_author() {
        String event = """
                {"at":"2026-01-01T00:00:0%sZ","event":"STATUS_SET","says":"was set to DOWN","by":%s,"node":"b",
                 "write":%s,"times":1}""";
        String history = "{\"node\":\"%s\",\"since\":\"2026-01-01T00:00:00Z\",\"events\":[%s]}";
        List<PastEvent> past = PastEvent.merged(Stream.of(
                read(HistoryDocument.class, history.formatted("a", event.formatted(5, "null", "\"b@1:7\""))),
                read(
                        HistoryDocument.class,
                        history.formatted(
                                "b",
                                event.formatted(3, "\"ops\\u001b[31m\"", "\"b@1:7\"") + ","
                                        + event.formatted(4, "null", "null")))));

        assertThat(past.stream().map(PastEvent::line))
                .containsExactly(
                        "2026-01-01T00:00:03Z at b: was set to DOWN, by ops?[31m",
                        "2026-01-01T00:00:04Z at b: was set to DOWN");
    }

    @Test
    void an_expired_instance_is_explained_by_what_holds_it() {
        InstanceFacts facts = new InstanceFacts(
                read(InstanceDocument.class, "{'mode':'ephemeral','status':'UP','stated':'UP','instance':{}}"),
                read(ListedInstance.class, "{'mode':'ephemeral'}", """
                        {"registeredAt":"2026-01-01T00:00:00Z","renewedSecondsAgo":300,"leaseSecondsLeft":0,"held":true}"""));
        ProtectionDocument protection = read(ProtectionDocument.class, """
                {"reason":"too many at once","silentNodes":[
                  {"reason":"node b is silent","held":[{"app":"SHOP","id":"s-1"}]}]}""");

        assertThat(InstanceStory.ofKnown(new InstanceKey("SHOP", "s-1"), facts, protection, null, Instant.EPOCH))
                .contains(
                        "It has sent no heartbeat for 5 min, and its lease has expired. It is still listed: node b is silent.");
        assertThat(InstanceStory.ofKnown(new InstanceKey("SHOP", "s-2"), facts, protection, null, Instant.EPOCH))
                .contains(
                        "It has sent no heartbeat for 5 min, and its lease has expired. It is still listed: too many at once.");
        assertThat(Diagnosis.ofListed(new InstanceKey("SHOP", "s-1"), facts, List.of(), List.of(), Instant.EPOCH)
                        .next())
                .isEqualTo("See whether its process runs. If it does not: rollcall cancel SHOP s-1");
    }

    @Test
    void the_node_that_keeps_the_lease_is_believed_when_it_holds_an_expired_instance() {
        String listed =
                "{\"registeredAt\":\"2026-01-01T00:00:00Z\",\"renewedSecondsAgo\":%s,\"vouchedBy\":%s,\"held\":%s}";
        InstanceKey key = new InstanceKey("SHOP", "s-1");
        WhyReport report = WhyReport.of(
                key,
                List.of(
                        findings("a", listed.formatted(0, "\"b\"", false)),
                        findings("b", listed.formatted(300, null, true))),
                List.of(),
                List.of(),
                Instant.EPOCH);

        assertThat(report.explanation().diagnosis().cause())
                .isEqualTo("is still listed, although it has sent no heartbeat for 5 min");
    }

    @Test
    void a_weight_that_another_node_set_after_the_cancel_is_not_the_cause(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            InstanceKey key = cluster.node("a").register("SHOP", "s-1");
            cluster.passSecond();
            cluster.isolate(cluster.member("b"));
            cluster.node("a").cancel(key);
            cluster.passSecond();
            CommandRun.at(cluster.node("b"), "set", "SHOP", "s-1", "--weight", "2")
                    .expect(0);
            cluster.heal();
            cluster.time.pass(Duration.ofSeconds(20));

            assertThat(CommandRun.at(cluster.node("a"), "why", "SHOP", "s-1").out())
                    .startsWith("SHOP s-1 is not registered. 21 s ago, it was deregistered")
                    .contains("weight");
        }
    }

    private static NodeFindings findings(String node, String listed) {
        InstanceFacts facts = new InstanceFacts(
                read(InstanceDocument.class, "{'mode':'ephemeral','status':'UP','stated':'UP','instance':{}}"),
                read(ListedInstance.class, "{'mode':'ephemeral'}", listed));
        return new NodeFindings(node, Optional.of(facts), "", List.of(), null, List.of());
    }

    @Test
    void a_missing_instance_may_be_hidden_or_behind_a_missing_link() {
        ClusterDocument cluster = read(ClusterDocument.class, "{'node':'a','configuration':{}}", """
                {"nodes":[{"name":"a","hidden":0},{"name":"b","hidden":4}],
                 "mesh":{"missing":[{"what":"http://c:1","look":"the key peers of node a"}]}}""");

        assertThat(InstanceStory.ofMissing(cluster))
                .contains(
                        "Node b is silent or has stopped, and 4 of its instances are hidden. This may be one of them.",
                        "The link to http://c:1 is missing, so an instance that registered there may be unknown here."
                                + " Look at the key peers of node a.");
    }
}
