package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.maintenance.hosts.RulePolicy;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of {@code on} or {@code off}, and their sender.
 *
 * @param selector has the namespace of the request
 * @param timeout how long this request may wait
 * @param delay null for the node's setting
 * @param stable how long the instances must stay ready before the rule ends
 * @param expect the number of announced instances; null if a new rule must match an instance
 */
public record MaintenanceRequest(
        RuleTarget selector,
        Caller caller,
        Set<Flag> flags,
        List<String> ignoredNodes,
        Duration timeout,
        Rulebook.Terms terms,
        @Nullable Duration delay,
        Duration stable,
        @Nullable Integer expect,
        @Nullable ValueEdit weight) {

    public enum Flag {
        ALL_NAMESPACES,
        DRY_RUN,
        TAKE_LAST,
        TAKE_OVER,
        RESUME,
        NO_RESTART,
        FORCE
    }

    /** Refuses a request whose parameters do not fit. */
    public static void require(boolean condition, String problem) {
        if (!condition) {
            throw ProblemException.badRequest(problem);
        }
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    Namespace namespace() {
        return new Namespace(selector.namespace());
    }

    /** Whether the request extends to a rule with its conditions. The route checks the rights for {@link #selector}. */
    public boolean controls(RuleTarget target) {
        return target.equals(selector) || (has(Flag.ALL_NAMESPACES) && RulePolicy.permits(caller, target));
    }

    List<String> awaited(Collection<String> nodes) {
        return nodes.stream().filter(node -> !ignoredNodes.contains(node)).toList();
    }

    boolean mayRead(Namespace other) {
        Identity identity = caller.identity();
        return identity == null || identity.mayRead(other);
    }

    /** Says why a request for all namespaces may have missed instances. */
    Optional<String> unseenNamespaces() {
        return limitOfLogin().filter(any -> has(Flag.ALL_NAMESPACES));
    }

    Optional<String> limitOfLogin() {
        Identity identity = caller.identity();
        return identity != null && !identity.mayReadAll()
                ? Optional.of("this account may not read all namespaces, so others may have matching instances")
                : Optional.empty();
    }

    String name(StoredName application) {
        return application.shownIn(namespace());
    }
}
