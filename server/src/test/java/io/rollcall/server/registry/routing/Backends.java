package io.rollcall.server.registry.routing;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import java.util.HashMap;
import java.util.Map;

/** Instances for the tests of DNS and the catalog. */
public final class Backends {

    private Backends() {}

    /**
     * Returns an instance that is UP. It has only a host name if {@code host} is no IP address.
     *
     * @param port 0 for none
     * @param metadata each of the form {@code key=value}
     */
    public static Instance at(String app, String id, String host, int port, String... metadata) {
        Map<String, String> pairs = new HashMap<>();
        for (String pair : metadata) {
            pairs.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        String address = host.matches("[0-9.]+|.*:.*") ? host : "unknown";
        return Instance.of(app, id, host, address, new Port(port, port > 0))
                .withStatus(InstanceStatus.UP)
                .withLease(new LeaseTerms(30, 600))
                .withMetadata(pairs);
    }

    /** Returns one of many instances, each with an address of its own. */
    public static Instance numbered(String app, int number) {
        return at(app, "n" + number, "10.2." + number / 250 + "." + (number % 250 + 1), 8080);
    }

    public static Instance in(String namespace, Instance instance) {
        return new Namespace(namespace).stored(instance);
    }
}
