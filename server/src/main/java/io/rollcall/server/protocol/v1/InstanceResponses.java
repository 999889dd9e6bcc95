package io.rollcall.server.protocol.v1;

import static io.rollcall.server.api.Documents.textOrNull;

import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.holds.Liveness;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the responses that show one instance, with the state of its health check. */
public final class InstanceResponses {
    private final NodeContext node;
    private final Registry registry;
    private final RegistryReader reader;

    public InstanceResponses(NodeContext node) {
        this.node = node;
        registry = node.registry();
        reader = node.reader();
    }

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
                reader.holds().reason(stored.key()).map(Enum::name).orElse(null),
                stillOffered(stored),
                registry.history()
                        .isPromotedStandby(Objects.requireNonNullElse(registry.registered(stored.key()), stored)),
                new POJONode(new RawValue(new String(reader.eureka().entity(stored), StandardCharsets.UTF_8))));
    }

    private @Nullable String stillOffered(LiveInstance stored) {
        Liveness liveness = reader.holds().liveness(stored);
        if (!liveness.isHeld() || hiddenBy(stored) != null) {
            return null;
        }
        if (liveness == Liveness.SKIPPED) {
            return Namespace.PUBLIC.contains(stored.key())
                            && !node.config().get(Keys.EUREKA_PEERS).isEmpty()
                    ? "Eureka's lists still show it as UP, because a starting server of eureka-peers stores them."
                    : null;
        }
        if (!node.config().get(Keys.SKIP_HELD)) {
            return "It still receives traffic, because self-preservation.skip-held is false.";
        }
        HoldReason reason = reader.holds().reason(stored.key()).orElse(HoldReason.EXPIRED);
        if (reason == HoldReason.REOPENED) {
            return "It receives traffic, because its port is open again and no other instance can take over.";
        }
        if (node.standing().isCutOff()) {
            return "It still receives traffic, because this node is cut off from most nodes.";
        }
        return "It still receives traffic. That stops once it has been held for "
                + Words.time(reader.skipping().waitBeforeSkip(reason, stored))
                + " while at least half of the instances with its version and virtual addresses send heartbeats."
                + node.outages()
                        .verdicts()
                        .of(StoredName.of(stored.key()))
                        .map(verdict -> " Its application has " + verdict.reason() + ".")
                        .orElse("");
    }

    /** The fallback that serves the application in place of an own instance, or the remote of its unready pod. */
    private @Nullable String hiddenBy(LiveInstance stored) {
        Namespace namespace = Namespace.of(stored.key());
        CallerList list = reader.list(namespace);
        Namespace origin =
                list.isDerived() ? list.origin(Namespace.shown(stored.key().app())) : null;
        if (namespace.equals(origin)) {
            origin = reader.overruledBy(stored.key()).orElse(null);
        }
        return origin == null || registry.registered(stored.key()) == null ? null : origin.name();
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
                findings == null ? null : findings.healthStatusFor().toMillis(),
                findings == null ? null : findings.delay().toMillis(),
                check.isPending(),
                check.permittedBy());
    }
}
