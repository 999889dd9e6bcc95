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

    /** Returns one finding for the checks that {@code health.allow} could permit, and one for all others. */
    static List<IneffectiveSetting> of(Map<InstanceKey, CheckProblem> problems, AllowList allowed) {
        SortedMap<InstanceKey, CheckProblem> refused = new TreeMap<>();
        SortedMap<InstanceKey, CheckProblem> others = new TreeMap<>();
        problems.forEach((key, problem) -> (problem.permit() == null ? others : refused).put(key, problem));
        List<IneffectiveSetting> found = new ArrayList<>();
        if (!refused.isEmpty()) {
            List<String> targets = refused.values().stream()
                    .limit(MOST_NAMED)
                    .flatMap(problem -> Stream.ofNullable(problem.permit()))
                    .distinct()
                    .toList();
            found.add(new IneffectiveSetting(
                    Cause.HEALTH_CHECK,
                    Keys.HEALTH_ALLOW,
                    describe(refused),
                    "If these targets are right, permit them or their network at every node: "
                            + allowed.lineWith(targets)));
        }
        if (!others.isEmpty()) {
            found.add(new IneffectiveSetting(
                    Cause.HEALTH_CHECK,
                    "",
                    describe(others),
                    "",
                    "Register each entry again, with a host and a port that the nodes can reach."));
        }
        return found;
    }

    private static String describe(SortedMap<InstanceKey, CheckProblem> problems) {
        int count = problems.size();
        String start = count == 1
                ? "The health check of a persistent entry cannot run, so the entry keeps its status: "
                : "The health checks of " + count + " persistent entries cannot run, so these keep their status: ";
        return problems.entrySet().stream()
                .limit(MOST_NAMED)
                .map(each -> name(each.getKey()) + " (" + each.getValue().why() + ")")
                .collect(Collectors.joining(
                        ", ", start, count > MOST_NAMED ? ", and " + (count - MOST_NAMED) + " more." : "."));
    }

    private static String name(InstanceKey key) {
        Namespace namespace = Namespace.of(key);
        return Excerpt.of(Namespace.shown(key.app()), 80) + " " + Excerpt.of(key.id(), 80)
                + (namespace.isPublic() ? "" : " in " + namespace);
    }
}
