package io.rollcall.server.system.clients.other;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.rollcall.server.conformance.Tree;
import io.rollcall.server.system.clients.ClientContract;
import io.rollcall.testkit.HttpAnswer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Requests of clients in other languages, and their requirements on the answers. The tests use plain HTTP because these
 * clients do not run on a JVM. Each test follows the source or the recorded traffic of one client.
 */
abstract class OtherClientShapesContract extends ClientContract {
    private static final String[] JSON = {"Accept", "application/json"};

    /** eureka-js-client needs minimal registrations, exact statuses, and numeric ports in deltas. */
    @Test
    void the_javascript_client_registers_renews_reads_and_cancels() {
        String body = """
                {"instance":{"app":"npm-app","instanceId":"npm-1","hostName":"npm-host","ipAddr":"127.0.0.1",\
                "port":{"$":8080,"@enabled":true},"vipAddress":"npm-vip","dataCenterInfo":{\
                "@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"MyOwn"},"status":"UP"}}""";
        String[] gzip = {"Accept", "application/json", "Accept-Encoding", "gzip, deflate"};

        // Its default path is that of a Netflix server.
        assertThat(wire.put("v2/apps/npm-app/npm-1").status())
                .as("a heartbeat that must make it register")
                .isEqualTo(404);
        wire.send("POST", "v2/apps/npm-app", body, "Content-Type", "application/json")
                .expect(204);
        assertThat(wire.put("v2/apps/npm-app/npm-1").expect(200).text()).isEmpty();

        HttpAnswer full = wire.get("v2/apps/", gzip);
        assertThat(full.mediaType()).isEqualTo("application/json");
        ClientReading.json(full);
        JsonNode known = ClientReading.instance(full.json(), "NPM-APP", "npm-1");
        assertThat(known.path("app").asText()).isEqualTo("NPM-APP");
        assertThat(known.path("vipAddress").asText()).isEqualTo("npm-vip");

        HttpAnswer delta = wire.get("v2/apps/delta", gzip);
        ClientReading.json(delta);
        assertThat(ClientReading.instance(delta.json(), "NPM-APP", "npm-1")
                        .path("actionType")
                        .asText())
                .isEqualTo("ADDED");

        wire.delete("v2/apps/npm-app/npm-1").expect(200);
        JsonNode gone = ClientReading.instance(wire.get("v2/apps/delta", gzip).json(), "NPM-APP", "npm-1");
        assertThat(gone.path("actionType").asText()).isEqualTo("DELETED");
        assertThat(gone.at("/port/$").isInt())
                .as("it finds the instance to drop by host name and numeric port")
                .isTrue();
    }

    /**
     * Steeltoe sends timestamps as text, encoded colons in ids and a charset in the media type, and needs exact
     * statuses.
     */
    @Test
    void the_dotnet_client_registers_renews_reads_and_cancels() {
        String[] headers = {"Accept", "application/json", "X-Discovery-AllowRedirect", "false"};
        String path = "apps/DOTNET/box%3Adotnet%3A5000";
        String body = """
                {"instance":{"instanceId":"box:dotnet:5000","app":"DOTNET","ipAddr":"192.0.2.8","sid":"na",
                "port":{"@enabled":"true","$":5000},"securePort":{"@enabled":"false","$":0},
                "homePageUrl":"http://box:5000/","vipAddress":"dotnet","secureVipAddress":"dotnet","countryId":1,
                "dataCenterInfo":{"@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"MyOwn"},
                "hostName":"box","status":"UP","overriddenStatus":"UNKNOWN","overriddenstatus":"UNKNOWN",
                "leaseInfo":{"renewalIntervalInSecs":30,"durationInSecs":90,"registrationTimestamp":"0",
                "lastRenewalTimestamp":"0","evictionTimestamp":"0","serviceUpTimestamp":"0"},
                "isCoordinatingDiscoveryServer":"false","metadata":{"a":"1"},
                "lastUpdatedTimestamp":"1700000000000","lastDirtyTimestamp":"1700000000000","actionType":"ADDED"}}""";

        wire.send("POST", "apps/DOTNET", body, with(headers, "Content-Type", "application/json; charset=utf-8"))
                .expect(204);
        wire.put(path + "?lastDirtyTimestamp=1700000000000", headers).expect(200);
        assertThat(wire.put(path + "?lastDirtyTimestamp=1700000000001", headers).status())
                .as("the server knows an older state and must ask for a registration")
                .isEqualTo(404);

        ClientReading.json(wire.get("apps", headers));
        ClientReading.json(wire.get("apps/delta", headers));
        HttpAnswer byVip = wire.get("vips/dotnet", headers);
        ClientReading.json(byVip);
        JsonNode known = ClientReading.instance(byVip.json(), "DOTNET", "box:dotnet:5000");
        assertThat(known.path("lastDirtyTimestamp").asLong()).isEqualTo(1_700_000_000_000L);
        assertThat(known.at("/leaseInfo/durationInSecs").asInt()).isEqualTo(90);

        wire.delete(path, headers).expect(200);
    }

