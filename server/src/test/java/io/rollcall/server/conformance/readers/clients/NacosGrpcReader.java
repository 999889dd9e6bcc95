package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A listener of the Nacos client 3.0.3, such as Dubbo. The client never polls. It discards the answers to the
 * subscriptions that it repeats after a move. It tells the listener of a list only if that differs from the last one, and
 * if its {@code lastRefTime} is not older. The Go and Python clients discard a list that is empty or not newer.
 */
final class NacosGrpcReader implements ListReader {
    private final NacosSdk sdk;
    private final NodeChoice nodes;
    private final String namespace;
    private final NacosRpcClient connection;
    private final List<Listing> events = new ArrayList<>();
    private @Nullable JsonNode cached;

    NacosGrpcReader(NacosSdk sdk, NodeChoice nodes, String namespace) {
        this.sdk = sdk;
        this.nodes = nodes;
        this.namespace = namespace;
        connection = new NacosRpcClient(sdk, nodes, this::subscribe, this::process);
    }

    private boolean subscribe() {
        Optional<JsonNode> answer =
                connection.request("SubscribeServiceRequest", "'subscribe':true,'namespace':'" + namespace + "'");
        if (cached == null) {
            answer.ifPresent(first -> process(first.path("serviceInfo")));
        }
        return answer.isPresent();
    }

    private void process(JsonNode service) {
        JsonNode before = cached;
        if (sdk != NacosSdk.JAVA
                && (service.path("hosts").isEmpty()
                        || (before != null
                                && service.path("lastRefTime").asLong()
                                        <= before.path("lastRefTime").asLong()))) {
            return;
        }
        cached = service;
        if (before == null
                || (service.path("lastRefTime").asLong()
                                >= before.path("lastRefTime").asLong()
                        && !service.path("hosts").equals(before.path("hosts")))) {
            events.add(new Listing(nodes.node(), NacosHttpReader.hosts(service)));
        }
    }

    @Override
    public List<Listing> read() {
        events.clear();
        connection.tick();
        return List.copyOf(events);
    }

    @Override
    public boolean isSentAway() {
        return connection.isSentAway();
    }

    @Override
    public void disconnect() {
        connection.close();
    }

    @Override
    public Optional<Shown> translate(Shown instance) {
        return NacosHttpReader.inList(instance);
    }

    @Override
    public boolean isNacos() {
        return true;
    }
}
