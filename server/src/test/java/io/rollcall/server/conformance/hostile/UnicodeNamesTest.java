package io.rollcall.server.conformance.hostile;

import static io.rollcall.server.conformance.Request.encode;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the upper-case form of a name does not depend on the locale of the node or the client, such as Turkish or
 * Lithuanian.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnicodeNamesTest {
    private final Locale before = Locale.getDefault();

    @AutoClose
    private final LocalNode node = new LocalNode();

    @AfterEach
    void restoreLocale() {
        Locale.setDefault(before);
    }

    @ParameterizedTest
    @CsvSource({
        "istanbul, ISTANBUL",
        "\u0131\u015f\u0131k, I\u015eIK",
        "\u0130zmir, \u0130ZMIR",
        "i\u0307, I\u0307",
        "stra\u00dfe, STRASSE",
        "\u03c3\u03bf\u03c6\u03cc\u03c2, \u03a3\u039f\u03a6\u038c\u03a3",
        "\ufb01sch, FISCH",
        "\u0149, \u02bcN",
        "\u01c6, \u01c4",
        "\ud801\udc28, \ud801\udc00",
        "a+b c%d, A+B C%D",
    })
    void a_name_in_lower_case_is_found_in_upper_case_in_any_locale(String lower, String upper) {
        for (String language : List.of("tr", "lt", "en")) {
            Locale.setDefault(Locale.forLanguageTag(language));
            String id = "id-\u0131-" + language;
            node.post("/eureka/apps/" + encode(lower), InstanceBody.up(lower, id))
                    .expect(204);

            for (String name : List.of(lower, upper)) {
                String path = "/eureka/apps/" + encode(name);
                HttpAnswer found = node.getJson(path);
                assertThat(found.status()).as("%s in %s", name, language).isEqualTo(200);
                assertThat(found.json().at("/application/name").asText()).isEqualTo(upper);
                node.put(path + "/" + encode(id)).expect(200);
                // Ids are case-sensitive.
                node.put(path + "/" + encode(id.toUpperCase(Locale.ROOT))).expect(404);
            }
            node.delete("/eureka/apps/" + encode(upper) + "/" + encode(id)).expect(200);
        }
    }
}
