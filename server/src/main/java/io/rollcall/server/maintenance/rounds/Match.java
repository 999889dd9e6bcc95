package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.replication.replica.values.Overlay;
import io.rollcall.server.maintenance.documents.RuleDocuments;
import io.rollcall.server.maintenance.rules.Baseline;
import io.rollcall.server.maintenance.rules.MaintenanceParts;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.view.ProcessAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance that a request selects, as it would be without the request's rules.
 *
 * @param dirty its lastDirtyTimestamp, limited to the allowed clock skew
 * @param fault why the instance itself takes no calls, such as its status; null if it would take them
 * @param obstacle the other rule, override or weight that keeps it out; null if there is none
 */
record Match(
        LiveInstance shown,
        long dirty,
        boolean isHeld,
        @Nullable String fault,
        @Nullable String obstacle) {

    /** Empty if the instance has gone. */
    static Optional<Match> of(InstanceKey key, List<RuleTarget> targets, MaintenanceParts node) {
        LiveInstance shown = node.registry().own(key);
        LiveInstance registered = node.registry().registered(key);
        if (shown == null || registered == null) {
            return Optional.empty();
        }
        // The replica may already have a later registration, whose timestamp must not count for this status.
        long sent = shown.encoded().lastDirtyTimestamp();
        long dirty = shown.kind().isPersistent()
                ? sent
                : Math.min(sent, node.core().replica().versionDirty(key).orElse(sent));
        return Optional.of(new Match(
                shown,
                dirty,
                node.reader().holds().contains(key),
                fault(shown, registered.encoded(), node.registry().health(key)),
                obstacle(shown, node.rulesCovering(shown).stream().filter(rule -> !targets.contains(rule.target())))));
    }

    private static @Nullable String fault(
            LiveInstance shown, EncodedInstance registered, @Nullable InstanceStatus health) {
        // The override UP and an operator's weight can replace what the instance reports.
        InstanceStatus promoted = shown.overriddenStatus() == InstanceStatus.UP ? InstanceStatus.UP : null;
        if (StatusRules.shown(shown.encoded(), promoted, health) == InstanceStatus.UP) {
            return null;
        }
        InstanceStatus reported = StatusState.markOf(registered).orElse(registered.status());
        if (reported != InstanceStatus.UP) {
            return "reports " + reported;
        }
        return health == InstanceStatus.DOWN ? "fails its health check" : null;
    }

    private static @Nullable String obstacle(LiveInstance shown, Stream<MaintenanceRule> otherRules) {
        InstanceStatus override = shown.overriddenStatus();
        if ((override != InstanceStatus.UNKNOWN && override != InstanceStatus.UP)
                || shown.status() == InstanceStatus.UNKNOWN) {
            return "has the override " + override + "; remove it with " + command("undrain", shown.key());
        }
        if (Overlay.hasWeightZero(shown.encoded())) {
            return "has the weight 0; remove it with " + command("set --weight none", shown.key());
        }
        return otherRules
                .findFirst()
                .map(rule -> RuleDocuments.of(rule, false))
                .map(rule -> "is covered by another rule" + rule.reasonNote()
                        + "; if whoever set it agrees, end it with " + rule.offCommand())
                .orElse(null);
    }

    /** A command for one instance that works as printed. */
    static String command(String verb, InstanceKey key) {
        return "rollcall " + verb + " " + Words.argument(Namespace.shown(key.app())) + " " + Words.argument(key.id())
                + " --namespace " + Namespace.of(key).name();
    }

    InstanceKey key() {
        return shown.key();
    }

    StoredName application() {
        return StoredName.of(key());
    }

    /** Changes with the process and its address. Without a known process, each registration changes it. */
    List<Object> identity() {
        return shown.process() == ProcessMatch.NO_PROCESS
                ? List.of(key(), shown.encoded().lastDirtyTimestamp())
                : List.of(key(), shown.process(), ProcessAddress.of(shown));
    }

    /** The form in which a {@link Baseline} keeps the process; empty if it is unknown. It is equal at all nodes. */
    Optional<Integer> processHash() {
        return shown.process() == ProcessMatch.NO_PROCESS
                ? Optional.empty()
                : Optional.of(Objects.hash(key().id(), shown.process()));
    }

    /** Whether the instance can be expected to answer calls. */
    boolean isFit() {
        return fault == null && !isHeld;
    }

    /** Null if only the request's rules keep calls away. */
    @Nullable
    String whyNotLiving() {
        if (fault != null) {
            return fault;
        }
        return isHeld ? "seems dead; start it again, or remove it with " + command("cancel", key()) : obstacle;
    }

    /** Only one process can listen at an address, so an older registration there belongs to a killed one. */
    static Stream<Match> withoutReplaced(Stream<Match> matches) {
        return matches
                .collect(Collectors.groupingBy(match -> Map.entry(match.application(), ProcessAddress.of(match.shown))))
                .entrySet()
                .stream()
                .flatMap(group -> {
                    boolean isOneProcess = identifiesProcess(group.getKey().getValue());
                    long newest = group.getValue().stream()
                            .mapToLong(Match::dirty)
                            .max()
                            .orElseThrow();
                    return group.getValue().stream().filter(match -> !isOneProcess || match.dirty == newest);
                });
    }

    /** Each machine has its own loopback addresses, and any number of processes can register the port 0. */
    private static boolean identifiesProcess(ProcessAddress at) {
        return at.port() > 0
                && HostAndPort.ipAddress(at.address())
                        .filter(InetAddress::isLoopbackAddress)
                        .isEmpty();
    }

    static Baseline count(Stream<Match> matches) {
        return new Baseline(
                matches.collect(Collectors.toMap(Match::application, Match::counts, Baseline.Counts::plus)));
    }

    private Baseline.Counts counts() {
        return new Baseline.Counts(
                isFit() && obstacle == null ? 1 : 0,
                isFit() && obstacle != null ? 1 : 0,
                dirty,
                processHash().map(Set::of).orElse(null));
    }
}
