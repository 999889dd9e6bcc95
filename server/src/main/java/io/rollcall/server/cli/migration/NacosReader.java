package io.rollcall.server.cli.migration;

import io.rollcall.client.model.Application;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Reads one namespace of a Nacos server: first the names of its services, then the instances of each. Nacos leaves
 * disabled instances out of these lists.
 *
 * @param groups the groups to read; empty for all that the server lists
 */
record NacosReader(
        NacosHttp http, RegistryAddress address, String namespace, List<String> groups, Consumer<String> notes)
        implements Supplier<Listing> {
    private static final int PAGE_SIZE = 500;

    /** A service as the server names it. The registry may not accept the name. */
    private record Service(String group, String name) {}

    /** @param count of the services on all pages */
    private record Page(int count, List<Service> services) {}

    static boolean isNacos(URI url) {
        return url.getPath().endsWith("/nacos/") && !url.getPath().endsWith("/ns/nacos/");
    }

    @Override
    public Listing get() {
        List<Application> applications = new ArrayList<>();
        List<UnusableInstance> unusable = new ArrayList<>();
        try {
            for (Service service : services()) {
                List<RegisteredInstance> instances = instances(service, unusable);
                if (!instances.isEmpty()) {
                    applications.add(new Application(instances.get(0).key().app(), instances));
                }
            }
        } catch (MalformedDocumentException broken) {
            throw new CommandFailedException(
                    "the answer of " + address + " is not that of a Nacos server: " + broken.getMessage());
        }
        return new Listing(address.typed(), applications, unusable);
    }

    private Collection<Service> services() {
        if (!groups.isEmpty()) {
            return groups.stream()
                    .distinct()
                    .flatMap(group -> ofGroup(group).stream())
                    .toList();
        }
        // Only the catalog lists all groups. Nacos 3 has moved it, and shows it to administrators only.
        return pages(number -> http.find("v1/ns/catalog/services", page(number))
                        .map(all -> catalog(all, "count", "serviceList")))
                .or(() -> pages(number -> http.find("v3/admin/ns/service/list", page(number))
                        .map(all -> catalog(all.object("data"), "totalCount", "pageItems"))))
                .orElseGet(() -> {
                    Set<Service> services = ofGroup(ServiceName.DEFAULT_GROUP);
                    notes.accept(address + " does not list its groups, so only " + ServiceName.DEFAULT_GROUP
                            + " is read. Name all groups with --group, or log in as an administrator.");
                    return services;
                });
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

    /** Reads until it has all services, or a page has no new one. Returns nothing if a page cannot be read. */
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

    private List<RegisteredInstance> instances(Service service, List<UnusableInstance> unusable) {
        String grouped = service.group() + "@@" + service.name();
        Map<String, String> query = Map.of("namespaceId", namespace, "serviceName", grouped, "healthyOnly", "false");
        List<RegisteredInstance> instances = new ArrayList<>();
        for (Fields host : http.get("v1/ns/instance/list", query).objects("hosts")) {
            try {
                instances.add(NacosInstances.imported(
                        new ServiceName(service.group(), service.name()), NacosJson.read(host)));
            } catch (InvalidInstanceException | MalformedDocumentException wrong) {
                String id = host.text("ip") + ":" + host.text("port");
                unusable.add(
                        new UnusableInstance(Excerpt.of(grouped), Excerpt.of(id), String.valueOf(wrong.getMessage())));
            }
        }
        return instances;
    }
}
