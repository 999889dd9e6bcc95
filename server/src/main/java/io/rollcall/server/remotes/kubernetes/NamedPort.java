package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.wire.Json;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** A port of a Service or of an EndpointSlice. Only the constructor writes the fields. */
final class NamedPort {
    /** May be empty if the Service has only this port. */
    String name = "";

    int number;

    /** 0 for none. */
    int nodePort;

    private String protocol = "TCP";
    private String appProtocol = "";

    private NamedPort(JsonParser json) throws IOException {
        JsonValues.eachField(json, field -> {
            switch (field) {
                case "name" -> name = Json.text(json);
                case "port" -> number = json.getValueAsInt();
                case "nodePort" -> nodePort = json.getValueAsInt();
                case "protocol" -> protocol = Json.text(json);
                case "appProtocol" -> appProtocol = Json.text(json);
                default -> {}
            }
        });
    }

    /** Reads a list of ports, and returns the TCP ports that have a number. */
    static List<NamedPort> readTcp(JsonParser json) throws IOException {
        return JsonValues.list(json, NamedPort::new).stream()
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
