package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.settings.Durations;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.http.Parameters;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.drains.LastingDrain;
import java.time.Duration;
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
    private static final Duration LONGEST = Duration.ofDays(365);

    /** The reason and the time limit of a lasting drain. */
    record Terms(String reason, @Nullable Duration length) {
        static @Nullable Terms parse(@Nullable String lasting, @Nullable String reason, @Nullable String length) {
            if (!Parameters.flag("lasting", lasting).orElse(false)) {
                if (reason != null || length != null) {
                    throw ProblemException.badRequest("reason and for need lasting=true");
                }
                return null;
            }
            if (reason != null && reason.length() > LastingDrain.MAX_REASON) {
                throw ProblemException.badRequest("a reason has at most " + LastingDrain.MAX_REASON + " characters");
            }
            try {
                return new Terms(
                        reason == null ? "" : reason.strip(),
                        length == null ? null : Durations.parse(length, Duration.ofSeconds(1), LONGEST));
            } catch (IllegalArgumentException wrong) {
                throw ProblemException.badRequest("for is a time such as 2h, from 1s to " + LONGEST.toDays() + "d");
            }
        }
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
    boolean controls(LastingDrain.Target target) {
        if (!isOperator || !target.host().equals(host)) {
            return false;
        }
        if (target.isEverywhere()) {
            return allNamespaces && allows(Identity::operatesWholeNode);
        }
        Namespace other = new Namespace(target.namespace());
        return covers(other) && allows(identity -> identity.has(Role.OPERATE, other));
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
