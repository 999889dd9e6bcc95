package io.rollcall.server.protocol.nacos.naming;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.Namespace;
import io.rollcall.client.wire.Sha256;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.InstanceMapping;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.view.RegistryReader;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Answers the reads of Nacos clients. Each change of a service renders each of its queries once. Thread-safe. */
public final class ServiceListings {
    /** Part of the heap budget for rendered listings: half of the guaranteed share of cached answers. */
    private static final int BUDGET_PERCENT = 3;

    private final RegistryReader reader;
    private final InstantSource wall;
    private final AtomicLong latestMillis = new AtomicLong();
    private final Cache<ServiceQuery, Rendered> rendered;

    /** The next listing needs the last one for its time. The reference is weak, so that no outdated view stays in memory. */
    private record Rendered(WeakReference<List<Endpoint>> source, ServiceListing listing) {}

    /** One page of the services of a group, and the number of all. */
    public record ServicePage(int count, List<String> names) {}

    public ServiceListings(RegistryReader reader, InstantSource wall, HeapBudget budget) {
        this.reader = reader;
        this.wall = wall;
        AtomicLong bytes = new AtomicLong();
        rendered = Caffeine.newBuilder()
                .maximumWeight(budget.limitBytes() / 100 * BUDGET_PERCENT)
                .weigher((ServiceQuery query, Rendered value) ->
                        query.bytes() + value.listing().length())
                .executor(task -> {
                    task.run();
                    bytes.set(cachedBytes());
                })
                .build();
        budget.report(Share.CACHED_ANSWERS, bytes::get);
    }

    private long cachedBytes() {
        return rendered.policy().eviction().orElseThrow().weightedSize().orElse(0);
    }

    /** A listing has a later time than each earlier listing with other content. */
    public ServiceListing of(ServiceQuery query) {
        // Read before the instances: a change that this answer misses then gets a later time.
        long now = millis();
        Rendered known = rendered.getIfPresent(query);
        if (known == null || !known.source().refersTo(endpoints(query.service()))) {
            known = rendered.asMap().compute(query, this::render);
        }
        return known.listing().at(now);
    }

    /** The wall clock, except that it never runs backwards. */
    private long millis() {
        return latestMillis.accumulateAndGet(wall.millis(), Math::max);
    }

    private List<Endpoint> endpoints(Service service) {
        return reader.endpoints(service.namespace(), service.name().vip());
    }

    private Rendered render(ServiceQuery query, @Nullable Rendered before) {
        List<Endpoint> source = endpoints(query.service());
        if (before != null && before.source().refersTo(source)) {
            return before;
        }
        byte[] fields = fields(query, source);
        long digest = ByteBuffer.wrap(Sha256.newDigest().digest(fields)).getLong();
        ServiceListing last = before == null ? null : before.listing();
        ServiceListing listing = last != null && last.digest() == digest
                ? last
                : new ServiceListing(fields, digest, Math.max(millis(), last == null ? 0 : last.refTime()) + 1);
        return new Rendered(new WeakReference<>(source), listing);
    }

    private static byte[] fields(ServiceQuery query, List<Endpoint> source) {
        ServiceName service = query.service().name();
        byte[] object = Json.write(json -> {
            json.writeStartObject();
            json.writeStringField("name", query.groupInName() ? service.grouped() : service.name());
            json.writeStringField("groupName", service.group());
            json.writeStringField("clusters", query.clusters());
            json.writeStringField("checksum", "");
            json.writeBooleanField("allIPs", false);
            json.writeBooleanField("reachProtectionThreshold", false);
            json.writeArrayFieldStart("hosts");
            for (NacosInstance host : hosts(query, source)) {
                json.writeStartObject();
                NacosJson.write(json, service, host);
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
        return Arrays.copyOf(object, object.length - 1);
    }

    /** An application that registers by two protocols has two entries with one address. Nacos clients see the first. */
    private static Collection<NacosInstance> hosts(ServiceQuery query, List<Endpoint> source) {
        Set<String> clusters = Arrays.stream(query.clusters().split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        Map<String, NacosInstance> byId = new LinkedHashMap<>();
        for (Endpoint endpoint : source) {
            InstanceMapping.toNacos(endpoint)
                    .filter(host -> host.enabled() && (host.healthy() || !query.healthyOnly()))
                    .filter(host -> clusters.isEmpty() || clusters.contains(host.cluster()))
                    .ifPresent(host -> byId.putIfAbsent(host.id(), host));
        }
        return byId.values();
    }

    /** Finds an instance by address and cluster, also one that is out of service. */
    public Optional<NacosInstance> find(Service service, NacosInstance wanted) {
        return endpoints(service).stream()
                .flatMap(endpoint -> InstanceMapping.toNacos(endpoint).stream())
                .filter(host -> host.id().equals(wanted.id()))
                .findFirst();
    }

    /** Lists services. HTTP and gRPC name the fields of this request alike. */
    public ServicePage services(Namespace namespace, Fields request) {
        String group = request.text("groupName");
        int page = request.integer("pageNo", 1);
        int pageSize = request.integer("pageSize", Integer.MAX_VALUE);
        if (page < 1 || pageSize < 1) {
            throw new NacosException(NacosException.Code.INVALID, "pageNo and pageSize begin at 1");
        }
        String wanted = group.isBlank() ? ServiceName.DEFAULT_GROUP : group;
        List<String> applications = reader.applications(namespace).stream()
                .filter(application -> ServiceName.of(application, null)
                        .filter(service -> service.group().equalsIgnoreCase(wanted))
                        .isPresent())
                .toList();
        List<String> names = applications.stream()
                .skip((page - 1L) * pageSize)
                .limit(pageSize)
                .flatMap(application -> ServiceName.of(application, vip(namespace, application)).stream())
                .map(ServiceName::name)
                .toList();
        return new ServicePage(applications.size(), names);
    }

    private @Nullable String vip(Namespace namespace, String application) {
        var instances = reader.instances(namespace.stored(application));
        return instances == null ? null : instances.get(0).encoded().vips();
    }
}
