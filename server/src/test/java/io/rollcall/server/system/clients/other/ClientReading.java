package io.rollcall.server.system.clients.other;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.conformance.Tree;
import io.rollcall.testkit.HttpAnswer;
import java.util.List;

/** Checks the requirements of all known clients on an answer. */
final class ClientReading {
    private ClientReading() {}

    /** JSON: lists are arrays, a port is a number and a text, timestamps are numbers or numeric texts. */
    static void json(HttpAnswer answer) {
        answer.expect(200);
        assertThat(answer.mediaType()).isEqualTo("application/json");
        JsonNode applications = answer.json().path("applications");
        assertThat(applications.path("apps__hashcode").isTextual()).isTrue();
        assertThat(applications.path("versions__delta").asText()).matches("-?\\d+");
        assertThat(applications.path("application").isArray()).isTrue();
        assertThat(applications.path("application")).isNotEmpty().allSatisfy(application -> {
            assertThat(application.path("name").isTextual()).isTrue();
            assertThat(application.path("instance").isArray()).isTrue();
            assertThat(application.path("instance")).allSatisfy(instance -> {
                assertThat(instance.path("app")).isEqualTo(application.path("name"));
                for (String port : List.of("port", "securePort")) {
                    assertThat(instance.path(port).path("$").isInt()).isTrue();
                    assertThat(instance.path(port).path("@enabled").isTextual()).isTrue();
                    assertThat(instance.path(port).path("@enabled").asText()).isIn("true", "false");
                }
                assertThat(instance.path("status").asText())
                        .isIn("UP", "DOWN", "STARTING", "OUT_OF_SERVICE", "UNKNOWN");
                assertThat(instance.path("actionType").asText()).isIn("ADDED", "MODIFIED", "DELETED");
                assertThat(instance.path("lastUpdatedTimestamp").asText()).matches("\\d+");
                assertThat(instance.path("lastDirtyTimestamp").asText()).matches("\\d+");
                assertThat(instance.path("metadata").isObject()).isTrue();
                assertThat(instance.at("/leaseInfo/durationInSecs").isInt()).isTrue();
                assertThat(instance.at("/dataCenterInfo/@class").isTextual()).isTrue();
            });
        });
    }

    /**
     * XML: the root has the expected name, every port has its attribute, and all counts and times consist of digits.
     */
    static void xml(HttpAnswer answer, String root) {
        answer.expect(200);
        assertThat(answer.mediaType()).isEqualTo("application/xml");
        Tree.Branch document = Tree.of(answer);
        assertThat(document.fields()).containsOnlyKeys(root);
        if (root.equals("applications")) {
            assertThat(document.branch(root).text("versions__delta")).matches("-?\\d+");
            assertThat(document.branch(root).fields()).containsKey("apps__hashcode");
        }
        assertThat(document.instances()).allSatisfy(instance -> {
            for (String port : List.of("port", "securePort")) {
                assertThat(instance.branch(port).text("@enabled")).isIn("true", "false");
                assertThat(instance.branch(port).text("$")).matches("\\d+");
            }
            assertThat(instance.branch("dataCenterInfo").text("@class")).isNotEmpty();
            for (String number : List.of("countryId", "lastUpdatedTimestamp", "lastDirtyTimestamp")) {
                assertThat(instance.text(number)).as(number).matches("\\d+");
            }
            assertThat(instance.branch("leaseInfo").fields())
                    .isNotEmpty()
                    .allSatisfy((name, time) -> assertThat(time).asString().matches("\"\\d*\""));
        });
    }

    /** Returns the instance with that id from a JSON list of applications; fails if it is missing. */
    static JsonNode instance(JsonNode answer, String app, String id) {
        return answer.at("/applications/application")
                .valueStream()
                .filter(a -> a.path("name").asText().equals(app))
                .flatMap(a -> a.path("instance").valueStream())
                .filter(i -> i.path("instanceId").asText().equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError(app + "/" + id + " is not in " + answer));
    }
}
