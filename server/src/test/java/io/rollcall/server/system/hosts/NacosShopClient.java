package io.rollcall.server.system.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.system.nacos.NacosPrograms;
import io.rollcall.server.system.nacos.RealNacosClient;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The real nacos-client, with TLS and a login. */
final class NacosShopClient implements ShopClient {
    private static final String HOST = "nacos";
    private static final String SERVICE = "shop";
    private static final int PORT = 8_080;

    private final HostCluster cluster;
    private final RealNacosClient client;

    NacosShopClient(HostCluster cluster) throws IOException {
        this.cluster = cluster;
        Path trusted = cluster.setup.trusted();
        List<String> java = new ArrayList<>(cluster.network.add(HOST).launcher());
        java.addAll(TestProcess.JAVA);
        java.addAll(List.of(
                "-Djavax.net.ssl.trustStore=" + trusted.resolveSibling("trusted.p12"),
                "-Djavax.net.ssl.trustStorePassword=rollcall",
                "-Dnacos.remote.client.rpc.tls.enable=true",
                "-Dnacos.remote.client.rpc.tls.trustCollectionChainPath=file:" + trusted,
                "-Dnacos.remote.client.grpc.server.check.timeout=10000",
                "-Dsun.net.inetaddr.ttl=1",
                // With a short time-out, a stall of the machine would force a new connection, which needs DNS.
                "-Dnacos.remote.client.grpc.health.timeout=10000"));
        String[] login = cluster.setup.clients().split(":", 2);
        client = new RealNacosClient(
                java,
                NacosPrograms.NEWEST,
                "DEFAULT_GROUP",
                cluster.setup.folder().resolveSibling(HOST),
                List.of(cluster.urls(HostCluster.NACOS_PORT), "public", login[0], login[1]));
    }

    void registerAndSubscribe() {
        client.call("register", SERVICE, "{'ip':'%s','port':%d}".formatted(cluster.network.address(HOST), PORT));
        client.call("subscribe", SERVICE);
    }

    @Override
    public String id() {
        return cluster.network.address(HOST) + ":" + PORT;
    }

    @Override
    public RollcallProcess awaitNode() {
        return cluster.awaitNodeWith("registry_nacos_subscriptions");
    }

    @Override
    public List<Set<String>> lists() {
        List<Set<String>> lists = new ArrayList<>();
        for (JsonNode event : client.call("events", SERVICE)) {
            lists.add(event.findParents("ip").stream()
                    .filter(instance -> instance.path("healthy").asBoolean())
                    .map(instance -> instance.path("ip").asText() + ":"
                            + instance.path("port").asInt())
                    .collect(Collectors.toSet()));
        }
        return lists;
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String toString() {
        return "the Nacos client";
    }
}
