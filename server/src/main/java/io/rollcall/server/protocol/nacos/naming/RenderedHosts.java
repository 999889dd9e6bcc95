package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.registry.view.Endpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The instances of one service as Nacos clients see them, in any status and cluster. Immutable.
 *
 * @param all sorted by id
 * @param hasTwins whether two have one address, as when an application registers by two protocols
 * @param bytes their approximate heap
 */
record RenderedHosts(List<RenderedHost> all, boolean hasTwins, long bytes) {
    static final RenderedHosts NONE = new RenderedHosts(List.of(), false, 0);

    /** Maps the service after a change. It parses only the instances that differ from these hosts, one at a time. */
    RenderedHosts changedTo(List<LiveInstance> instances, Grant grant) {
        List<RenderedHost> next = new ArrayList<>(instances.size());
        Set<String> addresses = new HashSet<>();
        long nextBytes = 0;
        int known = 0;
        for (LiveInstance instance : instances) {
            String id = instance.key().id();
            while (known < all.size() && all.get(known).id.compareTo(id) < 0) {
                known++;
            }
            Optional<RenderedHost> host = known < all.size()
                            && all.get(known).id.equals(id)
                            && all.get(known).isOf(instance)
                    ? Optional.of(all.get(known))
                    : InstanceMapping.toNacos(Endpoint.of(instance)).map(mapped -> new RenderedHost(instance, mapped));
            if (host.isPresent()) {
                grant.take(host.get().bytes());
                nextBytes += host.get().bytes();
                next.add(host.get());
                addresses.add(host.get().address);
            }
        }
        return new RenderedHosts(next, addresses.size() < next.size(), nextBytes);
    }

    /** The hosts that match, one for each address: the first that is UP, or else the first. */
    Collection<RenderedHost> select(Predicate<RenderedHost> matches) {
        List<RenderedHost> matching = all.stream().filter(matches).toList();
        if (!hasTwins) {
            return matching;
        }
        Map<String, RenderedHost> byAddress = new LinkedHashMap<>();
        for (RenderedHost host : matching) {
            byAddress.merge(host.address, host, (first, twin) -> !first.isUp && twin.isUp ? twin : first);
        }
        return byAddress.values();
    }
}
