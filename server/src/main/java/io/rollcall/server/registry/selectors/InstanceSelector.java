package io.rollcall.server.registry.selectors;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.network.Placement;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Parses the parameter {@code where}. */
public final class InstanceSelector {
    private InstanceSelector() {}

    /** Parses conditions of the form {@code NAME=VALUE}, all of which must hold. */
    public static Predicate<LiveInstance> parse(List<String> where) {
        List<Predicate<Instance>> conditions =
                where.stream().map(InstanceSelector::condition).toList();
        return shown -> {
            Instance instance = shown.encoded().instance();
            return conditions.stream().allMatch(condition -> condition.test(instance));
        };
    }

    /** Returns the name and the value of a condition. */
    public static Map.Entry<String, String> split(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw ProblemException.badRequest(
                    "where is '" + Excerpt.of(text) + "'; use host=NAME, zone=NAME, or KEY=VALUE for metadata");
        }
        return Map.entry(
                text.substring(0, equals).strip(), text.substring(equals + 1).strip());
    }

    /** Returns the hosts that the conditions name. */
    public static Stream<String> hosts(List<String> where) {
        return where.stream()
                .map(InstanceSelector::split)
                .filter(condition -> condition.getKey().equals("host"))
                .map(Map.Entry::getValue);
    }

    /** Returns the names of the conditions that concern the metadata. */
    public static List<String> metadataKeys(List<String> where) {
        return where.stream()
                .map(text -> split(text).getKey())
                .filter(name -> !name.equals("host") && !name.equals("zone"))
                .toList();
    }

    /** Returns the end of a message about a selector without a match, because a user may take a key for a field. */
    public static String metadataNote(List<String> keys) {
        return keys.isEmpty()
                ? ""
                : "; --where looks for " + Excerpt.of(String.join(" and ", keys)) + " in the metadata";
    }

    private static Predicate<Instance> condition(String text) {
        Map.Entry<String, String> condition = split(text);
        String name = condition.getKey();
        String value = condition.getValue();
        return switch (name) {
            case "host" -> each -> Placement.of(each).isOn(value);
            case "zone" -> each -> Destination.of(each).isIn(value);
            default -> each -> value.equals(each.metadata().get(name));
        };
    }
}
