package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A Nacos client 1.x. It sends each beat to a random node, and registers again if that node does not know it. */
final class NacosHttpWriter extends InstanceWriter {
    private static final int BEAT_SECONDS = 5;
    private static final int UNKNOWN = 20_404;

    private final Map<VirtualNode, Long> lastBeats = new HashMap<>();
    private int seconds;

    NacosHttpWriter(String address, NodeChoice nodes) {
        super(Kind.NACOS_HTTP, address, nodes, 15);
    }

    @Override
    void send() {
        String metadata = metadata().entrySet().stream()
                .map(entry -> entry.getKey() + "%3D" + entry.getValue())
                .collect(Collectors.joining(","));
        request(
                        "POST /nacos/v1/ns/instance",
                        "&enabled=%s&healthy=%s&weight=%d&metadata=%s"
                                .formatted(claim.isEnabled(), claim.isHealthy(), claim.weight(), metadata))
                .ifPresent(answer -> listener.registered(claim));
    }

    @Override
    public void tick() {
        if (!isPersistent && ++seconds % BEAT_SECONDS == 0) {
            request("PUT /nacos/v1/ns/instance/beat", "").ifPresent(answer -> {
                boolean isUnknown = answer.json().path("code").asInt() == UNKNOWN;
                listener.renewed(!isUnknown);
                if (isUnknown) {
                    send();
                } else {
                    lastBeats.put(nodes.node(), nodes.cluster.second());
                }
            });
        }
    }

    @Override
    boolean deregister() {
        return request("DELETE /nacos/v1/ns/instance", "").isPresent();
    }

    private Optional<HttpAnswer> request(String line, String more) {
        return nodes.write(
                        node -> node.nacosPort,
                        line + "?serviceName=orders&port=8080&ip=" + address + "&ephemeral=" + !isPersistent + more,
                        "")
                .map(answer -> answer.expect(200));
    }

    @Override
    public boolean mayRenewAtUnusedNode(long sinceSecond) {
        return nodes.cluster.members().stream().anyMatch(node -> lastBeats.getOrDefault(node, -1L) < sinceSecond);
    }

    @Override
    public Optional<VirtualNode> node() {
        return Optional.empty();
    }
}
