package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.Optional;

/** The routes that return one instance. */
public enum InstanceRoute implements Dialect {
    EUREKA_BY_APPLICATION("/eureka/apps/ORDERS/"),
    EUREKA_BY_ID("/eureka/instances/"),
    NATIVE("/api/v1/instances/ORDERS/"),
    NACOS("/nacos/v2/ns/instance?serviceName=orders&port=8080&ip=");

    private final String path;

    InstanceRoute(String path) {
        this.path = path;
    }

    /** Returns empty after 404. */
    public Optional<Shown> read(VirtualNode node, String namespace, String address) {
        HttpAnswer answer = this == NACOS
                ? node.send(
                        node.nacosPort, VirtualNode.request("GET " + path + address + "&namespaceId=" + namespace, ""))
                : node.send("GET " + PollingReader.prefix(namespace) + path + address + ":8080");
        if (answer.status() == 404) {
            return Optional.empty();
        }
        JsonNode json = answer.expect(200).json();
        return Optional.of(this == NACOS ? Shown.ofNacos(json.path("data")) : Shown.ofEureka(json.path("instance")));
    }

    @Override
    public Optional<Shown> translate(Shown instance) {
        return Optional.of(this == NACOS ? instance.inNacosTerms() : instance);
    }

    @Override
    public boolean isNacos() {
        return this == NACOS;
    }
}
