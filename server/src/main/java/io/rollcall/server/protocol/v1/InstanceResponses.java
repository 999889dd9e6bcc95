package io.rollcall.server.protocol.v1;

import static io.rollcall.server.protocol.v1.document.Documents.textOrNull;

import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.protocol.v1.document.Documents;
import io.rollcall.server.protocol.v1.document.InstanceDocument;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the responses that show one instance, with the state of its health check. */
public record InstanceResponses(Registry registry, RegistryReader reader) {
    /** Shows an instance with its version as ETag, or answers 304, or 404 also for an instance in another mode. */
    Response response(InstanceKey key, @Nullable Mode wanted, @Nullable String ifNoneMatch) {
        PersistentEntry entry = registry.entry(key);
        LiveInstance stored = wanted == null ? find(key) : registry.own(key);
        Mode mode = entry != null ? Mode.PERSISTENT : Mode.EPHEMERAL;
        if (stored == null || (wanted != null && wanted != mode)) {
            String what = wanted == null
                    ? "instance "
                    : wanted == Mode.PERSISTENT ? "persistent entry " : "ephemeral instance ";
            return new Problem(ProblemCode.NO_SUCH_INSTANCE, "there is no " + what + Namespace.shown(key)).response();
        }
        if (entry == null) {
            return Documents.response(document(stored, null));
        }
        Response answer = EntityTags.names(ifNoneMatch, entry.version())
                ? Response.notModified().build()
                : Documents.response(document(stored, entry));
        return Response.fromResponse(answer)
                .header("ETag", EntityTags.tag(entry.version()))
                .build();
    }

    /** The namespace's own instance, also if a fallback hides it, or else the one that it lists from elsewhere. */
    public @Nullable LiveInstance find(InstanceKey key) {
        LiveInstance own = registry.own(key);
        return own != null ? own : reader.list(Namespace.of(key)).find(key);
    }

    public InstanceDocument document(LiveInstance stored, @Nullable PersistentEntry entry) {
        InstanceStatus health = registry.health(stored.key());
        return new InstanceDocument(
                entry == null && !stored.kind().isPersistent() ? "ephemeral" : "persistent",
                entry == null ? null : entry.version(),
                stored.status().name(),
                InstanceReport.override(stored),
                Objects.requireNonNullElse(registry.registered(stored.key()), stored)
                        .encoded()
                        .status()
                        .name(),
                health == null ? null : health.name(),
                registry.check(stored.key()).map(InstanceResponses::check).orElse(null),
                hiddenBy(stored),
                registry.addresses().violation(stored).orElse(null),
                new POJONode(new RawValue(new String(reader.eureka().entity(stored), StandardCharsets.UTF_8))));
    }

    /** The fallback that serves the application in place of an own instance. */
    private @Nullable String hiddenBy(LiveInstance stored) {
        Namespace namespace = Namespace.of(stored.key());
        CallerList list = reader.list(namespace);
        Namespace origin =
                list.isDerived() ? list.origin(Namespace.shown(stored.key().app())) : null;
        return origin == null || origin.equals(namespace) || registry.registered(stored.key()) == null
                ? null
                : origin.name();
    }

    private static InstanceDocument.HealthCheck check(CheckState check) {
        CheckState.Findings findings = check.findings();
        return new InstanceDocument.HealthCheck(
                check.standing().name(),
                textOrNull(check.check()),
                check.target(),
                check.node(),
                check.says(),
                findings == null ? null : findings.goods(),
                findings == null ? null : findings.bads(),
                findings == null ? null : findings.verdictFor().toMillis(),
                findings == null ? null : findings.delay().toMillis());
    }
}
