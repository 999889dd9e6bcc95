package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade and its reversal: nodes of the first release and of this version have the same instances. */
@Tag("system")
class BesideTheFirstReleaseIT {
    private static final String PLAIN_CLASS = "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo";
    private static final String AMAZON_CLASS = "com.netflix.appinfo.AmazonInfo";

    /**
     * Registration of an EC2 instance by hudl/fargo. The first release stores it in a mixed form and loses the
     * metadata.
     */
    private static final String GO =
            """
            <instance><instanceId>%1$s</instanceId><app>GO</app><hostName>h1</hostName><ipAddr>10.0.0.1</ipAddr>\
            <status>UP</status><port enabled="true">8201</port><vipAddress>go</vipAddress><dataCenterInfo>\
            <name>Amazon</name><metadata><ami-id>ami-01</ami-id></metadata></dataCenterInfo></instance>""";

    private static final String ODD =
            """
            {"instance":{"instanceId":"odd-1","app":"ODD","hostName":"h1","ipAddr":"10.0.0.1","status":"up",\
            "port":{"$":8201.0,"@enabled":true},"securePort":{"$":-1,"@enabled":"false"},"countryId":"US",\
            "leaseInfo":{"renewalIntervalInSecs":9e1,"durationInSecs":299.5},"lastDirtyTimestamp":1700000000000.25,\
            "metadata":{"net":{"ip":"10.0.0.9"}},"dataCenterInfo":{"@class":"%s","name":"Amazon",\
            "metadata":{"ami-id":"ami-01"}}}}"""
                    .formatted(PLAIN_CLASS);

    @TempDir
    Path folder = Path.of(".");

    private static int send(RollcallProcess node, String method, String path, String type, String body) {
        return node.eureka().send(method, path, body, "Content-Type", type).status();
    }

    /** Returns an instance from a node's full list; a missing node if it is not listed. */
    private static JsonNode shown(RollcallProcess node, String id) {
        JsonNode all = node.eureka().json("apps");
        return all.findParents("instanceId").stream()
                .filter(instance -> instance.path("instanceId").asText().equals(id))
                .findFirst()
                .orElse(all.path("none"));
    }

    private static String dataCenterClass(RollcallProcess node, String id) {
        return shown(node, id).at("/dataCenterInfo/@class").asText();
    }

    private static void assertPlain(JsonNode odd) {
        assertThat(odd.path("status").asText()).isEqualTo("UP");
        assertThat(odd.at("/port/$").toString()).isEqualTo("8201");
        assertThat(odd.at("/securePort/$").toString()).isEqualTo("0");
        assertThat(odd.path("countryId").toString()).isEqualTo("1");
        assertThat(odd.at("/leaseInfo/durationInSecs").toString()).isEqualTo("300");
        assertThat(odd.path("lastDirtyTimestamp").asText()).isEqualTo("1700000000000");
        assertThat(odd.at("/metadata/net").asText()).isEqualTo("{\"ip\":\"10.0.0.9\"}");
        assertThat(odd.at("/dataCenterInfo/@class").asText()).isEqualTo(AMAZON_CLASS);
        assertThat(odd.at("/dataCenterInfo/metadata/ami-id").asText()).isEqualTo("ami-01");
    }

    @Test
    void an_old_and_a_new_node_show_each_others_instances_including_unusual_ones() {
        try (ProcessCluster cluster = new ProcessCluster(folder)) {
            RollcallProcess old = cluster.a.of(RollcallJar.FIRST);
            RollcallProcess now = cluster.b;
            cluster.nodes.remove(cluster.c);
            cluster.with("peers=" + old.url() + "," + now.url()).start();

            Eventually.until(() -> send(now, "POST", "apps/ODD", "application/json", ODD) == 204);
            Eventually.until(() -> send(old, "POST", "apps/GO", "application/xml", GO.formatted("go-old")) == 204);
            assertThat(send(now, "POST", "apps/GO", "application/xml", GO.formatted("go-now")))
                    .isEqualTo(204);

            Eventually.until(
                    () -> shown(old, "go-now").isObject() && shown(old, "odd-1").isObject());
            Eventually.until(() -> shown(now, "go-old").isObject());

            assertPlain(shown(old, "odd-1"));
            assertPlain(shown(now, "odd-1"));
            assertThat(dataCenterClass(old, "go-now")).isEqualTo(AMAZON_CLASS);
            assertThat(dataCenterClass(old, "go-old"))
                    .as("the fault that the new node corrects")
                    .isEqualTo(PLAIN_CLASS);
            assertThat(dataCenterClass(now, "go-old")).isEqualTo(AMAZON_CLASS);

            // The nodes must store the same bytes for every record. Otherwise each would repair the other forever.
            for (RollcallProcess node : List.of(old, now)) {
                Eventually.asserted(
                        () -> assertThat(node.cluster().path("peers").findValuesAsText("result"))
                                .contains("equal"));
            }
        }
    }

    @Test
    @LongRun
    void an_upgrade_and_a_rollback_of_three_nodes_fail_no_request() {
        try (ProcessCluster cluster =
                        new ProcessCluster(folder).of(RollcallJar.FIRST).start();
                Traffic traffic = Traffic.steady(50, cluster.nodes);
                Watch watch = Watch.ofEveryList(cluster.nodes, traffic.ids())) {
            for (RollcallJar next : List.of(RollcallJar.CURRENT, RollcallJar.FIRST)) {
                cluster.of(next).roll();
                traffic.assertNoErrors(cluster::output);
                watch.assertNothingLost(cluster::output);
            }
        }
    }

    @Test
    void each_release_reads_the_persistent_entries_of_the_other() {
        String[] settings = {"name=a", "data-dir=" + folder.resolve("data")};
        String db = InstanceBody.smallest("DB", "db-1").json();
        try (RollcallProcess old =
                new RollcallProcess(settings).of(RollcallJar.FIRST).started()) {
            persist(old, "GO", "application/xml", GO.formatted("go-old"));
            persist(old, "DB", "application/json", db);
            assertThat(dataCenterClass(old, "go-old")).isEqualTo(PLAIN_CLASS);
            assertThat(shown(old, "db-1").has("vipAddress")).isFalse();
            old.stop();
        }
        try (RollcallProcess now = new RollcallProcess(settings).started()) {
            Eventually.until(() -> shown(now, "db-1").isObject());
            assertThat(dataCenterClass(now, "go-old")).isEqualTo(AMAZON_CLASS);
            assertThat(shown(now, "db-1").path("vipAddress").asText()).isEqualTo("DB");
            persist(now, "ODD", "application/json", ODD);
            now.stop();
        }
        try (RollcallProcess old =
                new RollcallProcess(settings).of(RollcallJar.FIRST).started()) {
            Eventually.until(() -> shown(old, "odd-1").isObject());
            assertPlain(shown(old, "odd-1"));
            assertThat(dataCenterClass(old, "go-old"))
                    .as("its own bytes, as it wrote them")
                    .isEqualTo(PLAIN_CLASS);
        }
    }

    private static void persist(RollcallProcess node, String app, String type, String body) {
        Eventually.until(() -> send(node, "POST", "apps/" + app + "?ephemeral=false", type, body) == 204);
    }
}
