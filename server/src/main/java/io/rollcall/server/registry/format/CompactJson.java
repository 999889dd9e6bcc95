package io.rollcall.server.registry.format;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.InstanceWriter;
import io.rollcall.client.wire.Json;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the compact JSON of Eureka. It has fewer fields, writes times as numbers, and puts the applications before the
 * version and the hash code. Stateless, safe for any thread.
 */
public final class CompactJson {
    private static final List<String> DATA_CENTER_FIELDS =
            List.of("instance-id", "public-ipv4", "public-hostname", "local-ipv4", "availability-zone");

    private CompactJson() {}

    /** The layout of a full list, a delta, or the instances of a virtual address. */
    public static ListLayout<RegisteredInstance> list(String version, String hash) {
        return layout(
                "{\"applications\":{\"application\":[",
                "],\"versions__delta\":\"" + version + "\",\"apps__hashcode\":\"" + hash + "\"}}");
    }

    /** The layout of a document with one application. */
    public static ListLayout<RegisteredInstance> application() {
        return layout("{\"application\":", "}");
    }

    private static ListLayout<RegisteredInstance> layout(String head, String tail) {
        return ListLayout.json(
                head, (out, registered) -> out.add(Json.write(json -> writeInstance(json, registered))), tail);
    }

    private static void writeInstance(JsonGenerator json, RegisteredInstance registered) throws IOException {
        Instance instance = registered.instance();
        json.writeStartObject();
        InstanceWriter.optional(json, "instanceId", instance.idGiven() ? instance.id() : null);
        json.writeStringField("app", instance.app());
        json.writeStringField("ipAddr", instance.ipAddr());
        InstanceWriter.optional(json, "vipAddress", instance.vips().plain());
        InstanceWriter.optional(json, "secureVipAddress", instance.vips().secure());
        InstanceWriter.dataCenter(json, instance.dataCenter(), metadata(instance.dataCenter()));
        json.writeStringField("hostName", instance.hostName());
        json.writeStringField("status", instance.status().name());
        json.writeNumberField("lastUpdatedTimestamp", registered.registration().lastUpdatedAt());
        json.writeStringField("actionType", registered.registration().action().name());
        InstanceWriter.optional(json, "asgName", instance.labels().asgName());
        InstanceWriter.port(json, "port", instance.port());
        InstanceWriter.port(json, "securePort", instance.securePort());
        json.writeEndObject();
    }

    /** Returns the metadata with which callers find and rank an instance in a cloud, in the original order. */
    static Map<String, String> metadata(DataCenter dataCenter) {
        Map<String, String> kept = new LinkedHashMap<>(dataCenter.metadata());
        kept.keySet().retainAll(DATA_CENTER_FIELDS);
        return kept;
    }
}
