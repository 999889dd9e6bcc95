package io.rollcall.server.cli.migration;

import static io.rollcall.server.cli.migration.Listings.NOW;
import static io.rollcall.server.cli.migration.Listings.recorded;
import static io.rollcall.server.cli.migration.Listings.shown;
import static io.rollcall.server.cli.migration.Listings.snapshot;
import static io.rollcall.server.cli.migration.Listings.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which differences between registries count, and which do not. */
class ListingComparisonTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"registrationTimestamp\":(\\d+)",
                "\"lastRenewalTimestamp\":(\\d+)",
                "\"evictionTimestamp\":(\\d+)",
                "\"serviceUpTimestamp\":(\\d+)",
                "\"lastUpdatedTimestamp\":\"(\\d+)\"",
                "\"actionType\":\"(\\w+)\"",
                "\"isCoordinatingDiscoveryServer\":\"(\\w+)\"",
                "\"versions__delta\":\"(\\d+)\"",
                "\"apps__hashcode\":\"(\\w+)\""
            })
    void fields_that_each_server_sets_itself_are_ignored(String kept) {
        String field = kept.substring(0, kept.indexOf(':'));
        String text = kept.contains("\"(") ? "\"DELETED\"" : "12345";
        String number = kept.contains("Timestamp") && kept.contains("\"(") ? "\"12345\"" : text;
        String other = recorded().replaceAll(kept, Matcher.quoteReplacement(field + ":" + number));

        assertThat(other).isNotEqualTo(recorded());
        assertThat(ListingComparison.of(snapshot(recorded()), snapshot(other))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"status\":\"DOWN\"|\"status\":\"UP\"|status",
                "\"overriddenStatus\":\"OUT_OF_SERVICE\"|\"overriddenStatus\":\"UNKNOWN\"|overriddenStatus",
                "\"lastDirtyTimestamp\":\"1795333934046\"|\"lastDirtyTimestamp\":\"1795333934047\"|lastDirtyTimestamp",
                "\"color\":\"blue\"|\"color\":\"red\"|metadata.color",
                "\"color\":\"blue\",|''|metadata.color",
                "\"equal-host\"|\"other-host\"|hostName",
                "10.1.2.4|10.1.2.5|ipAddr",
                "\"$\":8081|\"$\":8082|port",
                "{\"$\":8081,\"@enabled\":\"true\"}|{\"$\":8081,\"@enabled\":\"false\"}|port",
                "{\"$\":19001,\"@enabled\":\"true\"},\"securePort\":{\"$\":443|"
                        + "{\"$\":19001,\"@enabled\":\"true\"},\"securePort\":{\"$\":444|securePort",
                "\"vipAddress\":\"fix-vip\",|\"vipAddress\":\"other\",|vipAddress",
                "\"secureVipAddress\":\"demo-client\"|\"secureVipAddress\":\"other\"|secureVipAddress",
                "\"homePageUrl\":\"http://192.0.2.2:19001/\",|''|homePageUrl",
                "http://192.0.2.2:19001/actuator/info|http://192.0.2.2:19001/info|statusPageUrl",
                "http://192.0.2.2:19001/actuator/health|http://192.0.2.2:19001/health|healthCheckUrl",
                "\"registrationTimestamp\":1795333716211|\"durationInSecs\":91|durationInSecs",
                "\"hostName\":\"hostonly\",|\"instanceId\":\"hostonly\",\"hostName\":\"hostonly\",|instanceId"
            })
    void fields_set_by_an_instance_or_an_operator_are_compared(String here, String there, String field) {
        String other = recorded().replaceFirst(Pattern.quote(here), Matcher.quoteReplacement(there));

        assertThat(other).isNotEqualTo(recorded());
        assertThat(ListingComparison.of(snapshot(recorded()), snapshot(other)))
                .extracting(InstanceDifference::field)
                .containsExactly(field);
    }

    @Test
    void an_instance_that_only_one_registry_has_is_one_difference() {
        RegisteredInstance both = up("ORDERS", "both");

        assertThat(ListingComparison.of(snapshot(both, up("ORDERS", "here")), snapshot(both, up("STOCK", "there"))))
                .containsExactly(
                        new InstanceDifference("ORDERS", "here", InstanceDifference.PRESENCE, "UP", null),
                        new InstanceDifference("STOCK", "there", InstanceDifference.PRESENCE, null, "UP"));
    }

    @Test
    void the_order_of_instances_is_ignored() {
        assertThat(ListingComparison.of(
                        snapshot(up("A", "1"), up("A", "2"), up("B", "1")),
                        snapshot(up("B", "1"), up("A", "2"), up("A", "1"))))
                .isEmpty();
    }

    @Test
    void differences_are_sorted_by_application_and_id_and_have_both_values() {
        RegisteredInstance here = shown(up("ORDERS", "o")
                .instance()
                .withMetadata(Map.of("colour", "blue"))
                .withLastDirtyTimestamp(NOW));
        RegisteredInstance there =
                shown(here.instance().withStatus(InstanceStatus.OUT_OF_SERVICE), InstanceStatus.OUT_OF_SERVICE);

        List<InstanceDifference> differences = ListingComparison.of(snapshot(up("Z", "z"), here), snapshot(there));

        assertThat(differences)
                .containsExactly(
                        new InstanceDifference("ORDERS", "o", "overriddenStatus", "UNKNOWN", "OUT_OF_SERVICE"),
                        new InstanceDifference("ORDERS", "o", "status", "UP", "OUT_OF_SERVICE"),
                        new InstanceDifference("Z", "z", InstanceDifference.PRESENCE, "UP", null));
    }

    @Test
    void an_invalid_instance_is_a_difference_unless_both_registries_have_it() {
        String broken = Listings.json(up("ORDERS", "bad"), up("ORDERS", "good")).replaceFirst("8080", "70000");

        assertThat(ListingComparison.of(snapshot(broken), snapshot(up("ORDERS", "good"))))
                .containsExactly(new InstanceDifference(
                        "ORDERS", "bad", "unreadable", "port 70000 is out of range 0 to 65535", null));
        assertThat(ListingComparison.of(snapshot(broken), snapshot(broken))).isEmpty();
    }
}
