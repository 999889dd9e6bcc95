package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.LiveInstance;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.view.RegistryReader;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the responses that show one instance, with the state of its health check. */
record InstanceDocument(Registry registry, RegistryReader reader) {
    /** Shows an instance with its version as ETag, or answers 304, or 404 also for an instance in another mode. */
    Response response(InstanceKey key, Optional<Mode> wanted, @Nullable String ifNoneMatch) {
        PersistentEntry entry = registry.entries().entry(key);
        LiveInstance held = registry.get(key);
        Mode mode = entry != null ? Mode.PERSISTENT : Mode.EPHEMERAL;
        if (held == null || (wanted.isPresent() && wanted.get() != mode)) {
            String what = wanted.map(one -> one == Mode.PERSISTENT ? "persistent entry " : "ephemeral instance ")
                    .orElse("instance ");
            return new Problem(404, "No such instance", "there is no " + what + key).response();
        }
        if (entry == null) {
            return JsonResponse.of(json -> write(json, held, null));
        }
        Response answer = Precondition.names(ifNoneMatch, entry.version())
                ? Response.notModified().build()
                : JsonResponse.of(json -> write(json, held, entry));
        return Response.fromResponse(answer)
                .header("ETag", Precondition.tag(entry.version()))
                .build();
    }

    private void write(JsonGenerator json, LiveInstance held, @Nullable PersistentEntry entry) throws IOException {
        json.writeStringField("mode", entry == null ? "ephemeral" : "persistent");
        JsonResponse.writeNumber(json, "version", entry == null ? null : entry.version());
        json.writeStringField("status", held.status().name());
        boolean overridden = held.overriddenStatus() != InstanceStatus.UNKNOWN;
        json.writeStringField(
                "overriddenStatus", overridden ? held.overriddenStatus().name() : null);
        json.writeStringField("stated", held.encoded().status().name());
        InstanceStatus health = registry.health(held.key());
        json.writeStringField("health", health == null ? null : health.name());
        writeCheck(json, registry.entries().check(held.key()).orElse(null));
        json.writeFieldName("instance");
        json.writeRawValue(new String(reader.entity(held), StandardCharsets.UTF_8));
    }

    private static void writeCheck(JsonGenerator json, @Nullable CheckState check) throws IOException {
        if (check == null) {
            json.writeNullField("check");
            return;
        }
        json.writeObjectFieldStart("check");
        json.writeStringField("standing", check.standing().name());
        json.writeStringField("what", check.check().isEmpty() ? null : check.check());
        json.writeStringField("target", check.target());
        json.writeStringField("node", check.node());
        json.writeStringField("says", check.says());
        CheckState.Findings findings = check.findings();
        if (findings != null) {
            json.writeNumberField("goods", findings.goods());
            json.writeNumberField("bads", findings.bads());
            json.writeNumberField("verdictMillis", findings.verdictFor().toMillis());
            json.writeNumberField("delayMillis", findings.delay().toMillis());
        }
        json.writeEndObject();
    }
}
