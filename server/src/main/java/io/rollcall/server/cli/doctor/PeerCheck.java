package io.rollcall.server.cli.doctor;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.PeerSource;
import io.rollcall.server.protocol.Finding;
import io.rollcall.server.protocol.peers.PeerGreeting;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Says hello to the other nodes that {@code peers} names, to compare URLs, certificates and secrets.
 *
 * @param others their addresses
 */
record PeerCheck(Config config, List<PeerAddress> others, PeerGreeting greeting) implements Check {
    private static final int CONNECT_MILLIS = 2_000;
    private static final int HELLOS = 4;
    private static final String NO_TLS = "it speaks no TLS there: is it http in place of https?";

    @Override
    public List<Finding> run() {
        return others.stream().map(other -> check(other.address())).toList();
    }

    private Finding check(String address) {
        NamedHost host = NamedHost.of(URI.create(address));
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host.host(), host.port()), CONNECT_MILLIS);
        } catch (ConnectException refused) {
            return Finding.note("Nothing listens at " + address + " now. Run this again once that node has started.");
        } catch (IOException silent) {
            return Finding.problem(
                    address + " neither accepts nor refuses connections: is its host up, and no firewall between?",
                    "open TCP port " + host.port() + " of " + host.host() + " for this machine");
        }
        // A port without TLS takes a handshake for the start of a request, and waits for the rest.
        Optional<String> refusal = refusal(address)
                .map(why -> address.startsWith("https") && why.startsWith("cannot connect within") ? NO_TLS : why);
        return refusal.map(why -> Finding.problem("peers: " + address + ": " + why, change(address, why)))
                .orElseGet(() -> Finding.ok(address + " accepts this node as a peer."));
    }

    /** Repeats a hello that was not answered in time: the first TLS handshake of a process is slow. */
    private Optional<String> refusal(String address) {
        for (int hello = 1; ; hello++) {
            Optional<String> refusal = greeting.refusal(address);
            if (hello == HELLOS || !refusal.orElse("").contains(" within ")) {
                return refusal;
            }
        }
    }

    private String change(String address, String why) {
        if (why.contains("secret")) {
            return new ConfigLine(config).now(Keys.CLUSTER_SECRET_FILE);
        }
        if (why.contains("no CA that is trusted here")) {
            return new ConfigLine(config).now(Keys.TLS_TRUSTED_FILE);
        }
        String other = why.contains("https only") || why.contains("speaks no TLS")
                ? address.replaceFirst("^https?", address.startsWith("https") ? "http" : "https")
                : address;
        List<PeerSource> sources = config.get(Keys.PEERS);
        return new ConfigLine(config)
                .with(Keys.PEERS, AddressCheck.entries(sources).replace(address, other));
    }
}
