package io.rollcall.server.protocol.consul;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.read.BlockValues;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.DerivedCache;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.routing.Target;
import io.rollcall.server.registry.view.Endpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes the documents of the catalog. They contain no time and no name of a node, so all nodes with the same instances
 * write the same bytes. Each instance appears as a Consul node with one service and one check.
 */
record CatalogJson(Services services, DerivedCache<Namespace, BlockValues<BlockTags>> knownTags) {

    static final String DATACENTER = "dc1";

    private static final JsonFactory JSON = new JsonFactory();

    /** A string in a set, apart from its characters. */
    private static final int ELEMENT_BYTES = 100;

    /** Writes instances or checks. The stream may wait for a client, so this method keeps none of the lists. */
    void write(Supplier<CallerList> lists, CatalogQuery query, OutputStream out) throws IOException {
        // After a failure, the generator is not closed, because that would complete the document.
        JsonGenerator json = JSON.createGenerator(out);
        json.writeStartArray();
        if (query instanceof CatalogQuery.Instances instances) {
            writeInstances(json, lists, instances);
        } else {
            writeChecks(json, lists, (CatalogQuery.Checks) query);
        }
        json.writeEndArray();
        json.close();
    }

    /** What the names need of a block: its distinct tags, and the fingerprint of each instance. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record BlockTags(List<String> tags, byte[] fingerprints, long bytes) implements BlockValues.Value {
        static BlockTags of(List<Endpoint> endpoints) {
            Set<String> tags = new HashSet<>();
            ByteBuffer fingerprints = ByteBuffer.allocate(Long.BYTES * endpoints.size());
            for (Endpoint endpoint : endpoints) {
                CatalogEntry entry = new CatalogEntry(endpoint, CatalogWeights.NONE);
                fingerprints.putLong(entry.fingerprint(endpoint.routingMetadata()));
                tags.addAll(entry.tags());
            }
            long bytes = tags.stream().mapToLong(CatalogJson::bytes).sum() + fingerprints.capacity();
            return new BlockTags(List.copyOf(tags), fingerprints.array(), bytes);
        }
    }

    /**
     * Writes the names into memory: sorting the tags of an application needs a grant, which must not wait for a client.
     *
     * @param fingerprints gets those of all instances. Spring Cloud Consul watches only the names, and reads instances
     *     again when their index changes.
     */
    void writeNames(CallerList list, OutputStream out, Grant grant, Consumer<byte[]> fingerprints) throws IOException {
        List<String> applications = list.applications();
        Iterator<BlockTags> blocks = blockTags(list, applications).values().iterator();
        JsonGenerator json = JSON.createGenerator(out);
        json.writeStartObject();
        for (String application : applications) {
            SortedSet<String> tags = new TreeSet<>();
            long taken = 0;
            for (int left = list.blocksOf(application).size(); left > 0; left--) {
                BlockTags block = blocks.next();
                fingerprints.accept(block.fingerprints);
                for (String tag : block.tags) {
                    if (tags.add(tag)) {
                        taken += take(grant, tag);
                    }
                }
            }
            JsonResponse.writeStrings(json, application.toLowerCase(Locale.ROOT), tags);
            grant.giveBack(taken);
        }
        json.writeEndObject();
        json.close();
    }

    private BlockValues<BlockTags> blockTags(CallerList list, List<String> applications) {
        return knownTags.get(
                list.namespace(),
                list.version(),
                grant -> new BlockValues<>(
                        applications.stream()
                                .flatMap(each -> list.blocksOf(each).stream())
                                .toList(),
                        knownTags.last(list.namespace()),
                        grant,
                        block -> BlockTags.of(list.endpoints(block))));
    }

    /** Writes each host once, with the address of its first instance. Like the names, they go into memory. */
    void writeNodes(CallerList list, OutputStream out, Grant grant) throws IOException {
        JsonGenerator json = JSON.createGenerator(out);
        json.writeStartArray();
        Set<String> written = new HashSet<>();
        for (String application : list.applications()) {
            for (Endpoint endpoint : list.endpoints(application)) {
                if (written.add(endpoint.hostName())) {
                    take(grant, endpoint.hostName());
                    json.writeStartObject();
                    writeNodeFields(json, new Target(endpoint));
                    json.writeEndObject();
                }
            }
        }
        json.writeEndArray();
        json.close();
    }

