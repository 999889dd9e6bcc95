package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.protocol.v1.document.LastingDrainDocument;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument.Step;
import io.rollcall.server.registry.drains.LastingDrain;
import io.rollcall.server.registry.drains.LastingDrains;
import io.rollcall.server.registry.drains.RuleTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a request does with the lasting drains of a host.
 *
 * @param targets the drains that it begins or ends. If there are any, the request changes no override
 * @param staying the drains that still apply after an undrain
 */
record LastingPlan(HostRequest request, List<RuleTarget> targets, List<LastingDrain> staying, List<String> warnings) {
    /** Throws a {@link ProblemException} if the request asks for a lasting drain that it cannot get. */
    static LastingPlan of(HostRequest request, HostSearch found, NodeContext node) {
        LastingDrains.Terms terms = request.terms();
        if (terms != null) {
            return beginning(request, terms, found, node);
        }
        if (request.action() == HostAction.DRAIN) {
            return new LastingPlan(request, List.of(), List.of(), List.of());
        }

        List<LastingDrain> present = Stream.concat(
                        new RulePolicy(node)
                                .visibleTo(request.caller().identity()).stream()
                                        .filter(drain -> drain.target().host().equals(request.host())),
                        found.onHost().stream().flatMap(instance -> node.registry().rulesCovering(instance).stream()))
                .filter(drain -> drain.target().isWholeHost())
                .distinct()
                .toList();
        return new LastingPlan(
                request,
                present.stream()
                        .map(LastingDrain::target)
                        .filter(request::controls)
                        .toList(),
                present.stream()
                        .filter(drain -> !request.controls(drain.target()))
                        .toList(),
                List.of());
    }

    private static LastingPlan beginning(
            HostRequest request, LastingDrains.Terms terms, HostSearch found, NodeContext node) {
        if (!request.isOperator()) {
            throw new ProblemException(
                    ProblemCode.NOT_ALLOWED,
                    "a lasting drain needs the role operate, because it covers all applications");
        }
        List<RuleTarget> targets = scope(request, node);
        RulePolicy policy = new RulePolicy(node);
        policy.refusal(request.namespace(), targets).ifPresent(why -> {
            throw new ProblemException(ProblemCode.NO_LASTING_DRAIN, why);
        });
        List<String> warnings = new ArrayList<>();
        if (found.absence() != null) {
            if (request.host().matches(".*[*:/,\\s].*")
                    && IpLiteral.ofHost(request.host()).isEmpty()) {
                throw ProblemException.badRequest("name one host or IP address, without a port or a star");
            }
            warnings.add(found.absence());
        }
        warnings.addAll(policy.warnings(request.host(), terms));
        return new LastingPlan(request, targets, List.of(), warnings);
    }

    static List<RuleTarget> scope(HostRequest request, NodeContext node) {
        return new RulePolicy(node)
                .scope(new RuleTarget(request.host(), request.namespace().name()), request::controls);
    }

    boolean isEmpty() {
        return targets.isEmpty() && staying.isEmpty();
    }

    Step step(LiveInstance instance) {
        if (targets.isEmpty()) {
            return request.action().step(instance);
        }
        boolean isCovered = targets.stream().anyMatch(target -> target.covers(Namespace.of(instance.key())));
        if (request.action() == HostAction.DRAIN) {
            return instance.isHostDrained() ? Step.ALREADY : isCovered ? Step.CHANGE : Step.FORBIDDEN;
        }
        InstanceStatus override = instance.overriddenStatus();
        if (override != InstanceStatus.UNKNOWN && override != InstanceStatus.UP) {
            return Step.OTHER_OVERRIDE;
        }
        return isCovered ? Step.CHANGE : Step.ALREADY;
    }

    boolean keepsDrained(LiveInstance instance) {
        return instance.isHostDrained()
                && staying.stream()
                        .map(LastingDrain::target)
                        .anyMatch(target -> target.covers(Namespace.of(instance.key()))
                                && Inventory.placement(instance).isOn(target.host()));
    }

    HostChangeDocument.@Nullable Lasting document(List<String> unconfirmed) {
        List<String> all = new ArrayList<>(warnings);
        unconfirmed.forEach(
                peer -> all.add("node " + peer + " has not confirmed the change, and gets it when it answers again"));
        return isEmpty()
                ? null
                : new HostChangeDocument.Lasting(
                        targets.stream().map(RuleTarget::namespace).toList(),
                        staying.stream()
                                .limit(Inventory.MAX_LISTED)
                                .map(drain -> LastingDrainDocument.of(drain, false))
                                .toList(),
                        unconfirmed,
                        all);
    }
}
