package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.JsonText;
import java.util.Optional;

/** A Nacos client 2.x or 3.x. Its node renews the instance while the connection works. */
final class NacosGrpcWriter extends InstanceWriter {
    private final NacosSdk sdk;

    private final NacosRpcClient connection;
    private boolean holdsEphemeral;

    NacosGrpcWriter(NacosSdk sdk, String address, NodeChoice nodes) {
        super(Kind.NACOS_GRPC, address, nodes, sdk.leaseSeconds);
        this.sdk = sdk;
        connection = new NacosRpcClient(sdk, nodes, this::redo, push -> {});
        connection.move();
    }

    @Override
    void send() {
        if (isPersistent && holdsEphemeral) {
            // After the next change of mode, the old connection would restore its outdated registration.
            disconnect();
            holdsEphemeral = false;
        }
        connection.redoNow();
    }

    @Override
    public void tick() {
        connection.tick();
        if (!connection.isMoving()) {
            listener.renewed(true);
        }
    }

    @Override
    public void readRarely() {
        connection.readRarely();
    }

    @Override
    public boolean getsConnects() {
        return sdk != NacosSdk.JAVA;
    }

    @Override
    public int lateSeconds() {
        return sdk == NacosSdk.PYTHON ? sdk.redoSeconds : 0;
    }

    @Override
    public String toString() {
        return address + " (" + kind + ", " + sdk + ")";
    }

    private boolean redo() {
        boolean isAccepted = request("registerInstance");
        if (isAccepted) {
            holdsEphemeral |= !isPersistent;
            listener.registered(claim);
        }
        return isAccepted;
    }

    /** A connection renews only the ephemeral instances that it has registered. */
    @Override
    public void setPersistent(boolean persistent) {
        if (isPersistent && !persistent) {
            connection.redoSoon();
        }
        super.setPersistent(persistent);
    }

    @Override
    boolean deregister() {
        return request("deregisterInstance");
    }

    private boolean request(String type) {
        String instance = "{'ip':'%s','port':8080,'ephemeral':%s,'enabled':%s,'healthy':%s,'weight':%d,'metadata':%s}"
                .formatted(
                        address,
                        !isPersistent,
                        claim.isEnabled(),
                        claim.isHealthy(),
                        claim.weight(),
                        JsonText.write(metadata()));
        return connection
                .request(
                        isPersistent ? "PersistentInstanceRequest" : "InstanceRequest",
                        "'type':'" + type + "','instance':" + instance)
                .isPresent();
    }

    @Override
    public int crash() {
        connection.crash();
        // A node that has sent the client away refutes the removal until its own lease of the instance ends.
        long refuted = leaseSeconds
                + (sdk == NacosSdk.JAVA ? 0 : NacosRpcClient.FORCED_MOVE_SECONDS)
                - connection.secondsSinceSentAway();
        return connection.isMoving() ? leaseSeconds : (int) Math.max(sdk.closedSeconds, refuted);
    }

    @Override
    public Optional<VirtualNode> node() {
        return connection.node();
    }

    /** Only the Java client registers seconds after its move, and is removed before its old node notices a failed link. */
    @Override
    public boolean mayRenewAtUnusedNode(long sinceSecond) {
        return sdk == NacosSdk.JAVA && connection.isMoving();
    }

    @Override
    public void disconnect() {
        connection.close();
        connection.move();
    }
}
