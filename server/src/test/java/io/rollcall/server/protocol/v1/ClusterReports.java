package io.rollcall.server.protocol.v1;

import io.rollcall.client.tls.CertificateNames;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.ClusterView.Link;
import io.rollcall.replication.peer.ClusterView.Peer;
import io.rollcall.replication.peer.ClusterView.Traffic;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.server.cluster.ClusterReport;
import io.rollcall.server.cluster.EurekaReport;
import io.rollcall.server.platform.discovery.SourceState;
import io.rollcall.server.platform.tls.TlsReport;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports of node a about healthy and unhealthy clusters. */
public final class ClusterReports {
    private static final NodeId A = new NodeId("a", 1_000);
    private static final NodeId B = new NodeId("b", 2_000);
    private static final NodeId C = new NodeId("c", 3_000);

    private ClusterReports() {}

    static KnownNode node(NodeId id, int homes) {
        return new KnownNode(id, Optional.of(Duration.ofMillis(412)), 77, 0, homes, 0, false);
    }

    static Peer peer(String address, Optional<NodeId> node, Link link, String detail) {
        boolean known = node.isPresent();
        return new Peer(
                new PeerAddress(address),
                node,
                node.map(any -> 7),
                link,
                detail,
                PeerReply.Cause.OTHER,
                ClusterView.Life.UNKNOWN,
                known ? 2 : 0,
                new ClusterView.Backlog(known ? 2 : 0, Duration.ZERO),
                known ? Optional.of(Duration.ofSeconds(3)) : Optional.empty(),
                known ? "equal" : "",
                Map.of("summary", new Traffic(100, 4_000, 800, 1)));
    }

    static SourceState fixed(String address) {
        return new SourceState(address, List.of(new PeerAddress(address)), Optional.empty());
    }

    static ClusterReport report(List<KnownNode> nodes, List<Peer> peers, List<SourceState> sources) {
        return new ClusterReport(
                new ClusterView(A, true, "", false, nodes, peers, Map.of("takeovers", 3L, "pulls", 1L)),
                sources,
                "flag --peers",
                EurekaReport.NONE,
                TlsReport.NONE,
                List.of(),
                List.of());
    }

    /** Three nodes that reach each other. The configuration of a contains its own address, too. */
    public static ClusterReport whole() {
        return report(
                List.of(node(A, 17), node(B, 16), node(C, 17)),
                List.of(
                        peer("http://a:1", Optional.of(A), Link.SELF, ""),
                        peer("http://b:1", Optional.of(B), Link.UP, ""),
                        peer("http://c:1", Optional.of(C), Link.UP, "")),
                List.of(new SourceState(
                        "dns:rollcall:1",
                        List.of(
                                new PeerAddress("http://a:1"),
                                new PeerAddress("http://b:1"),
                                new PeerAddress("http://c:1")),
                        Optional.empty())));
    }

    /** Node b is down, c does not reach a, d has never answered, and one host name has no address. */
    public static ClusterReport broken() {
        KnownNode b = new KnownNode(B, Optional.of(Duration.ofSeconds(95)), 70, 7, 16, 16, true);
        KnownNode c = new KnownNode(C, Optional.empty(), 0, 0, 0, 0, false);
        Peer down = peer("http://b:1", Optional.of(B), Link.DOWN, "connection refused");
        ClusterView view = new ClusterView(
                A,
                false,
                "no peer has responded for 10 s",
                false,
                List.of(node(A, 17), b, c),
                List.of(
                        down,
                        peer("http://c:1", Optional.of(C), Link.ONE_WAY, ""),
                        peer("http://d:1", Optional.empty(), Link.NEW, "")),
                Map.of("takeovers", 3L));
        return new ClusterReport(
                view,
                List.of(
                        fixed("http://b:1"),
                        fixed("http://c:1"),
                        fixed("http://d:1"),
                        new SourceState("dns:e:1", List.of(), Optional.of("no address of e was found"))),
                "file /etc/rollcall.yaml",
                EurekaReport.NONE,
                ending(),
                List.of(),
                List.of());
    }

    /** A node whose certificate ends soon. */
    private static TlsReport ending() {
        return new TlsReport(
                Optional.of(new CertificateNames(List.of("a", "10.0.0.1"), LocalDate.of(2026, 3, 12), "CN=authority")),
                Optional.empty(),
                List.of("the certificate ends on 2026-03-12, in 11 days"));
    }
}
