package io.rollcall.server.cluster.settings;

import io.rollcall.server.cluster.settings.IneffectiveSetting.Cause;
import io.rollcall.server.platform.config.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares the shared settings of some nodes. The nodes and {@code doctor} both use it. */
public final class SettingDifferences {
    private static final String SEE_MANUAL = "See docs/configuration.md#change-a-setting.";

    private SettingDifferences() {}

    /**
     * Returns one finding for each key that differs. A node whose release lacks a key does not count for that key.
     *
     * @param byNode the values of each node, by the name of their key
     */
    public static List<IneffectiveSetting> of(Map<String, Map<String, SharedValue>> byNode) {
        Map<String, Map<String, SharedValue>> byKey = new TreeMap<>();
        byNode.forEach((node, values) -> values.forEach((key, value) ->
                byKey.computeIfAbsent(key, first -> new TreeMap<>()).put(node, value)));
        List<IneffectiveSetting> found = new ArrayList<>();
        byKey.forEach((key, values) -> firstDifference(values)
                .map(pair -> key.equals(Keys.ACCESS_FILE.name()) ? ofAccessFiles(pair) : ofValues(key, values, pair))
                .ifPresent(found::add));
        return found;
    }

    private record Pair(String one, SharedValue first, String other, SharedValue second) {}

    private static Optional<Pair> firstDifference(Map<String, SharedValue> values) {
        return values.entrySet().stream()
                .flatMap(one -> values.entrySet().stream()
                        .map(other -> new Pair(one.getKey(), one.getValue(), other.getKey(), other.getValue())))
                .filter(pair -> pair.first.differsFrom(pair.second))
                .findFirst();
    }

    private static IneffectiveSetting ofValues(String key, Map<String, SharedValue> values, Pair pair) {
        String detail = pair.first.differsOnlyInSecretsFrom(pair.second)
                ? "The difference is in a secret."
                : values.entrySet().stream()
                        .map(node -> node.getKey() + " has "
                                + (node.getValue().shown().isEmpty()
                                        ? "none"
                                        : "'" + node.getValue().shown() + "'"))
                        .collect(Collectors.joining(", ", "Node ", "."));
        return new IneffectiveSetting(
                Cause.DIFFERS,
                key,
                "The setting '" + key + "' differs between nodes " + pair.one + " and " + pair.other + ".",
                detail,
                "Give all nodes the same value, and restart those that change. " + SEE_MANUAL);
    }

    private static IneffectiveSetting ofAccessFiles(Pair pair) {
        if (pair.first.differsOnlyInSecretsFrom(pair.second)) {
            return new IneffectiveSetting(
                    Cause.DIFFERS,
                    Keys.ACCESS_FILE,
                    "The access files of nodes " + pair.one + " and " + pair.other
                            + " differ, so a password that was removed from one still works at the other node.",
                    "Copy the right file to every node. rollcall access list shows the names in a file.");
        }
        boolean isFirstOpen = pair.first.shown().isEmpty();
        String open = isFirstOpen ? pair.one : pair.other;
        return new IneffectiveSetting(
                Cause.DIFFERS,
                Keys.ACCESS_FILE,
                "Node " + (isFirstOpen ? pair.other : pair.one) + " has an access file, and node " + open
                        + " has none, so it admits every client.",
                "Copy the file to node " + open + ", and name it in the setting 'access.file'.");
    }
}
