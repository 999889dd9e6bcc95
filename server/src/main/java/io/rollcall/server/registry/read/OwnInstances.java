package io.rollcall.server.registry.read;

import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The instances of each namespace without what it borrows, for writes, limits, metrics and diagnosis. Answers to callers
 * must come from a {@link CallerList}, or they miss a fallback. Thread-safe.
 */
public final class OwnInstances {
    private final ViewPublisher publisher;
    private final InstanceFinder hosts;

    OwnInstances(ViewPublisher publisher, InstanceFinder hosts) {
        this.publisher = publisher;
        this.hosts = hosts;
    }

    /** The instances of an application, sorted by id; empty if it has none. */
    public List<LiveInstance> instances(StoredName application) {
        return publisher.own(application.namespace()).instances(application.text());
    }

    /**
     * The instances that have one of these as their host name or IP address, sorted by application and id.
     *
     * @param normalized see {@code Placement.normalize}
     */
    public Stream<LiveInstance> onHosts(Namespace namespace, Set<String> normalized) {
        return hosts.find(namespace, index(namespace), normalized);
    }

    /** The sorted names of a namespace's applications, in upper case and without the namespace. */
    public List<String> applications(Namespace namespace) {
        return index(namespace).names().stream().sorted().toList();
    }

    public int applicationCount(Namespace namespace) {
        return index(namespace).size();
    }

    /** The number of instances in a namespace. */
    public int size(Namespace namespace) {
        return index(namespace).counts().total();
    }

    /** A hash of all instances of a namespace. It is equal on nodes that have the same instances. */
    public long digest(Namespace namespace) {
        return publisher.own(namespace).digest();
    }

    /** Whether a namespace has instances. Cheaper than {@link #size} while instances register. */
    public boolean exists(Namespace namespace) {
        return publisher.hasInstances(namespace);
    }

    /** The number of instances by status, for {@code public} and for each other namespace that has instances. */
    public SortedMap<Namespace, StatusCounts> namespaces() {
        SortedMap<Namespace, StatusCounts> counts = new TreeMap<>();
        publisher.all().forEach((namespace, view) -> {
            if (namespace.isPublic() || view.applications().size() > 0) {
                counts.put(namespace, view.applications().counts());
            }
        });
        return counts;
    }

    /** The number of instances of each application in {@code public}, by status. */
    public SortedMap<String, StatusCounts> counts() {
        SortedMap<String, StatusCounts> counts = new TreeMap<>();
        index(Namespace.PUBLIC).all().forEach(application -> counts.put(application.name(), application.counts()));
        return counts;
    }

    ApplicationIndex index(Namespace namespace) {
        return publisher.own(namespace).applications();
    }
}
