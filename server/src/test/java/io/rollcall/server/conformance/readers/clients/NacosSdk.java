package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.protocol.nacos.GrpcClient;

/** The behaviour of Nacos's gRPC clients, from their sources, and the times that the manual gives them. All are seconds. */
public enum NacosSdk {
    /** Gives up a hung node after the idle time and four health checks with a time-out of 3 s. */
    JAVA(GrpcClient.JAVA, 3, 17, 5, 30),
    /** Repeats its requests on each new connection, and after each failure. One failed health check makes it move. */
    GO(GrpcClient.GO, 1, 8, 15, 30),
    /** Repeats its requests only on its timer. It may skip one health check. */
    PYTHON(GrpcClient.PYTHON, 30, 13, 45, 60);

    final String clientVersion;
    final int redoSeconds;
    final int patienceSeconds;
    final int closedSeconds;
    public final int leaseSeconds;

    NacosSdk(String clientVersion, int redoSeconds, int patienceSeconds, int closedSeconds, int leaseSeconds) {
        this.clientVersion = clientVersion;
        this.redoSeconds = redoSeconds;
        this.patienceSeconds = patienceSeconds;
        this.closedSeconds = closedSeconds;
        this.leaseSeconds = leaseSeconds;
    }

    public InstanceWriter writer(String address, NodeChoice nodes) {
        return new NacosGrpcWriter(this, address, nodes);
    }

    public ListReader reader(NodeChoice nodes, String namespace) {
        return new NacosGrpcReader(this, nodes, namespace);
    }
}
