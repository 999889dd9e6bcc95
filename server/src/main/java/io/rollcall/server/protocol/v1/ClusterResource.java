package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.replication.KnownNode;
import io.rollcall.replication.eureka.EurekaPeerView;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.access.UnsecuredCallers;
import io.rollcall.server.platform.discovery.SourceState;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.measurement.HeapUse;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.platform.tls.CertificateNames;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.EurekaReport;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.registry.Registry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster as this node sees it, for operators, tools and the web page.
 *
 * @param maxInstances the setting {@code limits.instances}
 */
@Path(NativeApi.BASE + "/cluster")
public record ClusterResource(
        Supplier<ClusterReport> current, @Nullable AccessControl access, Registry registry, int maxInstances) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response cluster() {
        ClusterReport report = current.get();
        ClusterView view = report.view();
        return JsonResponse.of(json -> {
            json.writeStringField("node", view.self().name());
            json.writeNumberField("incarnation", view.self().incarnation());
            json.writeBooleanField("ready", view.ready());
            json.writeStringField("notReadyBecause", view.ready() ? null : view.notReadyBecause());
            json.writeBooleanField("fenced", view.fenced());
            json.writeBooleanField("alone", report.isAlone());
            writeMesh(json, report);
            JsonResponse.writeObjects(json, "nodes", view.nodes(), node -> writeNode(json, node, view.self()));
            JsonResponse.writeObjects(json, "peers", view.peers(), peer -> writePeer(json, peer, report));
            writeSources(json, report.configuredBy(), report.sources());
            writeEureka(json, report.eureka());
            writeAccess(json);
            writeTls(json, report.tls().certificate());
            writeHeap(json);
            json.writeNumberField("roomForInstances", Math.max(0, maxInstances - registry.size()));
            JsonResponse.writeStrings(json, "warnings", warnings(report));
            JsonResponse.writeCounts(json, "counters", view.counters());
        });
    }

    private void writeHeap(JsonGenerator json) throws IOException {
        HeapUse heap = HeapUse.now();
        HeapBudget budget = registry.budget();
        json.writeObjectFieldStart("heap");
        json.writeNumberField("liveBytes", heap.liveBytes());
        json.writeNumberField("maxBytes", heap.maxBytes());
        json.writeNumberField("budgetBytes", budget.limitBytes());
        json.writeObjectFieldStart("shares");
        for (Share share : Share.values()) {
            json.writeObjectFieldStart(share.label());
            json.writeNumberField("usedBytes", budget.used(share));
            json.writeNumberField("capacityBytes", budget.capacity(share));
            json.writeEndObject();
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private List<String> warnings(ClusterReport report) {
        List<String> warnings = new ArrayList<>(report.tls().warnings());
        if (access != null) {
            access.warning().ifPresent(warnings::add);
        }
        return warnings;
    }

    private void writeAccess(JsonGenerator json) throws IOException {
        if (access == null) {
            json.writeNullField("access");
            return;
        }
        json.writeObjectFieldStart("access");
        json.writeBooleanField("admitsAnonymous", access.admitsAnonymous());
        JsonResponse.writeObjects(json, "unsecured", access.unsecured().list(), seen -> {
            UnsecuredCallers.Caller caller = seen.caller();
            json.writeStringField("address", caller.address().getHostAddress());
            json.writeStringField("name", textOrNull(caller.name()));
            json.writeStringField("application", textOrNull(caller.application()));
            json.writeStringField("userAgent", textOrNull(caller.userAgent()));
            json.writeBooleanField("plain", caller.isPlain());
            json.writeNumberField("millisAgo", seen.ago().toMillis());
        });
        JsonResponse.writeCounts(json, "refused", access.audit().refusals());
        json.writeEndObject();
    }

    private static @Nullable String textOrNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static void writeTls(JsonGenerator json, Optional<CertificateNames> certificate) throws IOException {
        if (certificate.isEmpty()) {
            json.writeNullField("tls");
            return;
        }
        json.writeObjectFieldStart("tls");
        JsonResponse.writeStrings(json, "names", certificate.get().names());
        json.writeStringField("ends", certificate.get().end().toString());
        json.writeStringField("issuer", certificate.get().issuer());
        json.writeEndObject();
    }

    private static void writeMesh(JsonGenerator json, ClusterReport report) throws IOException {
        json.writeObjectFieldStart("mesh");
        json.writeBooleanField("whole", report.missing().isEmpty());
        json.writeStringField("summary", report.summary());
        JsonResponse.writeObjects(json, "missing", report.missing(), missing -> {
            json.writeStringField("what", missing.what());
            json.writeStringField("node", missing.node());
            json.writeStringField("link", missing.link());
            json.writeStringField("why", missing.why());
            json.writeStringField("look", missing.look());
        });
        json.writeEndObject();
    }

    private static void writeNode(JsonGenerator json, KnownNode node, NodeId self) throws IOException {
        json.writeStringField("name", node.id().name());
        json.writeNumberField("incarnation", node.id().incarnation());
        json.writeBooleanField("self", node.id().equals(self));
        writeAge(json, "vouchedMillisAgo", node.sinceVouched());
        json.writeNumberField("seq", node.seq());
        json.writeNumberField("behind", node.behind());
        json.writeNumberField("homes", node.homes());
        json.writeNumberField("hidden", node.hidden());
        json.writeBooleanField("preserved", node.preserved());
    }

    private static void writePeer(JsonGenerator json, ClusterView.Peer peer, ClusterReport report) throws IOException {
        json.writeStringField("address", peer.address().address());
        json.writeStringField("node", peer.node().map(NodeId::name).orElse(null));
        json.writeStringField("link", peer.link().name());
        json.writeStringField("detail", peer.detail().isEmpty() ? null : peer.detail());
        JsonResponse.writeStrings(json, "entries", report.entries(peer.address()));
        json.writeNumberField("queued", peer.queued());
        json.writeObjectFieldStart("digest");
        writeAge(json, "millisAgo", peer.lastDigest());
        json.writeStringField("result", peer.lastDigest().isEmpty() ? null : peer.digestResult());
        json.writeEndObject();
        json.writeObjectFieldStart("traffic");
        for (Map.Entry<String, ClusterView.Traffic> kind : new TreeMap<>(peer.traffic()).entrySet()) {
            json.writeObjectFieldStart(kind.getKey());
            json.writeNumberField("messages", kind.getValue().messages());
            json.writeNumberField("bytesSent", kind.getValue().bytesSent());
            json.writeNumberField("bytesReceived", kind.getValue().bytesReceived());
            json.writeNumberField("failures", kind.getValue().failures());
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    private static void writeEureka(JsonGenerator json, EurekaReport report) throws IOException {
        json.writeObjectFieldStart("eureka");
        JsonResponse.writeObjects(json, "peers", report.peers(), peer -> writeEurekaPeer(json, peer));
        writeSources(json, report.configuredBy(), report.sources());
        json.writeObjectFieldStart("received");
        json.writeNumberField("batches", report.received().batches());
        json.writeNumberField("items", report.received().items());
        json.writeNumberField("bytes", report.received().bytes());
        json.writeNumberField("refusedCallers", report.received().refused());
        json.writeEndObject();
        json.writeNumberField("lost", report.lost());
        json.writeNumberField("onlyThroughEureka", report.onlyThroughThem());
        json.writeEndObject();
    }

    private static void writeEurekaPeer(JsonGenerator json, EurekaPeerView peer) throws IOException {
        json.writeStringField("address", peer.address().address());
        json.writeStringField("link", peer.link().name());
        json.writeStringField("detail", peer.detail().isEmpty() ? null : peer.detail());
        writeAge(json, "acknowledgedMillisAgo", peer.lastAcknowledged());
        json.writeNumberField("queued", peer.queued());
        json.writeObjectFieldStart("met");
        writeAge(json, "millisAgo", peer.comparison().ago());
        json.writeNumberField("read", peer.comparison().read());
        json.writeNumberField("learned", peer.comparison().learned());
        json.writeNumberField("offered", peer.comparison().offered());
        json.writeStringField(
                "failure",
                peer.comparison().failure().isEmpty() ? null : peer.comparison().failure());
        json.writeEndObject();
        json.writeObjectFieldStart("sent");
        json.writeNumberField("batches", peer.batches());
        json.writeNumberField("bytesSent", peer.bytesSent());
        json.writeNumberField("bytesReceived", peer.bytesReceived());
        JsonResponse.writeCounts(json, "items", peer.items());
        JsonResponse.writeCounts(json, "refusedItems", peer.itemFailures());
        JsonResponse.writeCounts(json, "refusedBatches", peer.refusals());
        JsonResponse.writeCounts(json, "counters", peer.counters());
        json.writeEndObject();
    }

    private static void writeSources(JsonGenerator json, String setBy, List<SourceState> sources) throws IOException {
        json.writeObjectFieldStart("configuration");
        json.writeStringField("setBy", setBy);
        JsonResponse.writeObjects(json, "entries", sources, source -> {
            json.writeStringField("entry", source.entry());
            JsonResponse.writeStrings(
                    json,
                    "peers",
                    source.peers().stream().map(PeerAddress::address).toList());
            json.writeStringField("failure", source.failure().orElse(null));
        });
        json.writeEndObject();
    }

    private static void writeAge(JsonGenerator json, String name, Optional<Duration> age) throws IOException {
        JsonResponse.writeNumber(json, name, age.map(Duration::toMillis).orElse(null));
    }
}
