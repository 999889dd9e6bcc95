package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.tls.ServerEngines;
import io.rollcall.server.platform.tls.TlsEngine;
import io.rollcall.server.platform.tls.TlsFiles;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLSession;
import org.glassfish.grizzly.filterchain.TransportFilter;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.memory.HeapMemoryManager;

/** The filters between the network and the HTTP codec of a listener. */
public final class Connections {
    private final ConnectionLimits limits;
    private final HandshakeQueue handshakes;
    private final Optional<ClientCertificates> clients;
    private final Optional<Tls> tls;

    private record Tls(ServerEngines http, ServerEngines grpc, HandshakeFailures failures) {}

    /** Creates the filters. Without a certificate of its own, a node speaks plain HTTP. */
    public Connections(Config config, TlsFiles files, HandshakeQueue handshakes) {
        this.handshakes = handshakes;
        limits = new ConnectionLimits(
                config.get(Keys.LIMIT_CONNECTIONS), config.get(Keys.LIMIT_CONNECTIONS_PER_ADDRESS));
        clients = files.clientAuthorities().map(ClientCertificates::new);
        tls = files.identity()
                .map(identity -> new Tls(
                        files.serverEngines(),
                        files.serverEngines("h2"),
                        new HandshakeFailures(() -> identity.chain().get(0))));
    }

    /** Inserts the filters next to the network. */
    public void install(NetworkListener listener, HeapBudget budget, LongSupplier nanos) {
        // Grizzly's default cuts buffers from blocks of 64 KB, and a few bytes that wait keep their whole block.
        listener.getTransport().setMemoryManager(new HeapMemoryManager(0));
        listener.getTransport().setReadBufferSize(ReceivedBytes.MAX_READ);
        listener.registerAddOn((networkListener, chain) -> {
            int network = chain.indexOfType(TransportFilter.class);
            chain.set(network, new ReadFailures());
            // Below the filter that ends idle connections, which must not see the bytes of an incomplete handshake.
            tls.ifPresent(own -> {
                chain.add(network + 1, new TlsFilter(own.http, own.failures, clients));
                chain.add(network + 1, new HandshakeFilter(handshakes, own.failures));
            });
            chain.add(network + 1, new ConnectionBudget(budget, nanos));
            chain.add(network + 1, new HangUps());
            chain.add(network + 1, limits);
        });
    }

    /** Counts a connection of a port without these filters. After true, the caller must call {@link #closed}. */
    public boolean tryOpen(InetAddress address) {
        return limits.tryOpen(address);
    }

    public void closed(InetAddress address) {
        limits.closed(address);
    }

    public HandshakeQueue handshakes() {
        return handshakes;
    }

    /** Creates the TLS engine for a gRPC connection. Needs {@link #hasTls}. */
    public TlsEngine newTlsEngine() {
        return tls.orElseThrow().grpc.newEngine();
    }

    /**
     * Checks the client certificate of a connection that uses {@link #newTlsEngine}, after its handshake. Returns empty
     * if there is no certificate.
     */
    public Optional<ClientCertificates.Shown> clientCertificate(SSLSession session) {
        return clients.flatMap(it -> it.read(session));
    }

    public boolean hasTls() {
        return tls.isPresent();
    }

    /** The number of connections that were closed because of a limit. */
    public long limitHits(Key<?> limit) {
        return limits.limitHits.of(limit);
    }

    /** What happened since the start, by name. */
    public Map<String, Long> counters() {
        return Map.of(
                "connectionsRefused",
                limitHits(Keys.LIMIT_CONNECTIONS) + limitHits(Keys.LIMIT_CONNECTIONS_PER_ADDRESS),
                "tlsHandshakesFailed",
                tls.map(own -> own.failures.count()).orElse(0L));
    }

    /** Frees the native memory of TLS. Call it after the ports have closed. */
    public void close() {
        tls.ifPresent(own -> {
            own.http.close();
            own.grpc.close();
        });
    }
}
