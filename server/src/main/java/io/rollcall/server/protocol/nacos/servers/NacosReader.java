package io.rollcall.server.protocol.nacos.servers;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.registry.ConsistencyRules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads one namespace of a Nacos server: first the names of its services, then the instances of each. Nacos leaves
 * disabled instances out of these lists, and this reader skips the copies from {@code rollcall export}.
 */
public final class NacosReader implements ServerReader {
    /** One page must have all services. If a service left between two pages, a living one could be on neither. */
    static final int PAGE_SIZE = 1_000_000;

    /** Each service needs a request. With this many at once, 2,000 services at 70 ms take 9 s. */
    private static final int IN_FLIGHT = 16;

    /** A service as the server names it. The registry may not accept the name. */
    private record Service(String group, String name) {
        String grouped() {
            return group + "@@" + name;
        }

        Stream<ServiceName> ifValid() {
            try {
                return Stream.of(new ServiceName(group, name));
            } catch (InvalidInstanceException invalid) {
                return Stream.empty();
            }
        }
    }

    /** @param count of the services on all pages */
    private record Page(int count, List<Service> services) {}

    private final NacosHttp http;
    private final String namespace;
    private final List<String> groups;

    /** The services that had instances at the last reading. Only its own empty list shows that a service is gone. */
    private Set<Service> living = Set.of();

    public NacosReader(Source source, Http http) {
        this.http = new NacosHttp(http, source);
        this.namespace = source.namespace();
        this.groups = source.groups();
    }

    /** Returns an instance of a Nacos server as the registry holds it. */
    public static Instance mapped(ServiceName service, NacosInstance from) {
        Instance instance = InstanceMapping.toRegistry(service, from);
        Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
        if (!from.ephemeral()) {
            metadata.put(ConsistencyRules.MARK, "false");
        }
        return instance.withMetadata(metadata);
    }

    @Override
    public Content read() {
        Set<Service> known = living;
        // A service that this login may no longer read must not make every later reading fail.
        living = Set.of();
        return http.withValidToken(() -> readAll(known));
    }

    /** Returns the services whose names the registry accepts. */
    public List<ServiceName> serviceNames() {
        return http.withValidToken(() -> orDefaultGroup(services())).stream()
                .flatMap(Service::ifValid)
                .toList();
    }

    private Set<Service> orDefaultGroup(Optional<? extends Collection<Service>> all) {
        return new LinkedHashSet<>(all.isPresent() ? all.get() : ofGroup(ServiceName.DEFAULT_GROUP));
    }

    private Content readAll(Set<Service> known) {
        List<Application> applications = new ArrayList<>();
        List<UnusableInstance> unusable = new ArrayList<>();
        Optional<? extends Collection<Service>> all = services();
        Set<Service> services = orDefaultGroup(all);
        services.addAll(known);
        Set<Service> found = new LinkedHashSet<>();
        int persistentCopies = 0;
        Iterator<Service> unasked = services.iterator();
        Queue<Supplier<Fields>> inFlight = new ArrayDeque<>();
        for (Service service : services) {
            while (inFlight.size() < IN_FLIGHT && unasked.hasNext()) {
                inFlight.add(ask(unasked.next()));
            }
            List<RegisteredInstance> instances = new ArrayList<>();
            for (RegisteredInstance listed :
                    instances(service, inFlight.remove().get(), unusable)) {
                Map<String, String> metadata = listed.instance().metadata();
                if (!CopyMark.isIn(metadata)) {
                    instances.add(listed);
                } else if (metadata.containsKey(ConsistencyRules.MARK)) {
                    persistentCopies++;
                }
            }
            if (!instances.isEmpty()) {
                found.add(service);
                applications.add(new Application(instances.get(0).key().app(), instances));
            }
        }
        living = found;
        return new Content(applications, unusable, all.isEmpty(), persistentCopies);
    }

    /** Returns nothing if no group is named, and the server does not list them. */
    private Optional<? extends Collection<Service>> services() {
        if (!groups.isEmpty()) {
            return Optional.of(groups.stream()
                    .distinct()
                    .flatMap(group -> ofGroup(group).stream())
                    .toList());
        }
        // Only the catalog lists all groups. Nacos 3 has moved it, and shows it to administrators only.
        return pages(number -> http.find("v1/ns/catalog/services", page(number))
                        .map(all -> catalog(all, "count", "serviceList")))
                .or(() -> pages(number -> http.find("v3/admin/ns/service/list", page(number))
                        .map(all -> catalog(all.object("data"), "totalCount", "pageItems"))));
    }

    private static Page catalog(Fields page, String count, String list) {
        return new Page(
                page.integer(count, 0),
                page.objects(list).stream()
                        .map(each -> new Service(each.text("groupName"), each.text("name")))
                        .toList());
    }

    private Set<Service> ofGroup(String group) {
        return pages(number -> {
                    Map<String, String> query = new HashMap<>(page(number));
                    query.put("groupName", group);
                    Fields page = http.get("v1/ns/service/list", query);
                    return Optional.of(new Page(
                            page.integer("count", 0),
                            page.texts("doms").stream()
                                    .map(name -> new Service(group, name))
                                    .toList()));
                })
                .orElseThrow();
    }

    private Map<String, String> page(int number) {
        return Map.of(
                "namespaceId", namespace, "pageNo", Integer.toString(number), "pageSize", Integer.toString(PAGE_SIZE));
    }

    /** Reads further pages only from a server that limits their size. Returns nothing if a page cannot be read. */
    private static Optional<Set<Service>> pages(IntFunction<Optional<Page>> pages) {
        Set<Service> services = new LinkedHashSet<>();
        for (int number = 1; ; number++) {
            Page page = pages.apply(number).orElse(null);
            if (page == null) {
                return Optional.empty();
            }
            if (!services.addAll(page.services()) || services.size() >= page.count()) {
                return Optional.of(services);
            }
        }
    }

    private Supplier<Fields> ask(Service service) {
        return http.start(
                "v1/ns/instance/list",
                Map.of("namespaceId", namespace, "serviceName", service.grouped(), "healthyOnly", "false"));
    }

    private static List<RegisteredInstance> instances(Service service, Fields answer, List<UnusableInstance> unusable) {
        List<RegisteredInstance> instances = new ArrayList<>();
        for (Fields host : answer.objects("hosts")) {
            try {
                ServiceName name = new ServiceName(service.group(), service.name());
                instances.add(new RegisteredInstance(mapped(name, NacosJson.readListed(host)), Registration.NONE));
            } catch (InvalidInstanceException | MalformedDocumentException wrong) {
                String id = host.text("ip") + ":" + host.text("port");
                unusable.add(new UnusableInstance(
                        Excerpt.of(service.grouped()), Excerpt.of(id), String.valueOf(wrong.getMessage())));
            }
        }
        return instances;
    }
}
