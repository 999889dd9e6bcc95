package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;

/** A port of a Service or of an EndpointSlice. Only {@link ListPage}'s mapper writes the fields. */
final class NamedPort {
    /** May be empty if the Service has only this port. */
    @JsonProperty
    String name = "";

    @JsonProperty("port")
    int number;
    /** 0 for none. */
    @JsonProperty
    int nodePort;

    @JsonProperty
    String protocol = "TCP";

    @JsonProperty
    String appProtocol = "";

    /** Returns the TCP ports that have a number. */
    static List<NamedPort> tcp(List<NamedPort> all) {
        return all.stream()
                .filter(port -> port.protocol.equals("TCP") && port.number > 0)
                .toList();
    }

    /** The name decides if {@code appProtocol} says nothing about TLS, such as tcp or grpc. */
    boolean isSecure() {
        return switch (appProtocol.toLowerCase(Locale.ROOT)) {
            case "https", "kubernetes.io/wss" -> true;
            case "http", "kubernetes.io/h2c", "kubernetes.io/ws" -> false;
            default -> name.equals("https") || name.startsWith("https-");
        };
    }
}
