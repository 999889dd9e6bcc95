package io.rollcall.server.registry.view;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.List;

/** Writes short JSON documents about the whole registry, for tools. */
final class RegistrySummary {
    private RegistrySummary() {}

    static byte[] overrides(RegistryView view) {
        return Json.write(json -> {
            json.writeStartObject();
            for (List<LiveInstance> part : view.parts(application -> true)) {
                for (LiveInstance shown : part) {
                    if (shown.overriddenStatus() != InstanceStatus.UNKNOWN) {
                        json.writeStringField(
                                shown.key().id(), shown.overriddenStatus().name());
                    }
                }
            }
            json.writeEndObject();
        });
    }

    static byte[] counts(RegistryView view) {
        return Json.write(json -> {
            json.writeStartObject();
            json.writeNumberField("version", view.version());
            json.writeNumberField("instances", view.applications().counts().total());
            json.writeArrayFieldStart("applications");
            for (ApplicationView application : view.applications().all()) {
                json.writeStartObject();
                json.writeStringField("name", Namespace.shown(application.name()));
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
}
