package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.tls.TlsFiles;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.glassfish.grizzly.filterchain.TransportFilter;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.memory.HeapMemoryManager;

/** The filters between the network and the HTTP codec of a listener. */
public final class Connections {
    private final ConnectionLimits limits;
    private final Optional<TlsFilter> tls;

    /** Creates the filters. Without a certificate of its own, a node speaks plain HTTP. */
    public Connections(Config config, TlsFiles files) {
        limits = new ConnectionLimits(
                config.get(Keys.LIMIT_CONNECTIONS), config.get(Keys.LIMIT_CONNECTIONS_PER_ADDRESS));
        tls = files.identity()
                .map(identity ->
                        new TlsFilter(identity, files.clientAuthorities().orElse(null)));
    }

    /**
     * Inserts the filters next to the network.
     *
     * @param handshakes runs the TLS handshakes
     */
    public void install(NetworkListener listener, Executor handshakes, HeapBudget budget, LongSupplier nanos) {
        // Grizzly's default cuts buffers from blocks of 64 KB, and a few bytes that wait keep their whole block.
        listener.getTransport().setMemoryManager(new HeapMemoryManager(0));
        listener.getTransport().setReadBufferSize(ReceivedBytes.MAX_READ);
        listener.registerAddOn((networkListener, chain) -> {
            int network = chain.indexOfType(TransportFilter.class);
            // Below the filter that ends idle connections, which must not see the bytes of an incomplete handshake.
            tls.ifPresent(filter -> {
                chain.add(network + 1, filter);
                chain.add(network + 1, new HandshakeQueue(handshakes, filter.failures));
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

    /** Creates the TLS engine for such a connection, with the node's certificate and ciphers. Needs {@link #hasTls}. */
    public SSLEngine newTlsEngine() {
        return tls.orElseThrow().getServerSSLEngineConfigurator().createSSLEngine();
    }

    /**
     * Checks the client certificate of a connection that uses {@link #newTlsEngine}, after its handshake. Returns empty
     * if there is no certificate.
     */
    public Optional<ClientCertificates.Shown> clientCertificate(SSLSession session) {
        return tls.map(filter -> filter.clients).flatMap(clients -> clients.read(session));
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
                tls.map(filter -> filter.failures.count()).orElse(0L));
    }
}
