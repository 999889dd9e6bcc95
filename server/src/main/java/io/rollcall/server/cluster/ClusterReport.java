package io.rollcall.server.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.ClusterView.Link;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.server.platform.discovery.SourceState;
import io.rollcall.server.platform.tls.TlsReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster as this node sees it.
 *
 * @param sources the entries of the key {@code peers}; empty for a single node
 * @param configuredBy where that key was set, such as "flag --peers"
 */
public record ClusterReport(
        ClusterView view,
        List<SourceState> sources,
        String configuredBy,
        EurekaReport eureka,
        TlsReport tls,
        List<ConfigClient> configClients,
        List<RemoteReport> remotes) {
    private static final String NOT_TRIED = "this node has not called it yet";

    /** A running node reports each second, directly or through another node. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(5);

    public ClusterReport {
        sources = List.copyOf(sources);
        configClients = List.copyOf(configClients);
        remotes = List.copyOf(remotes);
    }

    /** Why a peer or a source of peers is missing, and which setting to check. It is a document of the HTTP API. */
    public record Missing(
            String what,
            @Nullable String node,
            @Nullable String link,
            String why,
            @JsonProperty("look") String hint) {}

    public static ClusterReport alone(NodeId self) {
        KnownNode only = new KnownNode(self, Optional.empty(), 0, 0, 0, 0, false);
        ClusterView view = new ClusterView(self, true, "", false, List.of(only), List.of(), Map.of());
        return new ClusterReport(view, List.of(), "default", EurekaReport.NONE, TlsReport.NONE, List.of(), List.of());
    }

    /** Returns this report with the links to the peers. The counters of both stay. */
    public ClusterReport withPeers(ClusterView links, List<SourceState> entries, String source) {
        return new ClusterReport(links, entries, source, eureka, tls, configClients, remotes)
                .withCounters(view.counters());
    }

    public ClusterReport with(EurekaReport servers) {
        return new ClusterReport(view, sources, configuredBy, servers, tls, configClients, remotes);
    }

    public ClusterReport with(TlsReport certificates) {
        return new ClusterReport(view, sources, configuredBy, eureka, certificates, configClients, remotes);
    }

    public ClusterReport withConfigClients(List<ConfigClient> clients) {
        return new ClusterReport(view, sources, configuredBy, eureka, tls, clients, remotes);
    }

    public ClusterReport withRemotes(List<RemoteReport> read) {
        return new ClusterReport(view, sources, configuredBy, eureka, tls, configClients, read);
    }

    public ClusterReport withCounters(Map<String, Long> more) {
        Map<String, Long> counters = new TreeMap<>(view.counters());
        counters.putAll(more);
        ClusterView counted = new ClusterView(
                view.self(),
                view.replicatorReady(),
                view.replicatorNotReadyBecause(),
                view.fenced(),
                view.nodes(),
                view.peers(),
                counters);
        return new ClusterReport(counted, sources, configuredBy, eureka, tls, configClients, remotes);
    }

    public boolean isAlone() {
        return sources.isEmpty() && view.peers().isEmpty();
    }

    /** The missing links in the order of the configuration; empty if this node sees none. */
    public List<Missing> missing() {
        List<Missing> missing = new ArrayList<>();
        for (SourceState source : sources) {
            if (source.peers().isEmpty()) {
                String why = "it leads to no peer: " + source.failure().orElse("it names no address");
                missing.add(new Missing(source.entry(), null, null, why, here(source.entry())));
            }
        }
        Set<PeerAddress> seen =
                view.peers().stream().map(ClusterView.Peer::address).collect(Collectors.toSet());
        for (SourceState source : sources) {
            for (PeerAddress address : source.peers()) {
                // The replicator learns of newly resolved addresses with a short delay.
                if (seen.add(address)) {
                    String hint = here(source.entry());
                    missing.add(new Missing(address.address(), null, Link.NEW.name(), NOT_TRIED, hint));
                }
            }
        }
        for (ClusterView.Peer peer : view.peers()) {
            String why = why(peer);
            if (why != null) {
                String node = nameAt(peer).orElse(null);
                missing.add(
                        new Missing(peer.address().address(), node, peer.link().name(), why, hint(peer)));
            }
        }
        return missing;
    }

    /** The node that has answered at an address, or else the only one that can be meant. */
    public Optional<String> nameAt(ClusterView.Peer peer) {
        List<String> suspects = suspects(peer);
        return suspects.size() == 1 ? Optional.of(suspects.get(0)) : peer.node().map(NodeId::name);
    }

    /**
     * Returns the nodes that may belong to an address at which none has answered. After a restart, this node knows a
     * stopped node only from its records. A node that other nodes hear is running, so its address would be wrong.
     */
    private List<String> suspects(ClusterView.Peer peer) {
        Predicate<ClusterView.Peer> isNameless =
                each -> each.link() == Link.DOWN && each.node().isEmpty();
        if (!isNameless.test(peer)) {
            return List.of();
        }
        List<String> silent = view.nodes().stream()
                .filter(node -> !node.id().equals(view.self()))
                .filter(node -> node.sinceVouched()
                        .filter(age -> age.compareTo(SILENT_AFTER) < 0)
                        .isEmpty())
                .map(node -> node.id().name())
                .filter(name ->
                        view.peers().stream().noneMatch(each -> each.name().equals(name)))
                .toList();
        return silent.size() == view.peers().stream().filter(isNameless).count() ? silent : List.of();
    }

    private static @Nullable String why(ClusterView.Peer peer) {
        String detail = peer.detail().isEmpty() ? "" : ": " + peer.detail();
        return switch (peer.link()) {
            case UP, SELF, DUPLICATE -> null;
            case DOWN ->
                (peer.cause() == PeerReply.Cause.OLDER_RELEASE ? "this node rejects it" : "it does not respond")
                        + detail;
            case ONE_WAY -> "it responds, but sends no requests to this node" + detail;
            case NEW -> NOT_TRIED;
        };
    }

    private String hint(ClusterView.Peer peer) {
        String self = "node " + view.self().name();
        String there = nameAt(peer)
                .map(name -> "node " + name)
                .orElse("the node at " + peer.address().address());
        if (peer.link() == Link.ONE_WAY) {
            return "the setting 'peers' of " + there + ", which must name " + self + ", and the firewall between them";
        }
        String setting = here(String.join(", ", entries(peer.address())));
        // If the peer has ever answered, its configured address is right.
        boolean hasAnswered = peer.node().isPresent() || !suspects(peer).isEmpty();
        return switch (peer.cause()) {
            case WRONG_SECRET -> "the setting 'cluster-secret-file' of both nodes: the files must be equal";
            case SAME_NAME -> "the setting 'name' of " + there + " and of the other process with that name";
            case OLDER_RELEASE -> "the release of " + there;
            case NO_CLUSTER -> "the settings 'peers' and 'cluster-secret-file' of " + there;
            case UNTRUSTED_CERTIFICATE -> "the setting 'tls.trusted-file' of " + self;
            case INVALID_CERTIFICATE -> "the setting 'tls.certificates-file' of " + there;
            case LARGE_MESSAGES_LOST -> "the MTU between " + self + " and " + there;
            case UNKNOWN_HOST -> "DNS at " + self + ", and " + setting;
            case CONNECT_TIMEOUT ->
                "the host of " + there
                        + (hasAnswered ? ", and the network to it" : ", the network to it, and " + setting);
            case REFUSED, ANSWER_TIMEOUT, OTHER ->
                hasAnswered ? "the process and the log of " + there + ", and the network to it" : setting;
            case NEEDS_TLS, SPEAKS_NO_TLS -> setting;
        };
    }

    private String here(String entry) {
        return "the setting 'peers' of node " + view.self().name() + " (" + configuredBy + "), entry " + entry;
    }

    /** The configuration entries that resolve to an address. */
    public List<String> entries(PeerAddress address) {
        return sources.stream()
                .filter(source -> source.peers().contains(address))
                .map(SourceState::entry)
                .toList();
    }

    public String summary() {
        if (isAlone()) {
            return "One node: the setting 'peers' names no other.";
        }
        if (view.fenced()) {
            return "This node takes no writes: " + view.replicatorNotReadyBecause() + ".";
        }
        List<Missing> missing = missing();
        if (missing.isEmpty()) {
            long others =
                    view.peers().stream().filter(peer -> peer.link() == Link.UP).count();
            // Not an error: the other nodes may not have started yet.
            if (others == 0) {
                return "The setting 'peers' leads only to this node.";
            }
            return "This node and " + others + (others == 1 ? " other" : " others") + " reach each other.";
        }
        List<String> names = missing.stream().map(Missing::what).toList();
        return (missing.size() == 1 ? "A link is missing: " : missing.size() + " links are missing: ")
                + String.join(", ", names) + ".";
    }
}
