package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.restart.RestartGrace;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.view.ListVersion;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Answers the reads of Nacos clients. Each instance is rendered once after its change, and a query only selects from the
 * result. A read throws {@link NoRoomException} if the heap budget refuses it. Thread-safe.
 */
public final class ServiceListings {
    /** The heap of a name in a page of services, and of each of its characters, with all copies up to the answer. */
    private static final int NAME_BYTES = 150;

    private static final int NAME_CHARACTER_BYTES = 12;

    /** The heap of the other fields of a service in the catalog, of a cluster or of a namespace, counted in the same way. */
    private static final int ENTRY_BYTES = 600;

    private final RegistryReader reader;
    private final InstantSource wall;
    private final HeapBudget budget;
    private final RestartGrace grace;

    /** By the stored name of the application. */
    private final DerivedCache<String, RenderedHosts> mapped;

    /** One page of services, and the number of all. */
    public record ServicePage(int count, List<ServiceName> services) {}

    /**
     * The instances of a service in numbers, including disabled ones.
     *
     * @param ephemeral whether any of them is
     */
    public record Summary(int instances, int healthy, boolean ephemeral, SortedSet<String> clusters) {}

    public ServiceListings(RegistryReader reader, InstantSource wall, HeapBudget budget, RestartGrace grace) {
        this.reader = reader;
        this.wall = wall;
        this.budget = budget;
        this.grace = grace;

        mapped = reader.newCache((application, hosts) -> 2L * application.length() + hosts.bytes());
    }

    /** Refuses a request for an unknown service while its instances may still register again after a restart. */
    public void requireKnown(Service service) {
        if (!grace.mayDeny() && !hasInstances(service)) {
            throw restarted();
        }
    }

    public boolean hasInstances(Service service) {
        return reader.list(service.namespace()).has(service.name().vip());
    }

    /** The namespaces whose changes can concern the listings of a namespace. */
    public List<Namespace> origins(Namespace namespace) {
        return reader.origins(namespace);
    }

    private static NacosException restarted() {
        return new NacosException(NacosException.Code.NOT_READY, RestartGrace.REFUSAL);
    }

    /** The listing has the present time. A request must pass {@link #requireKnown} first. */
    public ServiceListing of(ServiceQuery query) {
        return select(query, host -> host.isEnabled);
    }

    /** The same for operators. */
    public ServiceListing withDisabled(ServiceQuery query) {
        return select(query, host -> true);
    }

