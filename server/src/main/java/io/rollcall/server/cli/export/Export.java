package io.rollcall.server.cli.export;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.server.cli.migration.Listing;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosHttp;
import io.rollcall.server.registry.compose.Origin;
import io.rollcall.server.registry.view.Endpoint;
import java.util.List;
import java.util.Optional;

/**
 * A Rollcall instance, with the copy that {@code rollcall export} registers for it at Nacos.
 *
 * @param isImported whether {@code rollcall import} took it from Nacos, and no client has registered it since. A copy
 *     would revive it after it has left Nacos
 */
record Export(InstanceKey key, ServiceName service, NacosInstance copy, boolean isImported) {
    /**
     * Whether an instance has registered directly at Rollcall, or is a shared pod. Exporting an instance that came from
     * another registry could copy it back and forth.
     */
    static boolean isOwn(Instance instance) {
        return Origin.isOriginal(instance) && !CopyMark.isIn(instance.metadata());
    }

    /** Empty if Nacos clients cannot see the instance, because of its name or its address. */
    static Optional<Export> of(RegisteredInstance listed) {
        Instance instance = listed.instance();
        // Check the override, because a drained instance that reports DOWN shows DOWN, yet must stay disabled.
        boolean isDrained = listed.registration().overriddenStatus() == InstanceStatus.OUT_OF_SERVICE;
        Endpoint endpoint = Endpoint.of(
                instance, isDrained ? InstanceStatus.OUT_OF_SERVICE : instance.status(), !Listing.isPersistent(listed));
        boolean isImported = instance.lastDirtyTimestamp() == 0 && Marks.isOfNacos(instance.metadata());
        return ServiceName.of(instance.app(), instance.vips().plain())
                .flatMap(service -> InstanceMapping.toNacos(endpoint)
                        .map(seen -> new Export(instance.key(), service, CopyMark.copyOf(seen), isImported)));
    }

    Export asEphemeral() {
        return new Export(key, service, copy.asEphemeral(), isImported);
    }

    /** Whether the login lacks a right for persistent copies, and the mode of the service allows ephemeral ones. */
    static boolean needsEphemeralCopies(ServerReader.RefusedException refusal, List<NacosInstance> listed) {
        return NacosHttp.isDenial(refusal.status()) && listed.stream().allMatch(NacosInstance::ephemeral);
    }

    boolean hasCopyIn(List<NacosInstance> listed) {
        return listed.stream()
                .anyMatch(other -> other.address().equals(copy.address()) && CopyMark.isIn(other.metadata()));
    }

    /** Compares a persistent copy without its marks. It also ignores the health, which Nacos checks itself. */
    static boolean isUpToDate(NacosInstance copy, NacosInstance listed) {
        return CopyMark.unmarked(copy.unhealthy()).equals(CopyMark.unmarked(listed.unhealthy()));
    }

    /** Returns why Nacos would refuse the mode of a copy. */
    static Optional<String> modeConflict(NacosInstance copy, List<NacosInstance> listed) {
        return listed.stream()
                .filter(other -> other.ephemeral() != copy.ephemeral())
                .findAny()
                .map(other -> "Nacos allows one mode in a service, and has "
                        + (other.ephemeral() ? "ephemeral" : "persistent") + " instances in this one");
    }

    /**
     * Whether a Nacos client has registered the copy's address, so that the copy is not needed. An unhealthy ephemeral
     * instance does not replace a healthy ephemeral copy: it may be left over from a process that has moved to
     * Rollcall.
     */
    static boolean isReplacedBy(NacosInstance copy, NacosInstance listed) {
        return listed.address().equals(copy.address())
                && !CopyMark.isIn(listed.metadata())
                && (listed.healthy() || !listed.ephemeral() || !copy.healthy() || !copy.ephemeral());
    }
}
