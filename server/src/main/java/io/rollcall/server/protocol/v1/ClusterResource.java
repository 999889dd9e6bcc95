package io.rollcall.server.protocol.v1;

import static io.rollcall.server.api.Documents.textOrNull;

import io.rollcall.client.tls.CertificateNames;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.eureka.EurekaPeerView;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.replication.wire.Releases;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.EurekaReport;
import io.rollcall.server.diagnosis.findings.FallbackRisks;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.SourceState;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.issuers.Issuers;
import io.rollcall.server.platform.logging.StandardStreams;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** The state of the cluster as this node sees it, for operators, tools and the web page. */
@Path(NativeApiFeature.BASE + "/cluster")
public record ClusterResource(NodeContext node) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response cluster(@Context Request request) {
        return Documents.response(document(Admission.identity(request.getRequest())));
    }

    /** A sender without rights in {@code public} sees no callers, because they name applications. */
    public ClusterDocument document(@Nullable Identity sender) {
        ClusterReport report = node.report();
        AccessControl access = node.access();
        List<String> notReady =
                node.notReadyBecause().stream().map(NotReadyReason::detail).toList();
        ClusterView view = report.view();
        List<ClusterReport.Missing> missing = report.missing();
        Predicate<Namespace> mayRead = namespace -> sender == null || sender.mayRead(namespace);
        boolean readsAll = sender == null || sender.mayReadAll();
        boolean showsCallers = mayRead.test(Namespace.PUBLIC);
        FallbackRisks risks = new FallbackRisks(node.config().fallbacks(), node.reader(), mayRead);
        return new ClusterDocument(
                view.self().name(),
                view.self().incarnation(),
                Releases.CURRENT,
                notReady.isEmpty(),
                notReady.isEmpty() ? null : String.join("; ", notReady),
                view.fenced(),
                report.isAlone(),
                node.standing().announced().name(),
                new ClusterDocument.Mesh(missing.isEmpty(), report.summary(), missing),
                view.nodes().stream().map(known -> node(known, view.self())).toList(),
                view.peers().stream().map(peer -> peer(peer, report)).toList(),
                configuration(report.configuredBy(), report.sources()),
                eureka(report.eureka()),
                access == null ? null : access(access, showsCallers),
                report.tls().certificate().map(ClusterResource::tls).orElse(null),
                heap(),
                StandardStreams.state(),
                Math.max(
                        0,
                        node.config().get(Keys.LIMIT_INSTANCES)
                                - node.registry().size()),
                warnings(report, access),
                node.unsavedFiles().all(),
                node.liveness().crashes().coverage(),
                coverageExamples(mayRead),
                node.liveness().crashes().stretchedIntervalSeconds(),
                unresolvedHosts(),
                showsCallers ? report.configClients() : List.of(),
                report.remotes(),
                node.outages().verdicts().failovers().stream()
                        .filter(each -> mayRead.test(new Namespace(each.namespace())))
                        .toList(),
                risks.unknown(),
                node.notInEffect(mayRead).stream()
                        .map(each -> new ClusterDocument.NotInEffect(
                                each.cause().label(),
                                textOrNull(each.setting()),
                                readsAll ? each.withDetail() : each.what(),
                                each.remedy()))
                        .toList(),
                readsAll ? node.sharedSettings() : Map.of(),
                new TreeMap<>(view.counters()));
    }

    private Map<String, List<String>> coverageExamples(Predicate<Namespace> mayRead) {
        Map<String, List<String>> names = new TreeMap<>();
        node.liveness()
                .crashes()
                .coverageExamples()
                .forEach((state, keys) -> names.put(
                        state,
                        keys.stream()
                                .filter(key -> mayRead.test(Namespace.of(key)))
                                .map(key -> key.app() + " " + key.id())
                                .toList()));
        return names;
    }

    private Map<String, List<String>> unresolvedHosts() {
        Map<String, List<String>> hosts = new TreeMap<>();
        node.environment()
                .hosts()
                .failures()
                .forEach((host, last) -> hosts.put(
                        host, last.stream().map(InetAddress::getHostAddress).toList()));
        return hosts;
    }

    private ClusterDocument.Heap heap() {
        HeapBudget budget = node.budget();
        Map<String, ClusterDocument.HeapShare> shares = new LinkedHashMap<>();
        for (Share share : Share.values()) {
            shares.put(share.label(), new ClusterDocument.HeapShare(budget.used(share), budget.capacity(share)));
        }
        return new ClusterDocument.Heap(liveBytes(), Runtime.getRuntime().maxMemory(), budget.limitBytes(), shares);
    }

    /** What the last garbage collections left. Free memory says little: the JVM collects only when it needs room. */
    private static long liveBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }

    private List<String> warnings(ClusterReport report, @Nullable AccessControl access) {
        List<String> warnings = new ArrayList<>(report.tls().warnings());
        if (access != null) {
            access.warning().ifPresent(warnings::add);
        }
        node.issuers().map(Issuers::warnings).ifPresent(warnings::addAll);
        warnings.addAll(node.unsavedFiles().problems());
        return warnings;
    }

    private static ClusterDocument.Access access(AccessControl access, boolean showsCallers) {
        List<ClusterDocument.Unsecured> unsecured = access.unsecured().list().stream()
                .filter(seen -> showsCallers)
                .map(seen -> new ClusterDocument.Unsecured(
                        seen.caller().address().getHostAddress(),
                        textOrNull(seen.caller().name()),
                        textOrNull(seen.caller().application()),
                        textOrNull(seen.caller().userAgent()),
                        seen.caller().isPlain(),
                        seen.ago().toMillis()))
                .toList();
        Map<Integer, Long> refused = new TreeMap<>();
        access.audit().refusals().forEach((status, count) -> refused.put(status, count.sum()));
        return new ClusterDocument.Access(
                access.admitsAnonymous(),
                unsecured,
                refused,
                access.credentials().fileDigests());
    }

    private static ClusterDocument.Tls tls(CertificateNames certificate) {
        return new ClusterDocument.Tls(certificate.names(), certificate.end().toString(), certificate.issuer());
    }

    private static ClusterDocument.Node node(KnownNode node, NodeId self) {
        return new ClusterDocument.Node(
                node.id().name(),
                node.id().incarnation(),
                node.id().equals(self),
                millis(node.sinceVouched()),
                node.seq(),
                node.behind(),
                node.homes(),
                node.hidden(),
                node.preserved());
    }

    private static ClusterDocument.Peer peer(ClusterView.Peer peer, ClusterReport report) {
        return new ClusterDocument.Peer(
                peer.address().address(),
                report.nameAt(peer).orElse(null),
                peer.release().orElse(null),
                peer.link().name(),
                textOrNull(peer.detail()),
                peer.link() == ClusterView.Link.DOWN || peer.cause() != PeerReply.Cause.OTHER
                        ? peer.cause().name()
                        : null,
                peer.life() == ClusterView.Life.CALLING,
                report.entries(peer.address()),
                peer.queued(),
                new ClusterDocument.Digest(
                        millis(peer.lastDigest()), peer.lastDigest().isEmpty() ? null : peer.digestResult()),
                new TreeMap<>(peer.traffic()));
    }

    private static ClusterDocument.Eureka eureka(EurekaReport report) {
        var received = report.received();
        return new ClusterDocument.Eureka(
                report.peers().stream().map(ClusterResource::eurekaPeer).toList(),
                configuration(report.configuredBy(), report.sources()),
                new ClusterDocument.Received(
                        received.batches(),
                        received.items(),
                        received.bytes(),
                        received.refused(),
                        report.lastRefusal().orElse(null)),
                report.lost(),
                report.onlyThroughThem());
    }

    private static ClusterDocument.EurekaPeer eurekaPeer(EurekaPeerView peer) {
        EurekaPeerView.Comparison last = peer.comparison();
        return new ClusterDocument.EurekaPeer(
                peer.address().address(),
                peer.link().name(),
                textOrNull(peer.detail()),
                millis(peer.lastAcknowledged()),
                peer.queued(),
                new ClusterDocument.Comparison(
                        millis(last.ago()),
                        last.read(),
                        last.learned(),
                        last.copied(),
                        last.offered(),
                        textOrNull(last.failure())),
                new ClusterDocument.Sent(
                        peer.batches(),
                        peer.bytesSent(),
                        peer.bytesReceived(),
                        new TreeMap<>(peer.items()),
                        new TreeMap<>(peer.itemFailures()),
                        new TreeMap<>(peer.refusals()),
                        new TreeMap<>(peer.counters())));
    }

    private static ClusterDocument.Configuration configuration(String setBy, List<SourceState> sources) {
        List<ClusterDocument.Source> entries = sources.stream()
                .map(source -> new ClusterDocument.Source(
                        source.entry(),
                        source.peers().stream().map(PeerAddress::address).toList(),
                        source.failure().orElse(null)))
                .toList();
        return new ClusterDocument.Configuration(setBy, entries);
    }

    private static @Nullable Long millis(Optional<Duration> age) {
        return age.map(Duration::toMillis).orElse(null);
    }
}
