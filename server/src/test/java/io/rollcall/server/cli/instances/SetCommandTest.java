package io.rollcall.server.cli.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetCommandTest {

    @AutoClose
    private final LocalNode node = new LocalNode();

    @BeforeEach
    void register() {
        node.register(LocalNode.instance("ORDERS", "a").withMetadata(Map.of("version", "1", "zone", "East")));
        node.register(LocalNode.instance("ORDERS", "b").withMetadata(Map.of("version", "2")));
        node.persist(LocalNode.instance("ORDERS", "c").withMetadata(Map.of("version", "2")));
    }

    private CommandRun set(String arguments) {
        return CommandRun.at(node, ("set orders " + arguments).split(" "));
    }

    private List<String> listed(String field) {
        return node.json("/eureka/apps/ORDERS").findValuesAsText(field);
    }

    @Test
    void a_weight_reaches_the_matching_instances_in_both_modes_until_it_is_removed() {
        assertThat(set("--where version=2 --weight 0.1").expect(0).out().lines())
                .containsExactly("ORDERS b: weight 0.1", "ORDERS c: weight 0.1");
        assertThat(listed("rollcall.weight")).containsExactly("0.1", "0.1");

        set("--all --weight none").expect(0);

        assertThat(listed("rollcall.weight")).isEmpty();
    }

    @Test
    void the_weight_0_takes_instances_out_of_service_until_they_get_another() {
        set("--where version=2 --weight 0").expect(0);
        assertThat(listed("status")).containsExactly("UP", "OUT_OF_SERVICE", "OUT_OF_SERVICE");
        assertThat(CommandRun.at(node, "why", "orders", "b").out())
                .contains("an operator set its weight to 0", "rollcall set ORDERS b --weight none");

        set("--where version=2 --weight 1").expect(0);
        assertThat(listed("status")).containsExactly("UP", "UP", "UP");
    }

    @Test
    void get_and_the_history_say_who_set_what() {
        set("--where zone=east --weight 3 --metadata version=9").expect(0);

        assertThat(CommandRun.at(node, "get", "orders", "a").out())
                .containsPattern("set +weight 3, by .*127.0.0.1")
                .containsPattern("set +version=9, by");
        assertThat(node.json("/api/v1/instances/ORDERS/a/history").findValuesAsText("says"))
                .contains("got the weight 3", "got the metadata version=9");

        set("a --unset version").expect(0);

        assertThat(listed("version")).containsExactly("1", "2", "2");
    }

    @Test
    void a_client_cannot_register_the_weight_of_an_operator() {
        node.register(LocalNode.instance("ORDERS", "d").withMetadata(Map.of("rollcall.weight", "5")));

        assertThat(listed("rollcall.weight")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "--weight 2, 2, or else give --all",
        "a, 2, nothing to set",
        "a --weight heavy, 1, use a number",
        "a --weight 10001, 1, from 0 to 10000",
        "a --metadata version, 2, is not of the form KEY=VALUE",
        "a --metadata rollcall.check=tcp, 1, cannot be overridden",
        "--where version --weight 2, 1, use host=NAME",
        "--where version=3 --weight 2, 1, no instance of 'ORDERS' matches",
        "--where status=up --weight 2, 1, looks for status in the metadata"
    })
    void wrong_input_says_why_and_changes_nothing(String arguments, int exitCode, String why) {
        String before = node.getJson("/eureka/apps/ORDERS").text();

        set(arguments).expectFailure(exitCode, why);

        assertThat(node.getJson("/eureka/apps/ORDERS").text()).isEqualTo(before);
    }

    @Test
    void a_list_in_one_option_is_one_value_and_gets_a_warning() {
        assertThat(set("b --metadata x=1,y=2").expect(0).err().strip())
                .isEqualTo("rollcall: --metadata takes '1,y=2' as one value of x; repeat the option for each entry");
        assertThat(listed("x")).containsExactly("1,y=2");
        assertThat(set("--where version=2,zone=east --weight 2").err()).contains("--where takes '2,zone=east' as one");
        assertThat(set("b --unset x,y").err()).contains("--unset takes 'x,y' as one key");
        assertThat(set("b --metadata tags=a,b --metadata query=a=b").expect(0).err())
                .isEmpty();
    }

    @Test
    void the_weight_0_warns_if_it_takes_the_last_instance() {
        assertThat(set("--where version=2 --weight 0").expect(0).err()).isEmpty();
        assertThat(set("a --weight 0.0").expect(0).err()).contains("no healthy instance of ORDERS is left");
    }
}
