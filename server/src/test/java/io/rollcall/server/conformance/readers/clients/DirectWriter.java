package io.rollcall.server.conformance.readers.clients;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.network.ClientConnection;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A Eureka client whose requests come from its registered address. The other writers use sockets on loopback, so they seem to be behind a
 * proxy. This one has its connection in memory, and a node learns of a close before the clock moves.
 */
public final class DirectWriter extends EurekaWriter {
    /** If false, the client closes its connection after each request. */
    public final boolean keepsConnection;

    private final String app;
    private @Nullable Link link;
    private boolean hasClosed;

    private record Link(VirtualNode node, int starts, ClientConnection connection) {
        boolean isOpen() {
            return !node.isDown() && node.starts() == starts && connection.state() == ClientConnection.State.OPEN;
        }
    }

    public DirectWriter(String app, String address, NodeChoice nodes, boolean keepsConnection) {
        super(Kind.EUREKA, address, nodes, RENEWAL_SECONDS, 3 * RENEWAL_SECONDS);
        this.app = app;
        this.keepsConnection = keepsConnection;
    }

    @Override
    String app() {
        return app;
    }

    /** Readers and operators must not take another application at this address for {@code orders}. */
    @Override
    String hostName() {
        return app.equals(super.app()) ? address : app + "-" + address;
    }

    /** Whether the client has ever closed a connection to a node. */
    public boolean hasClosed() {
        return hasClosed;
    }

    @Override
    boolean sendRegistration(String json) {
        Change change = new Change.Register(
                EurekaJson.readRegistration(EurekaJson.utf8(json), nodes.cluster.time.millis()), null);
        return status((registry, caller) -> registry.apply(change, caller)) == 200;
    }

    @Override
    int sendRenewal() {
        OptionalLong dirty = OptionalLong.of(lastDirtyTimestamp());
        return status((registry, caller) -> registry.renew(new InstanceKey(app, id()), dirty, null, caller));
    }

    private int status(BiFunction<Registry, Caller, Outcome> request) {
        return nodes.write(
                        node -> keepsConnection ? call(node, connectionTo(node), request) : callAndClose(node, request),
                        node -> callAndClose(node, request))
                .orElse(0);
    }

    private Optional<Integer> callAndClose(VirtualNode node, BiFunction<Registry, Caller, Outcome> request) {
        ClientConnection connection = new ClientConnection(isOn -> true);
        Optional<Integer> status = call(node, connection, request);
        close(connection);
        return status;
    }

    private Optional<Integer> call(
            VirtualNode node, ClientConnection connection, BiFunction<Registry, Caller, Outcome> request) {
        Caller caller = Caller.client(Caller.HTTP, null, IpLiteral.read(address).orElseThrow())
                .withConnection(connection);
        Outcome outcome = request.apply(node.local().registry, caller).settled().join();
        nodes.cluster.settle();
        return outcome instanceof Outcome.Refused ? Optional.empty() : Optional.of(outcome.isSuccess() ? 200 : 404);
    }

    private ClientConnection connectionTo(VirtualNode node) {
        if (link == null || !link.node.equals(node) || !link.isOpen()) {
            hangUp();
            link = new Link(node, node.starts(), new ClientConnection(isOn -> true));
        }
        return link.connection;
    }

    /** Ends the kept connection, as keepalive does for a host without power. */
    public void breakConnection() {
        if (link != null) {
            link.connection.end(ClientConnection.State.BROKEN);
        }
    }

    private void hangUp() {
        if (link != null && link.isOpen()) {
            close(link.connection);
        }
        link = null;
    }

    private void close(ClientConnection connection) {
        hasClosed = true;
        connection.closedByClient();
    }

    @Override
    public void disconnect() {
        hangUp();
        super.disconnect();
    }

    @Override
    public int crash() {
        hangUp();
        return super.crash();
    }

    @Override
    public String toString() {
        return hostName() + " (EUREKA, " + (keepsConnection ? "keeps" : "closes") + " its connection)";
    }

    @Override
    public boolean getsConnects() {
        return true;
    }
}
