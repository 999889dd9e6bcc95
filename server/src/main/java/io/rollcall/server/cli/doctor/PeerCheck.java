package io.rollcall.server.cli.doctor;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerReply.Cause;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.protocol.peers.PeerGreeting;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Says hello to another node that {@code peers} names, to compare URLs, certificates and secrets. */
record PeerCheck(Config config, PeerAddress other, PeerGreeting greeting) implements Check {
    private static final int CONNECT_MILLIS = 2_000;
    private static final int HELLOS = 4;
    private static final PeerReply.Failed NO_TLS =
            new PeerReply.Failed("it speaks no TLS there: is it http in place of https?", Cause.SPEAKS_NO_TLS);

    @Override
    public List<Finding> run() {
        return List.of(check(other.address()));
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
        return refusal(address)
                .map(failed -> isHttps(address) && failed.cause() == Cause.CONNECT_TIMEOUT ? NO_TLS : failed)
                .map(failed ->
                        Finding.problem("peers: " + address + ": " + failed.why(), change(address, failed.cause())))
                .orElseGet(() -> Finding.ok(address + " accepts this node as a peer."));
    }

    private static boolean isHttps(String address) {
        return "https".equals(URI.create(address).getScheme());
    }

    /** Repeats a hello that was not answered in time: the first TLS handshake of a process is slow. */
    private Optional<PeerReply.Failed> refusal(String address) {
        for (int hello = 1; ; hello++) {
            Optional<PeerReply.Failed> refusal = greeting.refusal(address);
            Cause cause = refusal.map(PeerReply.Failed::cause).orElse(Cause.OTHER);
            if (hello == HELLOS || (cause != Cause.CONNECT_TIMEOUT && cause != Cause.ANSWER_TIMEOUT)) {
                return refusal;
            }
        }
    }

    private String change(String address, Cause cause) {
        return switch (cause) {
            case WRONG_SECRET -> new ConfigLine(config).now(Keys.CLUSTER_SECRET_FILE);
            case NO_CLUSTER ->
                "start the node at " + address + " with peers and cluster-secret-file, or remove it from peers";
            case UNTRUSTED_CERTIFICATE -> new ConfigLine(config).now(Keys.TLS_TRUSTED_FILE);
            case INVALID_CERTIFICATE ->
                "give the node at " + address + " a valid certificate for that host, or correct its URL in peers";
            case OLDER_RELEASE -> "upgrade the node at " + address + ", as docs/upgrade.md describes";
            case NEEDS_TLS -> peersWith(address, address.replaceFirst("^http:", "https:"));
            case SPEAKS_NO_TLS -> peersWith(address, address.replaceFirst("^https:", "http:"));
            case REFUSED, UNKNOWN_HOST, CONNECT_TIMEOUT, ANSWER_TIMEOUT, LARGE_MESSAGES_LOST, SAME_NAME, OTHER ->
                peersWith(address, address);
        };
    }

    private String peersWith(String address, String replacement) {
        return new ConfigLine(config)
                .with(Keys.PEERS, AddressCheck.entries(config.get(Keys.PEERS)).replace(address, replacement));
    }
}
