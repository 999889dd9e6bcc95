package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Vips;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each route accepts the unusual registrations that Eureka accepts, and all formats show the regular form. */
class OddRegistrationsTest {

    private static final String ODD_INSTANCE = """
            {"instanceId":"o-1","app":"ODD","hostName":"h1","ipAddr":"10.0.0.1","status":"Up",
             "port":{"$":"8201.0","@enabled":true},"securePort":{"$":-1,"@enabled":"false"},"countryId":"US",
             "leaseInfo":{"renewalIntervalInSecs":9e1,"durationInSecs":299.5},
             "lastDirtyTimestamp":1700000000000.25,
             "metadata":{"net":{"ip":["10.0.0.9","10.0.0.8"],"if":{"mtu":"1500"}},"zone":"z1"},
             "dataCenterInfo":{"@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"Amazon",
               "metadata":{"instance-id":"i-01","ami-id":"ami-01"}}}""";

    private static final String ODD_JSON = "{\"instance\":" + ODD_INSTANCE + "}";
    private static final String ODD_BATCH =
            "{\"replicationList\":[{\"appName\":\"ODD\",\"id\":\"o-1\",\"action\":\"Register\","
                    + "\"lastDirtyTimestamp\":1700000000000.25,\"instanceInfo\":" + ODD_INSTANCE + "}]}";

    private static final String ODD_XML = """
            <instance><instanceId>o-1</instanceId><app>ODD</app><hostName>h1</hostName><ipAddr>10.0.0.1</ipAddr>
            <status>up</status><port enabled="true">8201.0</port><securePort enabled="false">-1</securePort>
            <countryId>US</countryId><leaseInfo><renewalIntervalInSecs>9e1</renewalIntervalInSecs>
            <durationInSecs>299.5</durationInSecs></leaseInfo><lastDirtyTimestamp>1700000000000.25</lastDirtyTimestamp>
            <metadata><net><ip>10.0.0.9</ip><ip>10.0.0.8</ip><if><mtu>1500</mtu></if></net><zone>z1</zone></metadata>
            <dataCenterInfo><name>Amazon</name>
            <metadata><instance-id>i-01</instance-id><ami-id>ami-01</ami-id></metadata></dataCenterInfo></instance>""";

    @AutoClose
    private final LocalNode node = new LocalNode().trustingEurekaServers();

    /** The routes by which an instance can arrive. */
    enum Way {
        FAST_LANE("POST", "/eureka/apps/ODD", "application/json", ODD_JSON),
        RESOURCE("POST", "/eureka/apps/ODD", "application/json;charset=UTF-8", ODD_JSON),
        XML("POST", "/eureka/apps/ODD", "application/xml", ODD_XML),
        BATCH_OF_A_PEER("POST", "/eureka/peerreplication/batch/", "application/json", ODD_BATCH),
        NATIVE("PUT", "/api/v1/instances/ODD/o-1?ephemeral=true", "application/json", ODD_JSON),
        PERSISTENT("PUT", "/api/v1/instances/ODD/o-1?ephemeral=false", "application/json", ODD_JSON);

        private final String method;
        private final String path;
        private final String type;
        private final String body;

        Way(String method, String path, String type, String body) {
            this.method = method;
            this.path = path;
            this.type = type;
            this.body = body;
        }

        HttpAnswer send(LocalNode node, String removed) {
            return node.send(method, path, body.replace(removed, ""), "Content-Type", type);
        }
    }

