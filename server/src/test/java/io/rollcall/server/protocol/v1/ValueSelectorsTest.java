package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which instances a request for values changes. */
class ValueSelectorsTest {
    @AutoClose
    private final LocalNode node = new LocalNode();

    ValueSelectorsTest() {
        node.register("SHOP", "a");
        node.register("SHOP", "b");
    }

    private HttpAnswer setWeightZero(String query) {
        return node.send(
                "PATCH",
                "/api/v1/applications/SHOP/values" + query,
                "{\"weight\":0}",
                "Content-Type",
                "application/json");
    }

    private List<String> statuses() {
        return node.json("/eureka/apps/SHOP").findValuesAsText("status");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ?instanceId=a | parameter 'instanceId' is unknown
            ?ID=a&zone=z  | parameter 'ID' is unknown
            ?a            | parameter 'a' is unknown
            ?=a           | is unknown
            ?id=          | id is empty
            ?id           | id is empty
            ?where=       | where is ''
            ?where        | where is ''
            """)
    void an_unknown_or_empty_selector_changes_nothing(String query, String why) {
        setWeightZero(query).expectProblem(400, why);

        assertThat(statuses()).containsExactly("UP", "UP");
    }

    @ParameterizedTest
    @CsvSource({"'', OUT_OF_SERVICE", "?id=a, UP", "?id=a&trace=7, UP"})
    void only_a_request_without_parameters_changes_all_instances(String query, String second) {
        setWeightZero(query).expect(200);

        assertThat(statuses()).containsExactly("OUT_OF_SERVICE", second);
    }
}