    /** py_eureka_client writes JSON but reads only XML. It sends no Accept header, or one that accepts everything. */
    @Test
    void the_python_client_registers_renews_reads_and_cancels() {
        String path = "apps/PYTHON/box%3A192.0.2.5%3Apython%3A9090";
        String body = """
                {"instance": {"instanceId": "box:192.0.2.5:python:9090", "hostName": "box", "app": "PYTHON",
                "ipAddr": "192.0.2.5", "status": "UP", "overriddenstatus": "UNKNOWN",
                "port": {"$": 9090, "@enabled": "true"}, "securePort": {"$": 9443, "@enabled": "false"},
                "countryId": 1, "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo",
                "name": "MyOwn"}, "leaseInfo": {"renewalIntervalInSecs": 30, "durationInSecs": 90,
                "registrationTimestamp": 0, "lastRenewalTimestamp": 0, "evictionTimestamp": 0,
                "serviceUpTimestamp": 0}, "metadata": {"zone": "z1"}, "homePageUrl": "http://box:9090/",
                "statusPageUrl": "", "healthCheckUrl": "", "secureHealthCheckUrl": "", "vipAddress": "python",
                "secureVipAddress": "python", "lastUpdatedTimestamp": "1700000000000",
                "lastDirtyTimestamp": "1700000000000", "isCoordinatingDiscoveryServer": "false"}}""";
        String[] headers = {"Accept-Encoding", "gzip, deflate"};
        String[] newer = with(headers, "Accept", "*/*");

        wire.send("POST", "apps/PYTHON", body, with(headers, "Content-Type", "application/json"))
                .expect(204);
        wire.put(path + "?status=UP&lastDirtyTimestamp=1700000000000", headers).expect(200);
        wire.put(path + "?status=UP&lastDirtyTimestamp=1700000000000&overriddenstatus=UNKNOWN", newer)
                .expect(200);

        for (String[] asked : List.of(headers, newer)) {
            for (String list : List.of("apps/", "apps/delta", "vips/python", "svips/python")) {
                ClientReading.xml(wire.get(list, asked), "applications");
            }
            ClientReading.xml(wire.get("apps/PYTHON", asked), "application");
            ClientReading.xml(wire.get(path, asked), "instance");
        }

        String before = deltaVersion();
        wire.put(path + "/status?value=OUT_OF_SERVICE&lastDirtyTimestamp=1700000000000", headers)
                .expect(200);
        await("a delta it would otherwise skip").until(() -> !deltaVersion().equals(before));
        wire.delete(path + "/status?lastDirtyTimestamp=1700000000000", headers).expect(200);
        wire.delete(path, headers).expect(200);
        wire.put(path + "?status=UP&lastDirtyTimestamp=1700000000000", headers).expect(404);
    }

