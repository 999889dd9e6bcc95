package io.rollcall.server.cli.migration;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.internal.Application;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import io.rollcall.server.registry.view.Endpoint;
import java.util.List;

/** Prepares the instances of a Nacos server for an import, and those of any registry for a comparison with them. */
final class NacosInstances {
    private NacosInstances() {}

    /**
     * Returns what an import registers. Its timestamp is 0, so a registration by its client replaces it. It is not renewed
     * until its client moves, so it gets at least the default lease instead of the 15 s of Nacos.
     */
    static RegisteredInstance imported(RegisteredInstance read) {
        Instance instance = read.instance();
        boolean isShort = instance.lease().durationSeconds() < LeaseTerms.DEFAULT.durationSeconds();
        return new RegisteredInstance(isShort ? instance.withLease(LeaseTerms.DEFAULT) : instance, Registration.NONE);
    }

    /**
     * Returns only what Nacos clients see of an instance. It is then known by its address, whichever protocol registered
     * it, and has no timestamp, lease or link of its own. An instance that they cannot see stays as it is.
     */
    static RegisteredInstance asSeenByNacos(RegisteredInstance listed) {
        Instance instance = listed.instance();
        Endpoint endpoint = Endpoint.of(instance, instance.status(), !Listing.isPersistent(listed));
        try {
            return ServiceName.of(instance.app(), null)
                    .flatMap(
                            service -> InstanceMapping.toNacos(endpoint).map(seen -> NacosReader.mapped(service, seen)))
                    .map(seen -> new RegisteredInstance(seen, Registration.NONE))
                    .orElse(listed);
        } catch (InvalidInstanceException unseen) {
            return listed;
        }
    }

    /** Returns what a Nacos server would list: no instance that is out of service. */
    static Listing asListedByNacos(Listing listing) {
        List<Application> applications = listing.applications().stream()
                .map(application -> new Application(
                        application.name(),
                        application.instances().stream()
                                .filter(each -> each.instance().status() != InstanceStatus.OUT_OF_SERVICE)
                                .map(NacosInstances::asSeenByNacos)
                                .toList()))
                .toList();
        return new Listing(listing.base(), applications, listing.unusable());
    }
}
