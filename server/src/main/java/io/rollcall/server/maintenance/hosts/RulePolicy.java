package io.rollcall.server.maintenance.hosts;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.maintenance.rules.ClusterRules;
import io.rollcall.server.maintenance.rules.MaintenanceParts;
import io.rollcall.server.maintenance.rules.MaintenanceRule;
import io.rollcall.server.maintenance.rules.Rulebook;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides who may write which maintenance rule, and what speaks against one. */
public record RulePolicy(MaintenanceParts node) {
    /** Whether a caller may begin and end a rule. */
    public static boolean permits(Caller caller, RuleTarget target) {
        Identity identity = caller.identity();
        if (identity == null) {
            return true;
        }
        return target.isEverywhere()
                ? identity.operatesWholeNode()
                : target.application()
                        .map(identity::mayChange)
                        .orElseGet(() -> identity.has(Role.OPERATE, new Namespace(target.namespace())));
    }

    /**
     * Returns the rules that a request writes. An operator who is limited to some namespaces gets one for each of them
     * that exists now.
     *
     * @param asked has the namespace of the request
     * @param isControlled whether the request extends to a rule, and its sender may write that
     */
    public List<RuleTarget> scope(RuleTarget asked, Predicate<RuleTarget> isControlled) {
        if (isControlled.test(asked.in(RuleTarget.ALL))) {
            return List.of(asked.in(RuleTarget.ALL));
        }
        return Stream.concat(
                        Stream.of(new Namespace(asked.namespace())), node.reader().own().namespaces().keySet().stream())
                .distinct()
                .filter(namespace -> !node.reader().isRemote(namespace))
                .map(namespace -> asked.in(namespace.name()))
                .filter(isControlled)
                .toList();
    }

    /** Explains why a request cannot get the rules of its {@link #scope}. */
    public Optional<String> refusal(Namespace asked, List<RuleTarget> targets) {
        if (targets.isEmpty()) {
            return Optional.of(asked + " is the copy of a remote; send the request to that registry");
        }
        if (meetsEurekaPeers(targets)) {
            return Optional.of(
                    "the servers of eureka-peers know no maintenance rules, and share the namespace public; use rollcall drain APP ID");
        }
        return Optional.empty();
    }

    /** A Eureka server that copies the status of a covered instance would send it back as an override. */
    private boolean meetsEurekaPeers(List<RuleTarget> targets) {
        return !node.config().get(Keys.EUREKA_PEERS).isEmpty()
                && targets.stream().anyMatch(target -> target.covers(Namespace.PUBLIC));
    }

    public List<String> warnings(String host, Rulebook.Terms terms) {
        List<String> warnings = new ArrayList<>();
        if (terms.length() == null
                && !host.equals("localhost")
                && IpLiteral.ofHost(host).isPresent()) {
            warnings.add("the rule also covers a machine that gets this address later; limit it with --for");
        }
        if (!node.config().get(Keys.REMEMBER)) {
            warnings.add("a restart of all nodes ends the rule, because the setting remember is false");
        }
        return warnings;
    }

    public static void requireSaved(ClusterRules.Spread spread) {
        if (spread.isUnsaved()) {
            throw new ProblemException(
                    ProblemCode.DISK_FULL,
                    "the change applies, but this node cannot save it, so a restart may undo it; see the node's log");
        }
    }

    /** The rules that a sender may see. */
    public List<MaintenanceRule> visibleTo(@Nullable Identity sender) {
        return node.rules().active().all().stream()
                .filter(rule -> maySee(sender, rule.target()))
                .toList();
    }

    public static boolean maySee(@Nullable Identity sender, RuleTarget target) {
        return sender == null || target.isEverywhere() || sender.mayRead(new Namespace(target.namespace()));
    }

    /** Says why present rules may not hold. Each text has a cause, a semicolon, and what to do. */
    public List<String> problems(List<MaintenanceRule> rules) {
        List<RuleTarget> targets = rules.stream().map(MaintenanceRule::target).toList();
        List<String> problems = new ArrayList<>();
        if (node.cluster().isUnsaved()) {
            problems.add("Node " + node.config().get(Keys.NAME)
                    + " cannot save the maintenance rules; see its log, and check data-dir");
        }
        if (meetsEurekaPeers(targets)) {
            problems.add(
                    "The servers of eureka-peers know no maintenance rules; drain the instances, and then end the rules");
        }
        return problems;
    }
}
