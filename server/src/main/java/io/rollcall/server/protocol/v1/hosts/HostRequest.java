package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.Caller;
import java.util.function.Predicate;

/**
 * A drain or an undrain of a host, and its sender.
 *
 * @param allNamespaces whether to change the instances outside {@code namespace} too
 */
record HostRequest(HostAction action, String host, Namespace namespace, boolean allNamespaces, Caller caller) {
    HostRequest {
        host = Placement.normalize(host);
        if (host.isEmpty() || host.length() > Inventory.MAX_TEXT) {
            throw ProblemException.badRequest(
                    "a host is a name or an IP address of 1 to " + Inventory.MAX_TEXT + " characters");
        }
    }

    boolean covers(Namespace other) {
        return allNamespaces || other.equals(namespace);
    }

    boolean mayRead(Namespace other) {
        return allows(identity -> identity.mayRead(other));
    }

    boolean mayReadAll() {
        return allows(Identity::mayReadAll);
    }

    /** Predicts for the preview whether the sender may change an instance. The registry enforces the rights. */
    boolean mayChange(InstanceKey key) {
        return allows(identity -> identity.mayChange(StoredName.of(key)));
    }

    private boolean allows(Predicate<Identity> right) {
        Identity identity = caller.identity();
        return identity == null || right.test(identity);
    }

    /** Returns an application's name for display, with its namespace if that differs from the request's. */
    String name(StoredName application) {
        return application.shown()
                + (application.namespace().equals(namespace) ? "" : " in " + application.namespace());
    }
}
