package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.diagnosis.why.LostInstance;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.outages.ApplicationVerdict;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.protocol.v1.page.PageDocuments.Unlisted;
import io.rollcall.server.registry.history.EventDetail.Gone;
import io.rollcall.server.registry.history.InstanceAddress;
import io.rollcall.server.registry.history.InstanceHistory.EventOf;
import io.rollcall.server.registry.read.CallerList;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the instances that belong to a host, but are missing in the page's watch. Without them, the page would not show
 * a host that has lost all its instances, or whose drained instances have caused a failover.
 *
 * @param host empty for all hosts
 */
record UnlistedSearch(NodeContext node, Namespace namespace, String host) {
    private static final int MOST_INSTANCES = 5_000;

    PageDocuments.UnlistedInstances run() {
        List<Unlisted> found =
                Stream.concat(hidden(), lost()).limit(MOST_INSTANCES + 1).toList();
        boolean isCut = found.size() > MOST_INSTANCES;
        return new PageDocuments.UnlistedInstances(isCut ? found.subList(0, MOST_INSTANCES) : found, isCut);
    }

    /** Returns the recently lost instances, newest first. With drained ones, the page shows their host as gone. */
    private Stream<Unlisted> lost() {
        long since = node.environment().wall().millis() - LocalAnswers.LOST_FOR.toMillis();
        return node.registry().history().gone(namespace).stream()
                .filter(each -> each.event().detail() instanceof Gone gone
                        && !gone.cause().isRequest())
                .filter(each -> each.event().atMillis() >= since)
                .sorted(Comparator.comparingLong((EventOf each) -> each.event().atMillis())
                        .reversed())
                .flatMap(each ->
                        LostInstance.gone(each.key(), node.registry().history().of(each.key())).stream())
                .flatMap(lost -> onHost(lost.key(), lost.address(), null, lost.since(), lost.says()));
    }

    private Stream<Unlisted> hidden() {
        CallerList list = node.reader().list(namespace);
        if (!list.isDerived()) {
            return Stream.empty();
        }
        return node.outages().verdicts().in(namespace).stream()
                .flatMap(verdict -> Stream.ofNullable(
                                list.origin(verdict.application().shown()))
                        .filter(origin -> !origin.equals(namespace))
                        .flatMap(origin -> ownInstances(verdict, origin)));
    }

    private Stream<Unlisted> ownInstances(ApplicationVerdict verdict, Namespace origin) {
        return node.reader().own().instances(verdict.application()).stream()
                .flatMap(each -> onHost(
                        each.key(),
                        InstanceAddress.of(each.encoded().instance()),
                        each,
                        verdict.since(),
                        "is " + (each.status() == InstanceStatus.UP ? "held" : each.status())
                                + ", so callers get the instances of " + origin));
    }

    /** Returns the row for an instance, or nothing if its address is unknown or on another host. */
    private Stream<Unlisted> onHost(
            InstanceKey key,
            @Nullable InstanceAddress address,
            @Nullable LiveInstance registered,
            @Nullable Instant at,
            String says) {
        if (address == null || !(host.isEmpty() || address.placement().isOn(host))) {
            return Stream.empty();
        }
        Placement placement = address.placement();
        InstanceStatus override = registered == null ? InstanceStatus.UNKNOWN : registered.overriddenStatus();
        return Stream.of(new Unlisted(
                Namespace.shown(key.app()),
                key.id(),
                placement.host(),
                placement.zone(),
                address.ipAndPort(),
                registered == null ? null : registered.status().name(),
                override == InstanceStatus.UNKNOWN ? null : override.name(),
                at == null ? null : at.toString(),
                says));
    }
}
