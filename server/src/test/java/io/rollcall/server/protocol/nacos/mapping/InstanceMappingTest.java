package io.rollcall.server.protocol.nacos.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Labels;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Json;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.Endpoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each row of the mapping in docs/nacos.md. */
class InstanceMappingTest {
    private static final ServiceName ORDERS = new ServiceName("", "orders");
    private static final Instance EUREKA = Instance.of("orders", "one", "host.example", "10.0.0.1", new Port(80, true));

    private static NacosInstance nacos(String more) {
        String json = "{'ip':'10.0.0.1','port':80" + (more.isEmpty() ? "" : "," + more) + "}";
        return NacosJson.read(Fields.parse(json.replace('\'', '"').getBytes(UTF_8)));
    }

    private static Instance registered(String more) {
        return InstanceMapping.toRegistry(ORDERS, nacos(more));
    }

    private static NacosInstance seen(Instance instance) {
        Lease lease = Lease.permanent(instance.key(), 0, 0);
        Endpoint shown = Endpoint.of(new LiveInstance(
                instance.key(),
                InstanceKind.PERSISTENT,
                EncodedInstance.of(instance),
                instance.status(),
                InstanceStatus.UNKNOWN,
                lease,
                0,
                ActionType.ADDED));
        NacosInstance seen = InstanceMapping.toNacos(shown).orElseThrow();
        assertThat(seen.ephemeral()).as("an entry without a lease").isFalse();
        return new NacosInstance(
                seen.ip(),
                seen.port(),
                seen.cluster(),
                seen.weight(),
                seen.healthy(),
                seen.enabled(),
                true,
                seen.metadata());
    }

    @ParameterizedTest
    @CsvSource({
        "orders, '', ORDERS, orders",
        "DEFAULT_GROUP@@orders, PAY, ORDERS, orders",
        "orders, PAY, PAY@@ORDERS, PAY@@orders",
        "pay@@Orders, '', PAY@@ORDERS, pay@@Orders",
        "providers:com.example.Shop::, '', PROVIDERS:COM.EXAMPLE.SHOP::, providers:com.example.Shop::"
    })
    void a_service_is_an_application_with_its_group_in_front(String name, String group, String app, String vip) {
        ServiceName service = ServiceName.parse(name, group);
        Instance instance = InstanceMapping.toRegistry(service, nacos(""));

        assertThat(instance.app()).isEqualTo(app);
        assertThat(instance.vips().plain()).isEqualTo(vip);
        assertThat(ServiceName.of(app, vip)).contains(service);
    }

    @Test
    void services_that_differ_only_in_case_are_one_application() {
        assertThat(new ServiceName("pay", "Orders").application())
                .isEqualTo(new ServiceName("PAY", "orders").application());
    }

    @Test
    void an_application_with_another_virtual_address_is_listed_in_lower_case() {
        assertThat(ServiceName.of("ORDERS", "shop,cart")).contains(ORDERS);
        assertThat(ServiceName.of("PAY@@ORDERS", null)).contains(new ServiceName("PAY", "orders"));
        assertThat(ServiceName.of("A@@B@@C", null)).isEmpty();
        assertThat(ServiceName.of("DEFAULT_GROUP@@ORDERS", null)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "PAY@@", "a@@b@@c", "dev/orders", "..", "a\nb"})
    void a_name_that_the_registry_cannot_hold_is_refused(String name) {
        assertThatThrownBy(() -> ServiceName.parse(name, "")).isInstanceOf(InvalidInstanceException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "'weight':2.5,'clusterName':'east','metadata':{'version':'7','a b':'<&>'}",
                "'healthy':false",
                "'metadata':{'secure':'true'}"
            })
    void a_nacos_client_reads_back_what_it_registered(String fields) {
        NacosInstance seen = seen(registered(fields));
        byte[] written = Json.write(json -> {
            json.writeStartObject();
            NacosJson.write(json, ORDERS.grouped(), seen);
            json.writeEndObject();
        });

        assertThat(NacosJson.read(Fields.parse(written))).isEqualTo(nacos(fields));
    }

    @Test
    void weight_and_cluster_become_metadata_and_the_cluster_a_part_of_the_id() {
        Instance instance = registered("'weight':2,'clusterName':'east','metadata':{'nacos.weight':'9','v':7}");

        assertThat(instance.id()).isEqualTo("10.0.0.1:80:east");
        assertThat(instance.hostName()).isEqualTo("10.0.0.1");
        assertThat(instance.metadata())
                .isEqualTo(
                        Map.of("v", "7", "nacos.weight", "2.0", "nacos.cluster", "east", "rollcall.protocol", "nacos"));
        assertThat(registered("").metadata()).containsOnlyKeys("rollcall.protocol");
    }

