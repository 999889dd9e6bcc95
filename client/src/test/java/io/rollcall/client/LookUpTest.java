package io.rollcall.client;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Vips;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What look-ups return, and which instance they choose. */
class LookUpTest {
    private static Instance weighing(String id, String weight) {
        return up("ORDERS", id).withMetadata(Map.of("weight", weight));
    }

    private static Instance inZone(String id, String zone) {
        return up("ORDERS", id).withMetadata(Map.of("zone", zone));
    }

    private static Map<String, Integer> chosen(ClientRig rig, int times) {
        Map<String, Integer> counts = new HashMap<>();
        for (int i = 0; i < times; i++) {
            counts.merge(rig.client.choose("ORDERS").orElseThrow().id(), 1, Integer::sum);
        }
        return counts;
    }

    @Test
    void only_instances_that_are_up_are_returned() {
        Instance up = up("ORDERS", "o-1");
        Instance down = up("ORDERS", "o-2").withStatus(InstanceStatus.DOWN);
        ClientRig rig = ClientRig.listing(up, down);

        assertThat(rig.client.application("ORDERS")).containsExactly(up);
        assertThat(rig.client.vip("ORDERS")).containsExactly(up);
        assertThat(chosen(rig, 20)).containsOnlyKeys("o-1");
        assertThat(rig.client.directory().size()).isEqualTo(2);
    }

    @Test
    void all_instances_are_returned_with_the_setting_every_status() {
        Instance down = up("ORDERS", "o-2").withStatus(InstanceStatus.DOWN);
        ClientRig rig = ClientRig.listing(ClientSettings.builder().everyStatus(), down);

        assertThat(rig.client.application("ORDERS")).containsExactly(down);
        assertThat(rig.client.choose("ORDERS")).contains(down);
    }

    @Test
    void an_instance_is_found_by_each_of_its_virtual_addresses() {
        Instance one = up("ORDERS", "o-1").withVips(new Vips("orders,checkout", "orders-tls"));
        Instance other = up("BASKET", "b-1").withVips(new Vips("checkout", null));
        ClientRig rig = ClientRig.listing(one, other);

        assertThat(rig.client.vip("orders")).containsExactly(one);
        assertThat(rig.client.vip("checkout")).containsExactlyInAnyOrder(one, other);
        assertThat(rig.client.secureVip("orders-tls")).containsExactly(one);
        assertThat(rig.client.secureVip("orders")).isEmpty();
        assertThat(rig.client.vip("orders,checkout")).isEmpty();
        assertThat(rig.client.chooseByVip("orders")).contains(one);
        assertThat(rig.client.chooseBySecureVip("orders-tls")).contains(one);
    }

    @Test
    void names_match_in_any_letter_case() {
        Instance one = up("ORDERS", "o-1").withVips(new Vips("Orders,orders", "Orders-TLS"));
        Instance other = up("BASKET", "b-1").withVips(new Vips("ORDERS", null));
        ClientRig rig = ClientRig.listing(one, other);

        assertThat(rig.client.vip("orders")).containsExactly(other, one);
        assertThat(rig.client.vip("ORDERS")).containsExactly(other, one);
        assertThat(rig.client.secureVip("orders-tls")).containsExactly(one);
        assertThat(rig.client.application("orders")).containsExactly(one);
        assertThat(rig.client.chooseBySecureVip("ORDERS-TLS")).contains(one);
    }

    @Test
    void an_unknown_name_returns_an_empty_result() {
        ClientRig rig = ClientRig.listing(up("ORDERS", "o-1"));

        assertThat(rig.client.application("NONE")).isEmpty();
        assertThat(rig.client.application("")).isEmpty();
        assertThat(rig.client.vip("none")).isEmpty();
        assertThat(rig.client.choose("NONE")).isEqualTo(Optional.empty());
    }

    @Test
    void choices_follow_the_weights() {
        ClientRig rig = ClientRig.listing(weighing("light", "1"), weighing("heavy", "3"));

        Map<String, Integer> counts = chosen(rig, 4_000);
        assertThat(counts.get("heavy")).isBetween(2_850, 3_150);
    }

    @Test
    void choices_among_equals_are_even() {
        ClientRig rig =
                ClientRig.listing(up("ORDERS", "o-1"), up("ORDERS", "o-2"), up("ORDERS", "o-3"), up("ORDERS", "o-4"));

        assertThat(chosen(rig, 4_000).values())
                .hasSize(4)
                .allSatisfy(count -> assertThat(count).isBetween(880, 1_120));
    }

    @Test
    void an_instance_with_weight_zero_is_chosen_only_without_alternatives() {
        assertThat(chosen(ClientRig.listing(weighing("drained", "0"), weighing("other", "1")), 200))
                .containsOnlyKeys("other");
        assertThat(chosen(ClientRig.listing(weighing("drained", "0")), 5)).containsOnlyKeys("drained");
        assertThat(chosen(ClientRig.listing(weighing("one", "0"), weighing("two", "0")), 200))
                .containsOnlyKeys("one", "two");
    }

    @Test
    void a_light_instance_among_many_gets_its_exact_share() {
        ClientRig rig = ClientRig.listing(
                weighing("canary", "1"), weighing("o-1", "33"), weighing("o-2", "33"), weighing("o-3", "33"));

        assertThat(chosen(rig, 100_000).get("canary")).isBetween(850, 1_150);
    }

    @Test
    void choices_follow_the_weights_of_nacos_clients_and_operators() {
        ClientRig rig = ClientRig.listing(
                up("ORDERS", "nacos").withMetadata(Map.of("nacos.weight", "9.0")),
                up("ORDERS", "set").withMetadata(Map.of("weight", "9", "rollcall.weight", "1")));

        assertThat(chosen(rig, 10_000).get("set")).isBetween(850, 1_150);
    }

    @Test
    void the_own_zone_is_chosen_first() {
        ClientRig rig = ClientRig.listing(
                ClientSettings.builder().zone("east"),
                inZone("near-1", "east"),
                inZone("near-2", "East"),
                inZone("far", "west"),
                up("ORDERS", "nowhere"));

        assertThat(chosen(rig, 200)).containsOnlyKeys("near-1", "near-2");
        assertThat(rig.client.application("ORDERS")).hasSize(4);
    }

    @Test
    void another_zone_is_chosen_if_the_own_zone_has_no_usable_instance() {
        ClientRig rig = ClientRig.listing(
                ClientSettings.builder().zone("east"),
                inZone("near", "east").withStatus(InstanceStatus.DOWN),
                up("ORDERS", "drained").withMetadata(Map.of("zone", "east", "weight", "0")),
                inZone("far", "west"));

        assertThat(chosen(rig, 50)).containsOnlyKeys("far");
    }

    @Test
    void the_zone_of_the_instance_is_the_zone_of_the_client() {
        ClientSettings settings = ClientSettings.builder()
                .server("http://a/")
                .instance(inZone("o-1", "east"))
                .build();

        assertThat(settings.zone()).isEqualTo("east");
        assertThat(settings.servers().get(0).zone()).isEqualTo("east");
    }
}