    private CatalogWeights weights(CallerList list, String application) {
        return CatalogWeights.of(services.endpoints(list, application));
    }

    private static long take(Grant grant, String element) {
        grant.take(bytes(element));
        return bytes(element);
    }

    private static long bytes(String element) {
        return ELEMENT_BYTES + 2L * element.length();
    }

    private void writeChecks(JsonGenerator json, Supplier<CallerList> lists, CatalogQuery.Checks query)
            throws IOException {
        String only = query.application();
        for (String application : only == null ? lists.get().applications() : List.of(only)) {
            CatalogWeights weights = weights(lists.get(), application);
            services.writeEndpoints(lists, application, endpoint -> {
                CatalogEntry entry = new CatalogEntry(endpoint, weights);
                if (query.state().equals(CatalogQuery.Checks.ANY)
                        || query.state().equals(entry.state())) {
                    writeCheck(json, entry, endpoint.metadata());
                }
            });
        }
    }

    private void writeInstances(JsonGenerator json, Supplier<CallerList> lists, CatalogQuery.Instances query)
            throws IOException {
        CatalogWeights weights = weights(lists.get(), query.application());
        services.writeEndpoints(lists, query.application(), endpoint -> {
            CatalogEntry entry = new CatalogEntry(endpoint, weights);
            if (entry.matches(query)) {
                json.writeStartObject();
                int port = entry.target().port(query.tags());
                if (query.withChecks()) {
                    writeHealthFields(json, entry, port);
                } else {
                    writeNodeFields(json, entry.target());
                    json.writeStringField("ServiceName", entry.service());
                    writeServiceFields(json, "Service", entry, endpoint.metadata(), port);
                }
                json.writeEndObject();
            }
        });
    }

    private static void writeHealthFields(JsonGenerator json, CatalogEntry entry, int port) throws IOException {
        Map<String, String> metadata = entry.endpoint().metadata();
        json.writeObjectFieldStart("Node");
        writeNodeFields(json, entry.target());
        json.writeEndObject();
        json.writeObjectFieldStart("Service");
        json.writeStringField("Service", entry.service());
        writeServiceFields(json, "", entry, metadata, port);
        json.writeEndObject();
        json.writeArrayFieldStart("Checks");
        writeCheck(json, entry, metadata);
        json.writeEndArray();
    }

    private static void writeNodeFields(JsonGenerator json, Target target) throws IOException {
        json.writeStringField("Node", target.endpoint().hostName());
        json.writeStringField("Address", target.host());
        json.writeStringField("Datacenter", DATACENTER);
    }

    /** @param prefix the start of each field's name */
    private static void writeServiceFields(
            JsonGenerator json, String prefix, CatalogEntry entry, Map<String, String> metadata, int port)
            throws IOException {
        json.writeStringField(prefix.concat("ID"), entry.endpoint().id());
        json.writeStringField(prefix.concat("Address"), entry.target().host());
        json.writeNumberField(prefix.concat("Port"), port);
        JsonResponse.writeStrings(json, prefix.concat("Tags"), entry.tags());
        json.writeObjectFieldStart(prefix.concat("Meta"));
        for (Map.Entry<String, String> pair : entry.meta(metadata, port).entrySet()) {
            json.writeStringField(pair.getKey(), pair.getValue());
        }
        json.writeEndObject();
        json.writeObjectFieldStart(prefix.concat("Weights"));
        json.writeNumberField("Passing", entry.weights().scale(entry.target().weight()));
        json.writeNumberField("Warning", 1);
        json.writeEndObject();
    }

    private static void writeCheck(JsonGenerator json, CatalogEntry entry, Map<String, String> metadata)
            throws IOException {
        Endpoint endpoint = entry.endpoint();
        json.writeStartObject();
        json.writeStringField("Node", endpoint.hostName());
        json.writeStringField("CheckID", "service:" + endpoint.id());
        json.writeStringField("Name", "Status in Rollcall");
        json.writeStringField("Status", entry.state());
        // fabio watches only the checks, so every change of an instance must change its check.
        json.writeStringField("Output", endpoint.status() + " " + Long.toHexString(entry.fingerprint(metadata)));
        json.writeStringField("ServiceID", endpoint.id());
        json.writeStringField("ServiceName", entry.service());
        JsonResponse.writeStrings(json, "ServiceTags", entry.tags());
        json.writeEndObject();
    }
}