    @Test
    void the_instance_id_of_a_nacos_client_is_lost() {
        assertThat(registered("'instanceId':'mine'")).isEqualTo(registered(""));
        assertThat(registered("").id()).isEqualTo("10.0.0.1:80");
    }

    @Test
    void a_disabled_instance_and_the_weight_0_are_both_out_of_service() {
        assertThat(registered("'enabled':false").status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(registered("'weight':0").status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(registered("'healthy':false").status()).isEqualTo(InstanceStatus.DOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "UP,true,true",
        "DOWN,false,true",
        "STARTING,false,true",
        "UNKNOWN,false,true",
        "OUT_OF_SERVICE,false,false"
    })
    void five_statuses_become_two_flags(InstanceStatus status, boolean healthy, boolean enabled) {
        NacosInstance seen = seen(EUREKA.withStatus(status));

        assertThat(List.of(seen.healthy(), seen.enabled())).containsExactly(healthy, enabled);
    }

    @Test
    void host_name_second_port_links_and_labels_of_a_eureka_instance_are_lost() {
        Instance rich = EUREKA.withSecurePort(new Port(443, true))
                .withLabels(new Labels("sid", 2, "shops", "asg"))
                .withVips(new Vips("other", "other"));

        assertThat(seen(rich)).isEqualTo(nacos(""));
    }

    @Test
    void a_secure_port_is_marked_as_spring_cloud_alibaba_does() {
        Instance secure = registered("'metadata':{'secure':'true'}");

        assertThat(secure.port().enabled()).isFalse();
        assertThat(secure.securePort()).isEqualTo(new Port(80, true));
        assertThat(seen(secure.withMetadata(Map.of())).metadata()).isEqualTo(Map.of("secure", "true"));
    }

    @Test
    void a_zone_is_no_cluster_and_wrong_metadata_of_a_eureka_client_breaks_no_list() {
        Map<String, String> metadata =
                Map.of("zone", "east", "nacos.weight", "NaN", "nacos.cluster", "a,b", "@class", "x");

        assertThat(seen(EUREKA.withMetadata(metadata))).isEqualTo(nacos("'metadata':{'zone':'east'}"));
    }

    @Test
    void the_metadata_of_beats_sets_the_lease() {
        String beats = "'metadata':{'preserved.heart.beat.interval':'1000','preserved.heart.beat.timeout':'2500'}";

        assertThat(registered("").lease()).isEqualTo(new LeaseTerms(5, 15));
        assertThat(registered(beats).lease()).isEqualTo(new LeaseTerms(1, 3));
    }

    @Test
    void a_request_with_very_many_values_is_refused_before_it_fills_the_heap() {
        byte[] json = ("{\"a\":[" + "{},".repeat(60_000) + "{}]}").getBytes(UTF_8);

        assertThatThrownBy(() -> Fields.parseRequest(json)).hasMessageContaining("more than 100000");
    }

    @Test
    void parameters_may_have_metadata_in_both_forms() {
        for (String metadata : List.of("a=1,b=x=y", "{\"a\":1,\"b\":\"x=y\",\"c\":null}")) {
            assertThat(Fields.of(Map.of("metadata", metadata)).pairs("metadata"))
                    .isEqualTo(Map.of("a", "1", "b", "x=y"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'ip':''|ip is missing",
                "'ip':'a b'|ip 'a b'",
                "'port':null|port is missing",
                "'port':70000|port 70000",
                "'port':1.5|port is 1.5",
                "'weight':-1|weight -1",
                "'weight':'NaN'|weight NaN",
                "'healthy':'yes'|healthy is",
                "'clusterName':'a,b'|clusterName 'a,b'",
                "'metadata':[1]|metadata is [1]",
                "'metadata':{'':'x'}|without a name",
                "'metadata':{'a':'\\u0001'}|metadata.a has U+0001",
                "'metadata':{'preserved.heart.beat.timeout':'soon'}|preserved.heart.beat.timeout is 'soon'"
            })
    void a_wrong_field_is_named(String field, String message) {
        assertThatThrownBy(() -> registered(field)).hasMessageContaining(message);
    }
}
