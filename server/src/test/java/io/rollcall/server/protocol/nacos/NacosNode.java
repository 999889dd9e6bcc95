package io.rollcall.server.protocol.nacos;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.measurement.MetricPage;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A node in virtual time with the Nacos protocol, and the clients of a test. As a target, it is the Nacos API v1. */
final class NacosNode implements HttpTarget, AutoCloseable {
    final LocalNode local;
    private final List<GrpcClient> clients = new ArrayList<>();

    NacosNode(String... settings) {
        this(LocalNode.with(
                Stream.concat(Stream.of("nacos.port=0"), Stream.of(settings)).toArray(String[]::new)));
    }

    NacosNode(LocalNode.Setup setup) {
        this(setup.start());
    }

    NacosNode(LocalNode local) {
        this.local = local;
    }

    int port() {
        return local.node.part(NacosPart.class).port();
    }

    @Override
    public String url() {
        return "http://127.0.0.1:" + port() + "/nacos/v1";
    }

    /** Returns a client that has not set its connection up. */
    GrpcClient open() {
        GrpcClient client = new GrpcClient(port(), null);
        clients.add(client);
        return client;
    }

    GrpcClient connect() {
        return open().setUp();
    }

    GrpcClient connect(String clientVersion) {
        return open().setUp(clientVersion);
    }

    /** Closes connections, and waits until the node has noticed. */
    void disconnect(List<GrpcClient> leaving) {
        int left = connections() - leaving.size();
        leaving.forEach(GrpcClient::close);
        awaitConnections(left);
    }

    void closeClients() {
        clients.forEach(GrpcClient::close);
        clients.clear();
        awaitConnections(0);
    }

    void awaitConnections(int count) {
        Eventually.until(() -> connections() == count);
    }

    /** The number of timers with the delay of a poll for configuration. Each waiting poll adds one. */
    long pollTimers() {
        return local.time.timers("nacos-", Duration.ofSeconds(1));
    }

    int connections() {
        return gauge("registry_nacos_connections");
    }

    int gauge(String name) {
        MetricPage page = new MetricPage();
        local.node.part(NacosPart.class).metrics(page);
        return (int) ((GaugeDataPointSnapshot) page.declared(name).samples().get(0)).getValue();
    }

    /** Moves the clock, while the given clients send the health checks of idle clients. */
    void pass(int seconds, GrpcClient... alive) {
        for (int left = seconds; left > 0; left -= 5) {
            Stream.of(alive).forEach(GrpcClient::healthCheck);
            local.pass(Duration.ofSeconds(Math.min(5, left)));
        }
    }

    List<String> ids(String application) {
        return local.node.reader().list(Namespace.PUBLIC).endpoints(application).stream()
                .map(Endpoint::id)
                .toList();
    }

    static InstanceKey key(String application, int port) {
        return new InstanceKey(application, "10.0.0.1:" + port);
    }

    @Override
    public void close() {
        clients.forEach(GrpcClient::close);
        local.close();
    }
}
