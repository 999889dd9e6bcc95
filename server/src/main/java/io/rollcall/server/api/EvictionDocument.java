package io.rollcall.server.api;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import java.util.List;

/**
 * The answer to {@code GET} and {@code POST eviction}. It describes the state before the eviction.
 *
 * @param otherNamespaces those with held instances that the request leaves out, as far as the caller may read them
 * @param notReached the peers that have not confirmed the request; empty in a preview
 * @param cutOff whether this node is cut off from most nodes, where the held instances may renew
 */
public record EvictionDocument(
        List<Application> applications,
        SilentNodes silentNodes,
        List<String> otherNamespaces,
        List<String> notReached,
        boolean cutOff) {

    /**
     * An application that has held instances, or loses its last ones.
     *
     * @param losesLast whether the eviction leaves the application or one of its virtual addresses no UP instance, now or when the leases at a silent or stopped node end
     */
    public record Application(String namespace, String name, List<String> held, int living, boolean losesLast) {}

    /** Whether the eviction includes the instances that are held because a node is silent. */
    public enum SilentNodes {
        NONE,
        INCLUDED,
        NEEDS_ALL_NAMESPACES,
        FORBIDDEN
    }

    public EvictionDocument withNotReached(List<String> peers) {
        return new EvictionDocument(applications, silentNodes, otherNamespaces, peers, cutOff);
    }

    /** The held instances by their stored keys. */
    public List<InstanceKey> keys() {
        return applications.stream()
                .flatMap(app -> app.held.stream().map(id -> new Namespace(app.namespace).key(app.name, id)))
                .toList();
    }
}
