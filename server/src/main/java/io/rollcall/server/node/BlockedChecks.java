package io.rollcall.server.node;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.IneffectiveSetting.Cause;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.network.AllowList;
import io.rollcall.server.registry.health.CheckProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the health checks that cannot run. Their entries keep their status, whatever happens to their targets. */
final class BlockedChecks {
    private static final int MOST_NAMED = 5;

    private BlockedChecks() {}

    /** Returns one finding for each remedy. */
    static List<IneffectiveSetting> of(Map<InstanceKey, CheckProblem> problems, AllowList allowed, String node) {
        SortedMap<InstanceKey, CheckProblem> refused = new TreeMap<>();
        SortedMap<InstanceKey, CheckProblem> unresolved = new TreeMap<>();
        SortedMap<InstanceKey, CheckProblem> others = new TreeMap<>();
        problems.forEach((key, problem) ->
                (problem.permit() != null ? refused : problem.isUnresolved() ? unresolved : others).put(key, problem));
        List<IneffectiveSetting> found = new ArrayList<>();
        if (!refused.isEmpty()) {
            found.add(new IneffectiveSetting(
                    Cause.HEALTH_CHECK, Keys.HEALTH_ALLOW, describe("", refused), permit(refused, allowed)));
        }
        if (!unresolved.isEmpty()) {
            found.add(new IneffectiveSetting(
                    Cause.HEALTH_CHECK,
                    "",
                    describe(" at node " + node, unresolved),
                    "",
                    "Repair DNS at node " + node + ". If a host name is wrong, register the entry again."));
        }
        if (!others.isEmpty()) {
            found.add(new IneffectiveSetting(
                    Cause.HEALTH_CHECK,
                    "",
                    describe("", others),
                    "",
                    "Register each entry again, with a host and a port that the nodes can reach."));
        }
        return found;
    }

    private static String permit(SortedMap<InstanceKey, CheckProblem> refused, AllowList allowed) {
        List<String> targets = refused.values().stream()
                .limit(MOST_NAMED)
                .flatMap(problem -> Stream.ofNullable(problem.permit()))
                .distinct()
                .toList();
        return (refused.size() > MOST_NAMED
                        ? "If the targets are right, permit their networks at every node. This line has only the named ones: "
                        : "If these targets are right, permit them or their network at every node: ")
                + allowed.lineWith(targets);
    }

    private static String describe(String where, SortedMap<InstanceKey, CheckProblem> problems) {
        int count = problems.size();
        String start = count == 1
                ? "The health check of a persistent entry cannot run" + where + ", so the entry keeps its status: "
                : "The health checks of " + count + " persistent entries cannot run" + where
                        + ", so these keep their status: ";
        String end = count > MOST_NAMED ? ", and " + (count - MOST_NAMED) + " more." : ".";
        String names = problems.keySet().stream()
                .limit(MOST_NAMED)
                .map(BlockedChecks::name)
                .collect(Collectors.joining(", ", start, end));
        return names + (count == 1 ? " Cause: " : " Cause for the first: ")
                + problems.values().iterator().next().why() + ".";
    }

    private static String name(InstanceKey key) {
        Namespace namespace = Namespace.of(key);
        return Excerpt.of(Namespace.shown(key.app()), 80) + " " + Excerpt.of(key.id(), 80)
                + (namespace.isPublic() ? "" : " in " + namespace);
    }
}
