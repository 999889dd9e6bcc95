package io.rollcall.server.system.clients.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.netflix.appinfo.AmazonInfo;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.system.clients.spring.SpringClient.Transport;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rollcall corrects instances that an unmodified Spring client could otherwise not parse or find. */
@Tag("system")
class OddInstancesSpringIT {
    /** Registration of an EC2 instance by hudl/fargo: a data centre named Amazon without its class. */
    private static final String GO = """
            <instance><instanceId>go-1</instanceId><app>GO</app><hostName>gopher</hostName><ipAddr>192.0.2.6</ipAddr>\
            <vipAddress>go</vipAddress><status>UP</status><dataCenterInfo><name>Amazon</name><metadata>\
            <instance-id>i-01</instance-id><ami-id>ami-01</ami-id></metadata></dataCenterInfo></instance>""";

    @Test
    void the_spring_client_reads_a_go_client_in_ec2_and_finds_a_persistent_entry(@TempDir Path folder) {
        try (RollcallProcess server = new RollcallProcess("data-dir=" + folder).started()) {
            server.send("POST", "/eureka/apps/GO", GO, "Content-Type", "application/xml")
                    .expect(204);
            try (SpringClient client = SpringClient.start(server.serviceUrl(), "odd-reader", Transport.REST_TEMPLATE)) {
                Eventually.until(() -> client.statusOf("GO", "go-1").equals("UP"));
                assertThat(client.eureka()
                                .getApplication("GO")
                                .getByInstanceId("go-1")
                                .getDataCenterInfo())
                        .isInstanceOfSatisfying(
                                AmazonInfo.class,
                                amazon -> assertThat(amazon.getMetadata()).containsEntry("ami-id", "ami-01"));

                String db =
                        "{\"instance\":{\"hostName\":\"db.example\",\"ipAddr\":\"127.0.0.1\",\"port\":{\"$\":5432,\"@enabled\":\"true\"}}}";
                Eventually.asserted(() -> server.putJson("/api/v1/instances/ORDERS-DB/db-1?ephemeral=false", db)
                        .expect(200));
                Eventually.until(
                        () -> !client.discovery().getInstances("orders-db").isEmpty());
            }
        }
    }
}
