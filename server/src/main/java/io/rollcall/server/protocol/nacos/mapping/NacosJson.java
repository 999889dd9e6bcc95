package io.rollcall.server.protocol.nacos.mapping;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads and writes instances in the format of Nacos. */
public final class NacosJson {
    private NacosJson() {}

    /** Returns a document of one object, whose fields the caller writes. */
    public static byte[] object(Json.Writing fields) {
        return Json.write(json -> {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        });
    }

    /**
     * Reads an element of {@code hosts}, the instance of a request, a beat, or the parameters of an HTTP request.
     *
     * @throws InvalidInstanceException if a value is not allowed
     * @throws io.rollcall.client.wire.MalformedDocumentException if a field has the wrong type
     */
    public static NacosInstance read(Fields fields) {
        return read(fields, "");
    }

    /** Reads an instance that a Nacos server lists. The result has a {@link CopyMark} only if it is a copy. */
    public static NacosInstance readListed(Fields host) {
        // The catalog of Nacos 2 calls the health "valid".
        return CopyMark.fromServer(
                host.flag("valid", true) ? read(host) : read(host).unhealthy(), host.text("instanceId"));
    }

    /** Reads the {@code hosts} of a service. Skips a host whose address or cluster no instance of the registry can have. */
    public static List<NacosInstance> readValidHosts(Fields service) {
        return service.objects("hosts").stream().flatMap(NacosJson::readIfValid).toList();
    }

    private static Stream<NacosInstance> readIfValid(Fields host) {
        try {
            return Stream.of(readListed(host));
        } catch (InvalidInstanceException invalid) {
            return Stream.empty();
        }
    }

    /** Reads the parameter {@code beat}. If that names no cluster, the parameter {@code clusterName} does. */
    public static NacosInstance readBeat(Fields request) {
        return read(request.object("beat"), request.text("clusterName"));
    }

    private static NacosInstance read(Fields fields, String defaultCluster) {
        String cluster = fields.text(fields.has("clusterName") ? "clusterName" : "cluster");
        if (fields.text("port").isEmpty()) {
            throw new InvalidInstanceException("port is missing");
        }
        return new NacosInstance(
                fields.text("ip"),
                fields.integer("port", 0),
                cluster.isEmpty() ? defaultCluster : cluster,
                fields.number("weight", 1),
                fields.flag("healthy", true),
                fields.flag(fields.has("enabled") ? "enabled" : "enable", true),
                fields.flag("ephemeral", true),
                fields.pairs("metadata"));
    }

    /** Writes the fields of an instance into the current object. The service has the form {@code GROUP@@name}. */
    public static void write(JsonGenerator json, String service, NacosInstance instance) throws IOException {
        writeValues(json, service, instance);
        json.writeStringField("serviceName", service);
        writeMetadata(json, instance);
    }

    /**
     * Writes an ephemeral copy for a server. Omits {@code serviceName}, because a Nacos server refuses a name with a group in that
     * field.
     */
    public static void writeCopy(JsonGenerator json, ServiceName service, NacosInstance instance) throws IOException {
        writeValues(json, service.grouped() + CopyMark.ID_SUFFIX, instance);
        writeMetadata(json, CopyMark.withMarkedId(instance));
    }

    private static void writeValues(JsonGenerator json, String service, NacosInstance instance) throws IOException {
        json.writeStringField(
                "instanceId", instance.ip() + "#" + instance.port() + "#" + instance.cluster() + "#" + service);
        json.writeStringField("ip", instance.ip());
        json.writeNumberField("port", instance.port());
        json.writeNumberField("weight", instance.weight());
        json.writeBooleanField("healthy", instance.healthy());
        json.writeBooleanField("enabled", instance.enabled());
        json.writeBooleanField("ephemeral", instance.ephemeral());
        json.writeStringField("clusterName", instance.cluster());
    }

    private static void writeMetadata(JsonGenerator json, NacosInstance instance) throws IOException {
        json.writeObjectFieldStart("metadata");
        for (Map.Entry<String, String> pair : instance.metadata().entrySet()) {
            json.writeStringField(pair.getKey(), pair.getValue());
        }
        json.writeEndObject();
    }
}