    /** fargo uses XML by default, with elements for empty values and a data centre without its class. */
    @Test
    void the_go_client_registers_renews_reads_and_cancels_with_xml() {
        String[] xml = {"Content-Type", "application/xml", "Accept", "application/xml"};
        String body = """
                <instance><instanceId>go-1</instanceId><hostName>gopher</hostName><app>GO</app>\
                <ipAddr>192.0.2.6</ipAddr><vipAddress>go</vipAddress><secureVipAddress>go</secureVipAddress>\
                <status>UP</status><overriddenstatus></overriddenstatus><homePageUrl></homePageUrl>\
                <statusPageUrl></statusPageUrl><healthCheckUrl></healthCheckUrl><countryId>0</countryId>\
                <dataCenterInfo><name>MyOwn</name><metadata></metadata></dataCenterInfo>\
                <leaseInfo><renewalIntervalInSecs>0</renewalIntervalInSecs><durationInSecs>90</durationInSecs>\
                <registrationTimestamp>0</registrationTimestamp><lastRenewalTimestamp>0</lastRenewalTimestamp>\
                <evictionTimestamp>0</evictionTimestamp><serviceUpTimestamp>0</serviceUpTimestamp></leaseInfo>\
                <metadata></metadata><port enabled="true">6060</port><securePort enabled="false">0</securePort>\
                </instance>""";

        assertThat(wire.get("apps/GO/go-1", xml).status())
                .as("it registers only what is unknown")
                .isEqualTo(404);
        wire.send("POST", "apps/GO", body, xml).expect(204);
        HttpAnswer own = wire.get("apps/GO/go-1", xml);
        ClientReading.xml(own, "instance");
        Tree.Branch instance = Tree.of(own).branch("instance");
        assertThat(instance.branch("port").text("$")).isEqualTo("6060");
        assertThat(instance.text("status")).isEqualTo("UP");

        wire.put("apps/GO/go-1").expect(200);
        wire.put("apps/GO/go-1/metadata?color=blue").expect(200);
        assertThat(Tree.of(wire.get("apps/GO/go-1", xml))
                        .branch("instance")
                        .branch("metadata")
                        .text("color"))
                .isEqualTo("blue");
        wire.put("apps/GO/go-1/status?value=OUT_OF_SERVICE").expect(200);

        ClientReading.xml(wire.get("apps", xml), "applications");
        ClientReading.xml(wire.get("vips/go", xml), "applications");
        ClientReading.xml(wire.get("vips/nobody-has-it", xml), "applications");
        wire.delete("apps/GO/go-1").expect(200);
    }

    /** fargo with JSON sends ports as text, and the class of the data centre after its name. */
    @Test
    void the_go_client_registers_renews_reads_and_cancels_with_json() {
        String[] json = with(JSON, "Content-Type", "application/json");
        String body = """
                {"instance":{"instanceId":"go-2","hostName":"gopher","app":"GO-JSON","ipAddr":"192.0.2.6",\
                "vipAddress":"go-json","secureVipAddress":"go-json","status":"UP","overriddenstatus":"",\
                "homePageUrl":"","statusPageUrl":"","healthCheckUrl":"","countryId":0,\
                "dataCenterInfo":{"name":"MyOwn","@class":"com.netflix.appinfo.MyDataCenterInfo"},\
                "leaseInfo":{"renewalIntervalInSecs":0,"durationInSecs":90,"registrationTimestamp":0,\
                "lastRenewalTimestamp":0,"evictionTimestamp":0,"serviceUpTimestamp":0},"metadata":{},\
                "port":{"$":"6060","@enabled":"true"},"securePort":{"$":"0","@enabled":"false"}}}""";

        wire.get("apps/GO-JSON/go-2", json).expect(404);
        wire.send("POST", "apps/GO-JSON", body, json).expect(204);
        HttpAnswer own = wire.get("apps/GO-JSON/go-2", json).expect(200);
        assertThat(own.json().at("/instance/port/$").asInt()).isEqualTo(6060);
        assertThat(own.json().at("/instance/port/@enabled")).isEqualTo(TextNode.valueOf("true"));
        assertThat(wire.get("apps/GO-JSON", json)
                        .json()
                        .at("/application/instance")
                        .isArray())
                .isTrue();

        ClientReading.json(wire.get("apps", json));
        ClientReading.json(wire.get("vips/go-json", json));
        HttpAnswer nobody = wire.get("vips/nobody-has-it", json).expect(200);
        assertThat(nobody.json().at("/applications/application").isArray()).isTrue();
        assertThat(nobody.json().at("/applications/application")).isEmpty();
        wire.put("apps/GO-JSON/go-2").expect(200);
        wire.delete("apps/GO-JSON/go-2").expect(200);
    }

    private String deltaVersion() {
        return Tree.of(wire.get("apps/delta")).branch("applications").text("versions__delta");
    }

    private static String[] with(String[] headers, String name, String value) {
        List<String> all = new ArrayList<>(List.of(headers));
        all.add(name);
        all.add(value);
        return all.toArray(String[]::new);
    }
}
