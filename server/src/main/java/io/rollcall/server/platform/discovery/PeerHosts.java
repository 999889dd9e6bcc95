package io.rollcall.server.platform.discovery;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.replication.peer.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The addresses of a set of peers at one moment. A host that has never resolved has none. */
public final class PeerHosts {
    private static final Logger log = LoggerFactory.getLogger(PeerHosts.class);

    /** How long to wait for the first DNS answer about a host. The system tries its second name server after 5 s. */
    private static final Duration WAIT = Duration.ofSeconds(6);

    private final InetAddress bind;
    private final Map<String, List<InetAddress>> addresses = new HashMap<>();

    /**
     * Resolves the peers of a node that listens on the address {@code bind}. Blocks for hosts that have never resolved.
     */
    public PeerHosts(KnownHosts known, Set<PeerAddress> peers, InetAddress bind) {
        this.bind = bind;
        List<String> hosts = peers.stream().map(PeerHosts::host).distinct().toList();
        hosts.forEach(known::prepare);
        for (String host : hosts) {
            try {
                addresses.put(host, known.addresses(host, WAIT));
            } catch (IOException unknown) {
                log.debug("cannot resolve the host {} of a peer", host, unknown);
            }
        }
    }

    private static String host(PeerAddress peer) {
        return URI.create(peer.address()).getHost();
    }

    public List<InetAddress> of(Set<PeerAddress> peers) {
        List<InetAddress> all = new ArrayList<>();
        peers.forEach(peer -> all.addAll(addresses.getOrDefault(host(peer), List.of())));
        return all;
    }

    /** Whether the address belongs to this node, which listens on {@code ownPort}. */
    public boolean isSelf(PeerAddress peer, int ownPort) {
        URI uri = URI.create(peer.address());
        int port = uri.getPort() >= 0 ? uri.getPort() : uri.getScheme().equals("https") ? 443 : 80;
        return port == ownPort
                && addresses.getOrDefault(host(peer), List.of()).stream().anyMatch(address -> listensAt(bind, address));
    }

    /** Whether a port that is bound to {@code bind} accepts connections at {@code address}. */
    static boolean listensAt(InetAddress bind, InetAddress address) {
        return bind.isAnyLocalAddress() ? isOwn(address) : address.equals(bind);
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            log.debug("cannot determine whether {} is an address of this machine", address, unknown);
            return false;
        }
    }

    /** Returns the hosts by which the sources call the node that listens on the given address. Blocks. */
    public static Set<String> ownHosts(KnownHosts known, List<SourceState> sources, InetAddress bind, int port) {
        Set<PeerAddress> peers = new TreeSet<>();
        sources.forEach(source -> peers.addAll(source.peers()));
        PeerHosts hosts = new PeerHosts(known, peers, bind);
        return peers.stream()
                .filter(peer -> hosts.isSelf(peer, port))
                .map(peer -> URI.create(peer.address()).getHost().replaceAll("[\\[\\]]", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
