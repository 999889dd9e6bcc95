package io.rollcall.server.cli.migration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Two registries and their differences, printed as lines for people or as one JSON document for programs. */
record DiffReport(Listing first, Listing second, List<InstanceDifference> differences) {
    private static final int MAX_LINES = 1_000;
    private static final int MAX_VALUE_LENGTH = 120;

    /** Escapes everything but ASCII: the output uses the terminal's encoding, which may lack some characters. */
    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    static DiffReport of(Listing first, Listing second) {
        List<InstanceDifference> differences = first.isOfNacos() || second.isOfNacos()
                ? ListingComparison.of(NacosInstances.asListedByNacos(first), NacosInstances.asListedByNacos(second))
                : ListingComparison.of(first, second);
        return new DiffReport(first, second, differences);
    }

    boolean isEqual() {
        return differences.isEmpty();
    }

    void print(PrintWriter out) {
        out.println("first:  " + first.base() + " has " + first.size());
        out.println("second: " + second.base() + " has " + second.size());
        differences.stream().limit(MAX_LINES).map(DiffReport::line).forEach(out::println);
        if (differences.size() > MAX_LINES) {
            out.println("... and " + Words.counted(differences.size() - MAX_LINES, "difference")
                    + " more; --json lists all");
        }
        out.println(summary());
    }

    private static String line(InstanceDifference difference) {
        String name = Excerpt.of(difference.app() + "/" + difference.id(), MAX_VALUE_LENGTH);
        if (difference.field().equals(InstanceDifference.PRESENCE)) {
            return difference.first() != null
                    ? name + ": only at the first (" + difference.first() + ")"
                    : name + ": only at the second (" + difference.second() + ")";
        }
        return name + ": " + Excerpt.of(difference.field()) + ": " + shown(difference.first()) + " at the first, "
                + shown(difference.second()) + " at the second";
    }

    private static String shown(@Nullable String value) {
        return value == null ? "none" : value.isEmpty() ? "''" : Excerpt.of(value, MAX_VALUE_LENGTH);
    }

    String summary() {
        if (isEqual()) {
            return "No difference.";
        }
        long instances = differences.stream()
                .map(difference -> difference.app() + "/" + difference.id())
                .distinct()
                .count();
        return Words.counted(differences.size(), "difference") + " in "
                + Words.counted(instances, "instance") + ": " + only(true) + " only at the first, "
                + only(false) + " only at the second.";
    }

    private long only(boolean atTheFirst) {
        return differences.stream()
                .filter(difference -> difference.field().equals(InstanceDifference.PRESENCE))
                .filter(difference -> (difference.first() != null) == atTheFirst)
                .count();
    }

    void printJson(PrintWriter out) {
        ObjectNode json = JSON.createObjectNode().put("equal", isEqual());
        json.set("first", side(first));
        json.set("second", side(second));
        json.putPOJO("differences", differences);
        try {
            out.println(JSON.writeValueAsString(json));
        } catch (JsonProcessingException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
    }

    private static ObjectNode side(Listing snapshot) {
        return JSON.createObjectNode()
                .put("url", snapshot.base().toString())
                .put("applications", snapshot.applications().size())
                .put("instances", snapshot.instances().size());
    }
}
