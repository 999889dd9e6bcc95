package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualNode;
import java.util.Optional;

/** A Nacos client 2.x or 3.x. Its node renews the instance while the connection works. */
final class NacosGrpcWriter extends InstanceWriter {
    private static final int CLOSED_SECONDS = 5;

    private final NacosRpcClient connection;

    NacosGrpcWriter(String address, NodeChoice nodes) {
        super(Kind.NACOS_GRPC, address, nodes, 30);
        connection = new NacosRpcClient(nodes, () -> request("registerInstance"), push -> {});
        connection.move();
    }

    @Override
    void send() {
        connection.redoNow();
    }

    @Override
    public void tick() {
        connection.tick();
    }

    @Override
    boolean deregister() {
        return request("deregisterInstance");
    }

    private boolean request(String type) {
        String instance = "{'ip':'" + address + "','port':8080,'metadata':{'revision':'" + revision + "'}}";
        return connection
                .request("InstanceRequest", "'type':'" + type + "','instance':" + instance)
                .isPresent();
    }

    @Override
    public int crash() {
        connection.close();
        return connection.isMoving() ? leaseSeconds : CLOSED_SECONDS;
    }

    @Override
    public Optional<VirtualNode> node() {
        return connection.node();
    }

    @Override
    public void disconnect() {
        connection.close();
        connection.move();
    }
}
