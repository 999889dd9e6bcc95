package io.rollcall.server.registry.read;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.GrantedBytes;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.RegistryView;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes short JSON documents about the whole registry, for tools. */
final class RegistrySummary {
    private static final JsonFactory JSON = new JsonFactory();

    private RegistrySummary() {}

    static byte[] overrides(RegistryView view, Grant grant) {
        return write(grant, json -> {
            json.writeStartObject();
            for (Block block : view.blocks(application -> true)) {
                for (LiveInstance shown : block.instances()) {
                    if (shown.overriddenStatus() != InstanceStatus.UNKNOWN) {
                        json.writeStringField(
                                shown.key().id(), shown.overriddenStatus().name());
                    }
                }
            }
            json.writeEndObject();
        });
    }

    static byte[] counts(Namespace namespace, RegistryView view, Grant grant) {
        return write(grant, json -> {
            json.writeStartObject();
            json.writeNumberField("version", view.version());
            json.writeNumberField("instances", view.applications().counts().total());
            json.writeArrayFieldStart("applications");
            for (ApplicationView application : view.applications().all()) {
                json.writeStartObject();
                json.writeStringField("name", Namespace.shown(application.name()));
                Namespace origin = Namespace.ofStored(application.name());
                if (!origin.equals(namespace)) {
                    json.writeStringField("origin", origin.name());
                }
                if (application.sources().size() > 1) {
                    writeSources(application, json);
                }
                json.writeObjectFieldStart("statuses");
                for (InstanceStatus status : InstanceStatus.values()) {
                    int count = application.counts().of(status);
                    if (count > 0) {
                        json.writeNumberField(status.name(), count);
                    }
                }
                json.writeEndObject();
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void writeSources(ApplicationView application, JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("sources");
        for (var source : application.sources().entrySet()) {
            json.writeNumberField(
                    Namespace.ofStored(source.getKey()).name(),
                    source.getValue().total());
        }
        json.writeEndObject();
    }

    private static byte[] write(Grant grant, Json.Writing content) {
        GrantedBytes bytes = new GrantedBytes(grant);
        try {
            JsonGenerator json = JSON.createGenerator(bytes);
            content.write(json);
            json.close();
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return bytes.toArray();
    }
}