    private ServiceListing select(ServiceQuery query, Predicate<RenderedHost> isShown) {
        // Read before the instances, so that a change which this answer misses gets no earlier time.
        long now = millis();
        CallerList list = reader.list(query.service().namespace());
        RenderedHosts hosts = hosts(list, query.service());

        Set<String> clusters = Arrays.stream(query.clusters().split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        Predicate<RenderedHost> isInClusters = host -> clusters.isEmpty() || clusters.contains(host.cluster);
        Collection<RenderedHost> selected = hosts.select(
                host -> isShown.test(host) && isInClusters.test(host) && (!query.healthyOnly() || host.isUp));
        if (selected.isEmpty() && query.avoidsEmpty() && !query.healthyOnly()) {
            // One disabled host makes the client replace its last list.
            selected = hosts.all().stream()
                    .filter(isInClusters)
                    .limit(1)
                    .map(RenderedHost::unhealthy)
                    .toList();
        }
        long uncached = hosts.bytes() > mapped.capacity() ? hosts.bytes() : 0;
        return new ServiceListing(query, new ServiceListing.Content(selected, uncached), now, budget);
    }

    /** The wall clock of the listings. */
    public long millis() {
        return wall.millis();
    }

    private RenderedHosts hosts(CallerList list, Service service) {
        ListVersion version = list.version(service.name().vip());
        if (version == null) {
            return RenderedHosts.NONE;
        }
        String application = service.stored().text();
        RenderedHosts before = Objects.requireNonNullElse(mapped.last(application), RenderedHosts.NONE);
        return mapped.get(
                application,
                version,
                grant -> before.changedTo(list.instances(service.name().vip()), grant));
    }

    /** Finds an instance by address and cluster, also one that is out of service, or that a fallback hides. */
    public Optional<NacosInstance> find(Service service, NacosInstance wanted) {
        requireKnown(service);
        CallerList list = reader.list(service.namespace());
        Optional<NacosInstance> listed =
                find(list.endpoints(service.name().vip()).iterator(), wanted);
        return listed.isPresent() || !list.isDerived()
                ? listed
                : find(
                        reader.own().instances(service.stored()).stream()
                                .map(Endpoint::of)
                                .iterator(),
                        wanted);
    }

    private static Optional<NacosInstance> find(Iterator<Endpoint> endpoints, NacosInstance wanted) {
        while (endpoints.hasNext()) {
            Endpoint endpoint = endpoints.next();
            Optional<NacosInstance> found = endpoint.destination().address().equals(wanted.ip())
                    ? InstanceMapping.toNacos(endpoint).filter(host -> host.id().equals(wanted.id()))
                    : Optional.empty();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Counts the instances of a service, and renders the result under a grant. */
    public <T> T summary(Service service, Function<Summary, T> render) {
        requireKnown(service);
        CallerList list = reader.list(service.namespace());

        Collection<RenderedHost> hosts = hosts(list, service).select(host -> true);
        try (Grant grant = reader.grant()) {
            SortedSet<String> clusters = new TreeSet<>();
            int healthy = 0;
            for (RenderedHost host : hosts) {
                healthy += host.isUp ? 1 : 0;
                if (clusters.add(host.cluster)) {
                    grant.take(ENTRY_BYTES
                            + (long) NAME_CHARACTER_BYTES
                                    * (host.cluster.length()
                                            + service.stored().text().length()));
                }
            }
            boolean ephemeral = hosts.stream().anyMatch(host -> host.isEphemeral);
            return render.apply(new Summary(hosts.size(), healthy, ephemeral, clusters));
        }
    }

    /** Lists the names of one group, and renders them under a grant. HTTP and gRPC name the fields of this request alike. */
    public <T> T servicesOfGroup(
            Namespace namespace, Fields request, int defaultPageSize, Function<ServicePage, T> render) {
        String named = request.text("groupName");
        String group = named.isBlank() ? ServiceName.DEFAULT_GROUP : named;
        return page(
                namespace,
                service -> service.group().equalsIgnoreCase(group),
                PageRange.read(request, defaultPageSize),
                0,
                render);
    }

    /** Lists services for the catalog, and renders them under a grant. The filter gets names in any letter case. */
    public <T> T services(
            Namespace namespace, Predicate<ServiceName> filter, PageRange range, Function<ServicePage, T> render) {
        return page(namespace, filter, range, ENTRY_BYTES, render);
    }

    private <T> T page(
            Namespace namespace,
            Predicate<ServiceName> filter,
            PageRange range,
            int entryBytes,
            Function<ServicePage, T> render) {
        requireGraceOver();
        try (Grant grant = reader.grant()) {
            CallerList list = reader.list(namespace);
            grant.take((long) NAME_BYTES * list.applicationCount());
            List<String> applications = list.applications().stream()
                    .filter(application ->
                            ServiceName.of(application, null).filter(filter).isPresent())
                    .toList();
            List<String> ofPage = range.of(applications);
            grant.take(ofPage.stream()
                    .mapToLong(name -> entryBytes + (long) NAME_CHARACTER_BYTES * name.length())
                    .sum());
            List<ServiceName> services = ofPage.stream()
                    .flatMap(application -> ServiceName.of(application, vip(list, application)).stream())
                    .toList();
            return render.apply(new ServicePage(applications.size(), services));
        }
    }

    /** Lists the instances of some services, in every status, and renders them under a grant. */
    public <T> T instances(
            List<Namespace> namespaces, Predicate<ServiceName> filter, Function<Iterable<NacosInstance>, T> render) {
        requireGraceOver();
        try (Grant grant = reader.grant()) {
            // The stream maps one service at a time.
            return render.apply(() -> namespaces.stream()
                    .map(reader::list)
                    .flatMap(list -> list.applications().stream()
                            .filter(name ->
                                    ServiceName.of(name, null).filter(filter).isPresent())
                            .map(name -> Map.entry(name, list)))
                    .toList()
                    .stream()
                    .flatMap(service -> mapped(service.getValue(), service.getKey(), grant).stream())
                    .iterator());
        }
    }

    /** Maps a service, with one instance for each address. The grant covers them and the copies of their document. */
    private static Collection<NacosInstance> mapped(CallerList list, String application, Grant grant) {
        list.instances(application)
                .forEach(instance ->
                        grant.take(ENTRY_BYTES + 3L * instance.encoded().members().length));
        Map<String, NacosInstance> byAddress = new LinkedHashMap<>();
        for (Endpoint endpoint : list.endpoints(application)) {
            InstanceMapping.toNacos(endpoint).ifPresent(host -> byAddress.putIfAbsent(host.id(), host));
        }
        return byAddress.values();
    }

    /** Lists {@code public} and the namespaces that have instances, and renders them under a grant. */
    public <T> T namespaces(Function<Set<Namespace>, T> render) {
        requireGraceOver();
        Set<Namespace> all = reader.own().namespaces().keySet();
        try (Grant grant = reader.grant()) {
            grant.take(all.stream()
                    .mapToLong(each -> ENTRY_BYTES
                            + (long) NAME_CHARACTER_BYTES * each.name().length())
                    .sum());
            return render.apply(all);
        }
    }

    private void requireGraceOver() {
        if (!grace.isOver()) {
            throw restarted();
        }
    }

    private static @Nullable String vip(CallerList list, String application) {
        var instances = list.instances(application);
        return instances.isEmpty() ? null : instances.get(0).encoded().vips();
    }
}
