package io.rollcall.server.conformance.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.JsonTree;
import io.rollcall.server.conformance.RawHttp;
import io.rollcall.server.conformance.Registrations;
import io.rollcall.server.conformance.Request;
import io.rollcall.server.conformance.ServerUnderTest;
import io.rollcall.server.conformance.Tree;
import io.rollcall.server.conformance.golden.GoldenCase.Extent;
import io.rollcall.testkit.HttpAnswer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays recorded requests byte for byte and compares the answers with the recorded ones: status code, Content-Type,
 * Content-Encoding and body. Reason phrases, framing and the bodies of errors are not part of the protocol. The
 * comparison includes the JSON type of each scalar, because some clients do not accept a number for a string.
 */
class GoldenReplayTest {

    private final Set<GoldenDeviation> used = EnumSet.noneOf(GoldenDeviation.class);

    @TestFactory
    List<DynamicTest> recorded_requests_get_the_recorded_answers() {
        List<DynamicTest> tests = new ArrayList<>();
        for (GoldenCase golden : GoldenCases.ALL) {
            tests.add(DynamicTest.dynamicTest(golden.name(), () -> replay(golden)));
        }
        if (ServerUnderTest.deviates()) {
            tests.add(DynamicTest.dynamicTest(
                    "every deviation is used",
                    () -> assertThat(used).containsExactlyInAnyOrder(GoldenDeviation.values())));
        }
        return tests;
    }

    @Test
    void a_delta_is_answered_403_if_deltas_are_disabled() {
        try (RawHttp http = new RawHttp(ServerUnderTest.withoutDelta())) {
            Recording recording = Recording.load("delta-403-disabled");
            assertThat(recording.replay(http).status())
                    .isEqualTo(recording.reply().status());
        }
    }

    private void replay(GoldenCase golden) {
        try (RawHttp http = new RawHttp(ServerUnderTest.standard())) {
            new Registrations(http).clear();
            golden.setup().forEach(step -> step.accept(http));
            Recording recording = Recording.load(golden.name());
            compare(golden, recording, recording.replay(http), http);
        }
    }

    private void compare(GoldenCase golden, Recording recording, HttpAnswer reply, RawHttp http) {
        HttpAnswer expected = recording.reply();
        int status = Integer.parseInt(instead(golden, "status", String.valueOf(expected.status())));
        assertThat(reply.status()).as("status of %s", reply).isEqualTo(status);
        if (status >= 400 && status != 409) {
            return;
        }
        boolean changed = status != expected.status();
        if (changed && status == 200) {
            // The recording is an error, so only the format can be compared.
            assertThat(reply.header("content-type")).isEqualTo("application/json");
            Tree.of(reply);
            return;
        }
        if (changed) {
            assertThat(reply.body()).isEmpty();
            return;
        }
        assertThat(reply.header("content-encoding")).isEqualTo(expected.header("content-encoding"));
        if (expected.body().length == 0) {
            assertThat(reply.body()).isEmpty();
            return;
        }
        assertThat(reply.header("content-type")).isEqualTo(expected.header("content-type"));
        compareBodies(golden, recording, reply, http);
    }

    private void compareBodies(GoldenCase golden, Recording recording, HttpAnswer reply, RawHttp http) {
        Tree.Branch body = Tree.of(reply);
        String other = instead(golden, "body", "");
        Tree expected = other.isEmpty() ? recording.tree() : JsonTree.parse(other.getBytes(StandardCharsets.UTF_8));
        if (golden.extent() == Extent.FIELD_NAMES) {
            assertThat(fieldNames(body)).isEqualTo(fieldNames(expected));
            return;
        }
        Set<String> alsoVolatile = Set.of();
        if (golden.extent() == Extent.AT_LEAST) {
            assertThat(body.branch("applications").text("apps__hashcode")).isEqualTo(hashOfFullList(http));
            body = only(body, expected);
            alsoVolatile = Set.of("versions__delta", "apps__hashcode");
        }

        List<String> remaining = new ArrayList<>();
        for (String difference : Differences.between(expected, body, alsoVolatile)) {
            String path = difference.substring(0, difference.indexOf(": "));
            String instead = instead(golden, path, "");
            if (instead.isEmpty() || !difference.endsWith("but was \"" + instead + "\"")) {
                remaining.add(difference);
            }
        }
        assertThat(remaining).isEmpty();
    }

    /** Returns the value of a deviation, if one applies, or the recorded value. Marks the deviation as used. */
    private String instead(GoldenCase golden, String part, String recorded) {
        if (!ServerUnderTest.deviates()) {
            return recorded;
        }
        for (GoldenDeviation deviation : GoldenDeviation.values()) {
            if (deviation.concerns(golden.name(), part)) {
                used.add(deviation);
                return deviation.instead();
            }
        }
        return recorded;
    }

    private static String hashOfFullList(RawHttp http) {
        return Tree.of(http.send(Request.get("apps", "application/json")))
                .branch("applications")
                .text("apps__hashcode");
    }

    /**
     * Removes the instances that the recording does not contain, because a delta also shows the changes of earlier
     * cases.
     */
    private static Tree.Branch only(Tree.Branch delta, Tree expected) {
        List<Map.Entry<String, String>> known =
                expected.instances().stream().map(Tree::keyOf).toList();
        Tree.Branch applications = delta.branch("applications");
        List<Tree> kept = new ArrayList<>();
        for (Tree.Branch application : applications.items("application")) {
            List<Tree> instances = new ArrayList<>(application.items("instance"));
            instances.removeIf(instance -> !known.contains(Tree.keyOf(instance.asBranch())));
            if (!instances.isEmpty()) {
                kept.add(application.with("instance", new Tree.Items(instances)));
            }
        }
        return delta.with("applications", applications.with("application", new Tree.Items(kept)));
    }

    private static List<String> fieldNames(Tree tree) {
        List<String> names = new ArrayList<>();
        tree.asBranch()
                .fields()
                .forEach((root, sections) -> sections.asBranch().fields().keySet().stream()
                        .map(section -> root + "." + section)
                        .forEach(names::add));
        return names;
    }
}
