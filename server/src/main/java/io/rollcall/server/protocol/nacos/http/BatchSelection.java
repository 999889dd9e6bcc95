package io.rollcall.server.protocol.nacos.http;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import java.util.List;
import java.util.Set;

/** The instances whose metadata a batch changes. */
final class BatchSelection {
    private static final Set<String> OF_ROUTE =
            Set.of("namespaceId", "groupName", "serviceName", "metadata", "instances", "consistencyType", "ephemeral");

    /** Clients add their login, signature and name to every request. */
    private static final Set<String> OF_CLIENTS = Set.of(
            "accessToken",
            "username",
            "password",
            "ak",
            "data",
            "signature",
            "signatureVersion",
            "Spas-SecurityToken",
            "app",
            "appName",
            "encoding");

    private BatchSelection() {}

    /**
     * Returns the named instances. As at Nacos, an empty list means all.
     *
     * @throws MalformedDocumentException if a batch for all has an unknown parameter, which may be meant as a selector
     */
    static List<NacosInstance> read(Fields fields) {
        List<Fields> named = fields.has("instances") ? fields.objects("instances") : List.of();
        if (named.isEmpty()) {
            fields.names().forEach(BatchSelection::requireKnown);
        }
        return named.stream().map(NacosJson::read).toList();
    }

    private static void requireKnown(String name) {
        if (!OF_ROUTE.contains(name) && !OF_CLIENTS.contains(name)) {
            throw new MalformedDocumentException(
                    "a batch does not know the parameter '" + Excerpt.of(name)
                            + "'; select with instances=[{\"ip\":\"10.0.0.1\",\"port\":80}], or omit it to change all instances");
        }
    }
}
