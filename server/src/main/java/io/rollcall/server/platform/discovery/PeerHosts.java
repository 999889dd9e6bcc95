package io.rollcall.server.platform.discovery;

import io.rollcall.replication.peer.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves the hosts of peers. If a look-up, which may block, fails, the last answer stays in use. */
public final class PeerHosts {
    private static final Logger log = LoggerFactory.getLogger(PeerHosts.class);

    private final InetAddress bind;
    private final Map<String, List<InetAddress>> lastGood = new HashMap<>();

    /** Creates a resolver for a node that listens on the address {@code bind}. */
    public PeerHosts(InetAddress bind) {
        this.bind = bind;
    }

    /** Resolves the hosts of all given peers, and forgets all other hosts. */
    public void lookUp(Set<PeerAddress> peers) {
        Set<String> hosts = new LinkedHashSet<>();
        peers.forEach(peer -> hosts.add(host(peer)));
        lastGood.keySet().retainAll(hosts);
        for (String host : hosts) {
            try {
                lastGood.put(host, List.of(InetAddress.getAllByName(host)));
            } catch (UnknownHostException unknown) {
                log.debug("cannot resolve the host {} of a peer", host, unknown);
            }
        }
    }

    private static String host(PeerAddress peer) {
        return URI.create(peer.address()).getHost();
    }

    public List<InetAddress> of(Set<PeerAddress> peers) {
        List<InetAddress> all = new ArrayList<>();
        peers.forEach(peer -> all.addAll(lastGood.getOrDefault(host(peer), List.of())));
        return all;
    }

    /** Whether the address belongs to this node, which listens on {@code ownPort}. */
    public boolean isSelf(PeerAddress peer, int ownPort) {
        URI uri = URI.create(peer.address());
        int port = uri.getPort() >= 0 ? uri.getPort() : uri.getScheme().equals("https") ? 443 : 80;
        return port == ownPort
                && lastGood.getOrDefault(host(peer), List.of()).stream()
                        .anyMatch(address -> bind.isAnyLocalAddress() ? isOwn(address) : address.equals(bind));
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
    public static Set<String> ownHosts(List<SourceState> sources, String bind, int port) {
        Set<PeerAddress> peers = new TreeSet<>();
        sources.forEach(source -> peers.addAll(source.peers()));
        PeerHosts hosts = new PeerHosts(new InetSocketAddress(bind, port).getAddress());
        hosts.lookUp(peers);
        return peers.stream()
                .filter(peer -> hosts.isSelf(peer, port))
                .map(peer -> URI.create(peer.address()).getHost().replaceAll("[\\[\\]]", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
