package io.rollcall.server.node;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.SettingsExchange;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Exposure;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.health.CheckProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the settings and checks of a node that have no effect, for {@code doctor}, the page and a gauge. Thread-safe. */
final class IneffectiveSettings {
    private static final Logger log = LoggerFactory.getLogger(IneffectiveSettings.class);

    private final NodeContext node;
    private final List<Feature.Part> parts;
    private final SettingsExchange exchange;
    private final SettingsOnDisk disk;

    /** Computed at the first use, so that it does not slow down the start. */
    private volatile @Nullable List<IneffectiveSetting> unused;

    IneffectiveSettings(NodeContext node, List<Feature.Part> parts, Peers peers) {
        this.node = node;
        this.parts = parts;
        AccessControl access = node.access();
        exchange = new SettingsExchange(
                node.config(),
                peers,
                access == null ? Map::of : access.credentials()::fileDigests,
                node.environment()::nanos);
        disk = new SettingsOnDisk(node.config());
    }

    SettingsExchange exchange() {
        return exchange;
    }

    /** See {@link NodeContext#notInEffect}. */
    List<IneffectiveSetting> list(Predicate<Namespace> mayRead) {
        Map<InstanceKey, CheckProblem> checks =
                new HashMap<>(node.core().entries().checkProblems());
        checks.keySet().removeIf(key -> !mayRead.test(Namespace.of(key)));
        List<IneffectiveSetting> found = new ArrayList<>(BlockedChecks.of(
                checks, Exposure.allowedTargets(node.config()), node.config().get(Keys.NAME)));
        found.addAll(exchange.differences());
        found.addAll(disk.findings());
        found.addAll(unused());
        parts.forEach(part -> found.addAll(part.notInEffect()));
        return found;
    }

    private List<IneffectiveSetting> unused() {
        List<IneffectiveSetting> known = unused;
        if (known == null) {
            known = new UnusedSettings(node.config()).all();
            unused = known;
        }
        return known;
    }

    /** An operator must learn this at the start, before clients use an empty node. */
    void warnOfOtherData() {
        disk.otherData().ifPresent(found -> log.warn("{} {}", found.what(), found.remedy()));
    }
}
