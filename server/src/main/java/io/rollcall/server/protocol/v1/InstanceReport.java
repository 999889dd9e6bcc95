package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.maintenance.Maintenance;
import io.rollcall.server.maintenance.documents.RuleDocuments;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.platform.memory.MappedList;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.compose.Origin;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Liveness;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes instances with their leases. */
public final class InstanceReport {
    private static final int MOST_RULES = 10;

    private final Registry registry;
    private final Holds holds;
    private final Maintenance maintenance;

    private final boolean showsAuthors;

    /** @param showsAuthors whether the reader may see who has set a value */
    public InstanceReport(NodeContext node, boolean showsAuthors) {
        this.showsAuthors = showsAuthors;
        registry = node.registry();
        holds = node.reader().holds();
        maintenance = node.maintenance();
    }

    /** Describes each instance when it is read, so that a large application is never in memory as a whole. */
    List<ListedInstance> of(List<LiveInstance> instances) {
        return new MappedList<>(instances, this::of);
    }

    public ListedInstance of(LiveInstance shown) {
        Instance instance = shown.encoded().instance();
        Lease lease = shown.lease();
        var leases = registry.leases();
        boolean persistent = shown.kind().isPersistent();
        InstanceStatus health = persistent ? registry.health(shown.key()) : null;
        boolean isHeld = holds.contains(shown.key()) || shown.isSkipped();
        // The reader of a borrowed instance may have no rights in its namespace.
        List<MaintenanceRule> rules = Origin.isMarked(instance) ? List.of() : maintenance.rulesCovering(shown);
        return new ListedInstance(
                shown.key().id(),
                shown.status().name(),
                override(shown),
                instance.hostName(),
                instance.ipAddr(),
                number(instance.port()),
                number(instance.securePort()),
                persistent ? "persistent" : "ephemeral",
                Instant.ofEpochMilli(lease.registeredAtMillis()).toString(),
                shown.kind().expires() ? leases.sinceRenewal(lease).toSeconds() : null,
                shown.kind().expires() ? leases.remaining(lease).toSeconds() : null,
                (isHeld && shown.kind().expires() ? leases.recordedHome(lease) : leases.otherHome(lease))
                        .map(NodeId::name)
                        .orElse(null),
                health == null ? null : health.name(),
                persistent
                        ? registry.check(shown.key())
                                .filter(CheckState::cannotRun)
                                .map(CheckState::says)
                                .orElse(null)
                        : null,
                isHeld,
                holds.reason(shown.key()).map(Enum::name).orElse(null),
                holds.liveness(shown) == Liveness.SKIPPED,
                // A hold begins only after the stay.
                shown.isRemembered() && !isHeld,
                leases.isRenewedOnlyByEurekaPeers(lease),
                instance.metadata(),
                registry.values(shown.key()).stream()
                        .map(value -> new ListedInstance.SetValue(
                                value.name(),
                                value.text(),
                                showsAuthors ? value.author() : "",
                                Instant.ofEpochMilli(value.setAtMillis()).toString()))
                        .toList(),
                rules.stream()
                        .limit(MOST_RULES)
                        .map(rule -> RuleDocuments.of(rule, showsAuthors))
                        .toList());
    }

    static @Nullable String override(LiveInstance shown) {
        return shown.overriddenStatus() == InstanceStatus.UNKNOWN
                ? null
                : shown.overriddenStatus().name();
    }

    private static @Nullable Integer number(Port port) {
        return port.enabled() ? port.number() : null;
    }
}
