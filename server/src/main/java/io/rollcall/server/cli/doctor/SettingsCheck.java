package io.rollcall.server.cli.doctor;

import io.rollcall.server.api.AddressesDocument;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.SettingDifferences;
import io.rollcall.server.cluster.settings.SharedValue;
import io.rollcall.server.diagnosis.findings.NodeRules;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the shared settings of running nodes. It also finds differences between nodes that do not reach each other.
 *
 * @param addresses the answers that show {@code addresses.allow} to a caller who may not read all namespaces
 */
record SettingsCheck(List<RunningNode> nodes, List<AddressesDocument> addresses) implements Check {
    /** A difference in these lets a client pass a guard, and scripts depend on the exit code for it. */
    private static final Set<String> PROBLEMS = Set.of(Keys.ACCESS_FILE.name(), Keys.ADDRESSES_ALLOW.name());

    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        for (IneffectiveSetting each : differences()) {
            found.add(
                    PROBLEMS.contains(each.setting())
                            ? Finding.problem(each.withDetail(), each.remedy())
                            : Finding.note(each.withDetail(), each.remedy()));
        }
        return found;
    }

    /** Returns the nodes' own findings about the differences that {@link #run} reports too. */
    Set<Finding> repeated() {
        Set<String> keys =
                differences().stream().map(IneffectiveSetting::setting).collect(Collectors.toSet());
        return nodes.stream()
                .map(RunningNode::cluster)
                .flatMap(cluster -> cluster.notInEffect().stream()
                        .filter(each -> each.has(IneffectiveSetting.Cause.DIFFERS) && keys.contains(each.setting()))
                        .map(each -> NodeRules.notInEffect(cluster, each)))
                .collect(Collectors.toSet());
    }

    private List<IneffectiveSetting> differences() {
        Map<String, Map<String, SharedValue>> byNode = new TreeMap<>();
        for (RunningNode node : nodes) {
            Map<String, SharedValue> reported = node.cluster().sharedSettings();
            byNode.put(node.name(), reported.isEmpty() ? fromOtherFields(node) : reported);
        }
        return SettingDifferences.of(byNode);
    }

    /** Returns what a node shows of its settings to every reader. */
    private Map<String, SharedValue> fromOtherFields(RunningNode node) {
        Map<String, SharedValue> values = new TreeMap<>();
        Optional<ClusterDocument.Access> access =
                Optional.ofNullable(node.cluster().access());
        values.put(
                Keys.ACCESS_FILE.name(),
                SharedValue.of(Key.presence(access), Key.presence(access))
                        .with(access.map(ClusterDocument.Access::fileDigests).orElse(Map.of())));
        addresses.stream()
                .filter(answer -> answer.node().equals(node.name()))
                .flatMap(answer -> Stream.ofNullable(answer.allow()))
                .forEach(rules -> values.put(Keys.ADDRESSES_ALLOW.name(), SharedValue.of(rules, rules)));
        return values;
    }
}
