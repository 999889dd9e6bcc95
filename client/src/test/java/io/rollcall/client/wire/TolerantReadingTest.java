package io.rollcall.client.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Registrations as clients in other languages write them: Eureka takes them, and the plain form is what is kept. */
class TolerantReadingTest {
    private static final String PLAIN = "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo";

    private static String document(String... fields) {
        return "{\"instanceId\":\"i1\",\"app\":\"A\",\"hostName\":\"h1\",\"ipAddr\":\"10.0.0.1\",\"dataCenterInfo\":"
                + "{\"@class\":\"" + PLAIN + "\",\"name\":\"MyOwn\"}," + String.join(",", fields) + "}";
    }

    private static Instance registered(String instance) {
        return EurekaJson.readRegistration(EurekaJson.utf8("{\"instance\":" + instance + "}"), 42)
                .instance();
    }

    private static Instance read(String... fields) {
        return registered(document(fields));
    }

    @Test
    void whole_numbers_may_have_a_decimal_point_an_exponent_or_quotes() {
        Instance read = read(
                "\"port\":{\"$\":8080.0,\"@enabled\":true}",
                "\"securePort\":{\"$\":\"8443.0\",\"@enabled\":\"true\"}",
                "\"leaseInfo\":{\"renewalIntervalInSecs\":1e1,\"durationInSecs\":\"90.0\"}",
                "\"lastDirtyTimestamp\":1700000000000.75");

        assertThat(read.port()).isEqualTo(new Port(8080, true));
        assertThat(read.securePort()).isEqualTo(new Port(8443, true));
        assertThat(read.lease()).isEqualTo(new LeaseTerms(10, 90));
        assertThat(read.lastDirtyTimestamp()).isEqualTo(1_700_000_000_000L);
    }

    @Test
    void fractions_of_seconds_never_make_a_lease_shorter_than_it_was_asked_for() {
        assertThat(read("\"leaseInfo\":{\"renewalIntervalInSecs\":0.5,\"durationInSecs\":2.5}")
                        .lease())
                .isEqualTo(new LeaseTerms(1, 3));
    }

    @ParameterizedTest
    @CsvSource({
        "true, true",
        "'\"True\"', true",
        "1, true",
        "'\"1\"', true",
        "0, false",
        "false, false",
        "'\"no\"', false"
    })
    void a_port_is_enabled_by_true_and_by_1(String sent, boolean enabled) {
        assertThat(read("\"port\":{\"$\":80,\"@enabled\":" + sent + "}").port()).isEqualTo(new Port(80, enabled));
    }

