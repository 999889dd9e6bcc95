package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;

/** A service of one namespace, in the spelling of the client. */
public record Service(Namespace namespace, ServiceName name) {
    /** Parses the names of a request. Each may be empty but that of the service. */
    public static Service parse(String namespace, String group, String name) {
        return new Service(namespace(namespace), ServiceName.parse(name, group));
    }

    public static Namespace namespace(String id) {
        return id.isBlank() ? Namespace.PUBLIC : new Namespace(id);
    }

    /** The stored name of the application, which is the same for all spellings. */
    public StoredName stored() {
        return StoredName.of(namespace, name.vip());
    }
}