    @ParameterizedTest
    @EnumSource
    void an_unusual_registration_is_served_in_the_regular_form_whatever_its_route(Way way) {
        HttpAnswer answer = way.send(node, "");
        assertThat(answer.status()).as(answer.text()).isIn(200, 204);
        assertThat(node.plainRegistrations()).isEqualTo(way == Way.FAST_LANE ? 1 : 0);

        JsonNode shown = node.json("/eureka/apps").at("/applications/application/0/instance/0");
        assertThat(shown.path("status").asText()).isEqualTo("UP");
        assertThat(shown.path("port").toString()).isEqualTo("{\"$\":8201,\"@enabled\":\"true\"}");
        assertThat(shown.path("securePort").toString()).isEqualTo("{\"$\":0,\"@enabled\":\"false\"}");
        assertThat(shown.path("countryId").toString()).isEqualTo("1");
        assertThat(shown.at("/leaseInfo/renewalIntervalInSecs").toString()).isEqualTo("90");
        assertThat(shown.at("/leaseInfo/durationInSecs").toString()).isEqualTo("300");
        assertThat(shown.path("lastDirtyTimestamp").asText()).isEqualTo("1700000000000");
        assertThat(shown.at("/metadata/net").asText())
                .isEqualTo("{\"ip\":[\"10.0.0.9\",\"10.0.0.8\"],\"if\":{\"mtu\":\"1500\"}}");
        assertThat(shown.at("/metadata/zone").asText()).isEqualTo("z1");
        assertThat(shown.path("dataCenterInfo").toString())
                .isEqualTo("{\"@class\":\"com.netflix.appinfo.AmazonInfo\",\"name\":\"Amazon\","
                        + "\"metadata\":{\"instance-id\":\"i-01\",\"ami-id\":\"ami-01\"}}");
        assertThat(node.get("/eureka/apps", "Accept", "application/json", "X-Eureka-Accept", "compact")
                        .json()
                        .at("/applications/application/0/instance/0/dataCenterInfo")
                        .toString())
                .isEqualTo("{\"@class\":\"com.netflix.appinfo.AmazonInfo\",\"name\":\"Amazon\","
                        + "\"metadata\":{\"instance-id\":\"i-01\"}}");
        assertThat(node.get("/eureka/apps").text())
                .contains("<dataCenterInfo class=\"com.netflix.appinfo.AmazonInfo\">", "<ami-id>ami-01</ami-id>");
    }

    @Test
    void a_later_metadata_update_keeps_the_cloud_metadata() {
        assertThat(Way.XML.send(node, "").status()).isEqualTo(204);

        node.put("/eureka/apps/ODD/o-1/metadata?color=blue").expect(200);

        JsonNode shown = node.json("/eureka/apps/ODD/o-1").path("instance");
        assertThat(shown.at("/metadata/color").asText()).isEqualTo("blue");
        assertThat(shown.at("/dataCenterInfo/metadata/ami-id").asText()).isEqualTo("ami-01");
    }

    @Test
    void a_cloud_instance_without_an_id_gets_the_id_of_its_machine_in_both_formats() {
        for (Way way : List.of(Way.XML, Way.FAST_LANE)) {
            way.send(node, way == Way.XML ? "<instanceId>o-1</instanceId>" : "\"instanceId\":\"o-1\",")
                    .expect(204);

            node.put("/eureka/apps/ODD/i-01").expect(200);
            node.delete("/eureka/apps/ODD/i-01").expect(200);
        }
    }

    @Test
    void a_persistent_entry_without_a_virtual_address_is_found_by_the_name_of_its_application() {
        InstanceBody plain = InstanceBody.empty().with("hostName", "db").with("ipAddr", "10.0.0.5");
        for (InstanceBody blank : List.of(plain, plain.with("vipAddress", ""))) {
            node.putJson("/api/v1/instances/DB/db-1?ephemeral=false", blank).expect(200);

            for (String path : List.of("/eureka/apps", "/eureka/apps/delta", "/eureka/vips/DB")) {
                assertThat(node.json(path)
                                .at("/applications/application/0/instance/0/vipAddress")
                                .asText())
                        .as(path)
                        .isEqualTo("DB");
            }
            assertThat(node.get("/eureka/apps/DB/db-1").text()).contains("<vipAddress>DB</vipAddress>");
        }
    }

    @Test
    void explicit_virtual_addresses_and_those_of_ephemeral_instances_do_not_change() {
        node.persist(LocalNode.instance("DB", "db-1").withVips(new Vips("store", "s")));
        assertThat(Way.FAST_LANE.send(node, "").status()).isEqualTo(204);

        assertThat(node.json("/eureka/apps/DB/db-1").at("/instance/vipAddress").asText())
                .isEqualTo("store");
        assertThat(node.json("/eureka/apps/ODD/o-1").path("instance").has("vipAddress"))
                .isFalse();
    }
}
