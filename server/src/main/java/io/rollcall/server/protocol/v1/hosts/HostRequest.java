package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.http.Parameters;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.drains.LastingDrains.Terms;
import io.rollcall.server.registry.drains.RuleTarget;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A drain or an undrain of a host, and its sender.
 *
 * @param allNamespaces whether to change the instances outside {@code namespace} too
 * @param isOperator whether the sender has the role operate in {@code namespace}
 * @param terms null unless the request begins a lasting drain
 */
record HostRequest(
        HostAction action,
        String host,
        Namespace namespace,
        boolean allNamespaces,
        Caller caller,
        boolean isOperator,
        @Nullable Terms terms) {
    static @Nullable Terms parseTerms(@Nullable String lasting, @Nullable String reason, @Nullable String length) {
        if (Parameters.flag("lasting", lasting).orElse(false)) {
            return RulePolicy.terms(reason, length);
        }
        if (reason != null || length != null) {
            throw ProblemException.badRequest("reason and for need lasting=true");
        }
        return null;
    }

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

    /** Whether the request extends to a lasting drain, and its sender may begin and end that drain. */
    boolean controls(RuleTarget target) {
        return isOperator
                && target.host().equals(host)
                && (allNamespaces || target.namespace().equals(namespace.name()))
                && RulePolicy.permits(caller, target);
    }

    private boolean allows(Predicate<Identity> right) {
        Identity identity = caller.identity();
        return identity == null || right.test(identity);
    }

    String name(StoredName application) {
        return application.shownIn(namespace);
    }
}
