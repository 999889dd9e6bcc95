package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.protocol.v1.document.HostChangeDocument;
import io.rollcall.server.protocol.v1.document.HostChangeDocument.Step;
import io.rollcall.server.protocol.v1.document.LastingDrainDocument;
import io.rollcall.server.registry.drains.LastingDrain;
import io.rollcall.server.registry.drains.LastingDrain.Target;
import io.rollcall.server.registry.drains.LastingDrains;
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
record LastingPlan(HostRequest request, List<Target> targets, List<LastingDrain> staying, List<String> warnings) {
    /** Throws a {@link ProblemException} if the request asks for a lasting drain that it cannot get. */
    static LastingPlan of(HostRequest request, HostSearch found, NodeContext node) {
        HostRequest.Terms terms = request.terms();
        if (terms != null) {
            return beginning(request, terms, found, node);
        }
        if (request.action() == HostAction.DRAIN) {
            return new LastingPlan(request, List.of(), List.of(), List.of());
        }
        LastingDrains table = node.registry().lastingDrains();
        List<LastingDrain> present = Stream.concat(
                        table.active().stream()
                                .filter(drain -> drain.target().host().equals(request.host()))
                                .filter(drain -> drain.target().isEverywhere()
                                        || request.mayRead(
                                                new Namespace(drain.target().namespace()))),
                        found.onHost().stream().flatMap(instance -> table.covering(instance).stream()))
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
            HostRequest request, HostRequest.Terms terms, HostSearch found, NodeContext node) {
        if (!request.isOperator()) {
            throw new ProblemException(
                    ProblemCode.NOT_ALLOWED,
                    "a lasting drain needs the role operate, because it covers all applications");
        }
        List<Target> targets = scope(request, node);
        if (targets.isEmpty()) {
            throw new ProblemException(
                    ProblemCode.NO_LASTING_DRAIN,
                    request.namespace() + " is the copy of a remote; drain the host at that registry");
        }
        if (meetsEurekaPeers(targets.stream(), node)) {
            throw new ProblemException(
                    ProblemCode.NO_LASTING_DRAIN,
                    "the servers of eureka-peers know no lasting drain, and share the namespace public; use a plain drain");
        }
        List<String> warnings = new ArrayList<>();
        if (found.absence() != null) {
            if (request.host().matches(".*[*:/,\\s].*")
                    && IpLiteral.ofHost(request.host()).isEmpty()) {
                throw ProblemException.badRequest("name one host or IP address, without a port or a star");
            }
            warnings.add(found.absence());
        }
        if (terms.length() == null
                && !request.host().equals("localhost")
                && IpLiteral.ofHost(request.host()).isPresent()) {
            warnings.add("the drain also covers a machine that gets this address later; limit it with --for");
        }
        if (!node.config().get(Keys.REMEMBER).orElse(true)) {
            warnings.add("a restart of all nodes ends the drain, because the setting remember is false");
        }
        return new LastingPlan(request, targets, List.of(), warnings);
    }

    /** An operator who is limited to some namespaces gets a target for each of them that exists now. */
    static List<Target> scope(HostRequest request, NodeContext node) {
        Target all = new Target(request.host(), Target.ALL);
        if (request.controls(all)) {
            return List.of(all);
        }
        return Stream.concat(Stream.of(request.namespace()), node.reader().own().namespaces().keySet().stream())
                .distinct()
                .filter(namespace -> !node.reader().isRemote(namespace))
                .map(namespace -> new Target(request.host(), namespace.name()))
                .filter(request::controls)
                .toList();
    }

    /** A Eureka server that copies the status of a drained instance would send it back as an override. */
    static boolean meetsEurekaPeers(Stream<Target> targets, NodeContext node) {
        return !node.config().get(Keys.EUREKA_PEERS).isEmpty()
                && targets.anyMatch(target -> target.covers(Namespace.PUBLIC));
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
                        targets.stream().map(Target::namespace).toList(),
                        staying.stream()
                                .limit(Inventory.MAX_LISTED)
                                .map(drain -> LastingDrainDocument.of(drain, false))
                                .toList(),
                        unconfirmed,
                        all);
    }
}