    @Test
    void an_empty_value_counts_as_absent() {
        Instance read = read("\"securePort\":{\"$\":null,\"@enabled\":false}", "\"lastDirtyTimestamp\":\"\"");

        assertThat(read.securePort()).isEqualTo(new Port(0, false));
        assertThat(read.lastDirtyTimestamp()).as("the time of reading").isEqualTo(42);
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "70000, 0", "8443, 8443"})
    void the_number_of_a_port_that_is_not_in_use_does_not_cost_the_instance(long sent, int kept) {
        // The flag may follow the number.
        assertThat(read("\"securePort\":{\"$\":" + sent + ",\"@enabled\":\"false\"}")
                        .securePort())
                .isEqualTo(new Port(kept, false));
        assertThat(read("\"port\":{\"$\":" + sent + ",\"@enabled\":false}").port())
                .isEqualTo(new Port(kept, false));
    }

    @Test
    void a_port_in_use_that_is_out_of_range_is_refused_by_its_name_and_number() {
        assertThatThrownBy(() -> read("\"securePort\":{\"$\":-1,\"@enabled\":\"true\"}"))
                .isInstanceOf(InvalidInstanceException.class)
                .hasMessage("securePort -1 is out of range 0 to 65535");
    }

    @ParameterizedTest
    @CsvSource({"49, 49", "'\"49\"', 49", "49.0, 49", "'\"DE\"', 1", "'\"\"', 1", "99999999999, 1", "1e999999999, 1"})
    void a_country_that_is_no_number_is_1(String sent, int kept) {
        assertThat(read("\"countryId\":" + sent).labels().countryId()).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource({
        "up, UP",
        "Up, UP",
        "down, DOWN",
        "Out_Of_Service, OUT_OF_SERVICE",
        "starting, STARTING",
        "well, UNKNOWN"
    })
    void the_letter_case_of_a_status_does_not_matter(String sent, InstanceStatus meant) {
        assertThat(read("\"status\":\"" + sent + "\"").status()).isEqualTo(meant);
        assertThat(EurekaJson.readRegistration(
                                EurekaJson.utf8(
                                        "{\"instance\":" + document("\"overriddenStatus\":\"" + sent + "\"") + "}"),
                                42)
                        .registration()
                        .overriddenStatus())
                .isEqualTo(meant);
    }

    @Test
    void nested_metadata_is_kept_as_json_text() {
        Instance read =
                read("\"metadata\":{\"a\":\"1\",\"net\":{\"ip\" : \"10.0.0.9\",\"mtu\":1.50e3,\"up\":true,\"x\":null},"
                        + "\"tags\":[\"\u00fc\\\"\",[ ],{}],\"huge\":[1e999999999],\"b\":\"2\"}");

        assertThat(read.metadata())
                .containsExactly(
                        Map.entry("a", "1"),
                        Map.entry("net", "{\"ip\":\"10.0.0.9\",\"mtu\":1.50e3,\"up\":true,\"x\":null}"),
                        Map.entry("tags", "[\"\u00fc\\\"\",[],{}]"),
                        Map.entry("huge", "[1e999999999]"),
                        Map.entry("b", "2"));
    }

    @Test
    void an_empty_list_is_no_metadata_and_any_other_list_is_refused() {
        assertThat(read("\"metadata\":[]", "\"status\":\"DOWN\""))
                .extracting(Instance::metadata, Instance::status)
                .containsExactly(Map.of(), InstanceStatus.DOWN);
        assertThatThrownBy(() -> read("\"metadata\":[{\"a\":\"1\"}]"))
                .isInstanceOf(InvalidInstanceException.class)
                .hasMessage("metadata is a list, not an object");
    }

    @ParameterizedTest
    @ValueSource(strings = {PLAIN, "com.netflix.appinfo.MyDataCenterInfo", "com.netflix.appinfo.AmazonInfo"})
    void a_data_centre_named_amazon_has_the_class_and_the_metadata_of_one(String className) {
        Instance read = registered(
                "{\"app\":\"A\",\"hostName\":\"h1\",\"ipAddr\":\"10.0.0.1\",\"dataCenterInfo\":{\"@class\":\""
                        + className
                        + "\",\"name\":\"Amazon\",\"metadata\":{\"instance-id\":\"i-01\",\"ami-id\":\"ami-01\"}}}");

        assertThat(read.id()).isEqualTo("i-01");
        assertThat(read.dataCenter())
                .isEqualTo(new DataCenter(
                        DataCenter.Kind.AMAZON, "Amazon", Map.of("instance-id", "i-01", "ami-id", "ami-01")));
        assertThat(new String(EurekaJson.registration(read), StandardCharsets.UTF_8))
                .contains(
                        "\"dataCenterInfo\":{\"@class\":\"com.netflix.appinfo.AmazonInfo\",\"name\":\"Amazon\",\"metadata\":{"
                                + "\"instance-id\":\"i-01\",\"ami-id\":\"ami-01\"}}");
    }

    @Test
    void no_data_centre_has_the_name_of_one_kind_and_the_shape_of_the_other() {
        Map<String, String> metadata = Map.of("instance-id", "i-01");
        DataCenter amazon = new DataCenter(DataCenter.Kind.AMAZON, "Amazon", metadata);

        assertThat(new DataCenter(DataCenter.Kind.PLAIN, "Amazon", metadata)).isEqualTo(amazon);
        assertThat(new DataCenter(DataCenter.Kind.AMAZON, "MyOwn", metadata)).isEqualTo(amazon);
        assertThat(new DataCenter(DataCenter.Kind.PLAIN, "MyOwn", metadata)).isEqualTo(DataCenter.MY_OWN);
    }

    @Test
    void a_registry_s_answer_is_read_as_tolerantly_as_a_registration() {
        String odd = document(
                "\"status\":\"up\"",
                "\"securePort\":{\"$\":-1,\"@enabled\":\"false\"}",
                "\"countryId\":\"US\"",
                "\"metadata\":{\"tags\":[1]}");

        Instance read = EurekaJson.readApplications(new ByteArrayInputStream(EurekaJson.utf8(
                        "{\"applications\":{\"application\":[{\"name\":\"A\",\"instance\":[" + odd + "]}]}}")))
                .applications()
                .get(0)
                .instances()
                .get(0)
                .instance();

        assertThat(read.status()).isEqualTo(InstanceStatus.UP);
        assertThat(read.securePort()).isEqualTo(new Port(0, false));
        assertThat(read.metadata()).isEqualTo(Map.of("tags", "[1]"));
    }
}
