package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.node.VirtualNode;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A partition between one node and its peers. The test changes each address on one side only. That side must answer as
 * the address's model does, and so must all nodes after the partition. Until then, the other side may give any answer
 * that the model has allowed during the partition.
 */
final class Split {
    /**
     * The steps that change only an instance's override or operator values. They leave its registration alone, so they
     * cannot conflict with its client's requests.
     */
    private static final Set<Step.Verb> SETTINGS =
            EnumSet.of(Step.Verb.DRAIN, Step.Verb.SET, Step.Verb.REMOVE_OVERRIDE);

    private static final int NOTICE = 10;

    private final VirtualNode isolated;
    private final long begin;

    /**
     * For each address, the side of the partition that receives its steps: true for the isolated node, false for the
     * peers. An address has no entry until a side has received a step.
     */
    private final Map<Address, Boolean> sides = new HashMap<>();

    private final Map<Address, Set<Answer>> earlier = new HashMap<>();
    private final Set<Address> open = new HashSet<>();

    /**
     * The addresses whose clients renew at several nodes, but have not reached every node yet. When such a client first
     * renews at a node, that node assumes that the client has moved there, and may later evict the instance.
     */
    private final List<Address> strangers;

    /** @param lastStart the second in which a node last started */
    Split(VirtualNode isolated, Collection<Address> addresses, long lastStart, long now) {
        begin = now;
        this.isolated = isolated;
        strangers = addresses.stream()
                .filter(address -> !address.model.status.isPersistent
                        && address.process()
                                .filter(writer -> writer.mayRenewAtUnusedNode(lastStart))
                                .isPresent())
                .toList();
    }

    boolean isCutOff(VirtualNode node) {
        return node.equals(isolated);
    }

    /** The second by which the isolated node knows that it is cut off. */
    long noticedAt() {
        return begin + NOTICE;
    }

    /** Whether a side has taken a step for the address, which the other side lacks. */
    boolean hasChanged(Address address) {
        return sides.containsKey(address);
    }

    /** Whether the larger side may have got no renewal for a whole lease. Clients renew three times in a lease. */
    boolean mayHold(Address address, long now) {
        InstanceModel model = address.model;
        boolean isHeard = address.process()
                .flatMap(InstanceWriter::node)
                .filter(node -> !isCutOff(node))
                .isPresent();
        return model.mayBeHeld()
                || (!isHeard && !model.status.isPersistent && now - begin >= 2L * model.shortestLease() / 3);
    }

    /** Records the answers that the model now allows for an address. Call this after each change of the model. */
    void note(Address address) {
        Set<Answer> answers = address.model.answers();
        if (answers.isEmpty()) {
            open.add(address);
        }
        Set<Answer> all = earlier.computeIfAbsent(address, first -> new LinkedHashSet<>());
        all.addAll(answers);
        if (address.process().isEmpty() && !address.model.status.isPersistent) {
            // The node that had the lease evicts the instance, even if a new process registers on the other side.
            all.add(Answer.ABSENT);
        }
    }

    /** Returns the answers that one node may give for an address. See {@link InstanceModel#answers}. */
    Set<Answer> answers(Address address, VirtualNode node) {
        Set<Answer> answers = new LinkedHashSet<>(answersOfSide(address, node));
        if (!answers.isEmpty() && strangers.contains(address)) {
            answers.add(Answer.ABSENT);
        }
        return answers;
    }

    private Set<Answer> answersOfSide(Address address, VirtualNode node) {
        if (Objects.equals(sides.get(address), node.equals(isolated))) {
            return address.model.answers();
        }
        return open.contains(address) ? Set.of() : earlier.getOrDefault(address, Set.of(Answer.ABSENT));
    }

    boolean allows(Address address, Step step, VirtualNode node, long now) {
        boolean isIsolated = receiver(address, step, node).equals(isolated);
        InstanceModel model = address.model;
        if (step.verb() == Step.Verb.CRASH) {
            return true;
        }
        // Either side may have evicted a stranger by now, and would refuse the step.
        if (strangers.contains(address) && mayHold(address, now)) {
            return false;
        }
        // Allow no step for a gRPC client at the isolated node. That node sends such clients away, and misses their
        // next registration.
        if ((isIsolated && model.kind() == InstanceWriter.Kind.NACOS_GRPC)
                || open.contains(address)
                || sides.getOrDefault(address, isIsolated) != isIsolated) {
            return false;
        }
        return switch (step.verb()) {
            case CHANGE_MODE, TOGGLE_CHECK, RECONNECT, CLEAR -> false;
            case REGISTER, CANCEL ->
                !model.status.isPersistent
                        && !step.has("persistent")
                        && !address.clientOf(step).isNacos();
            // A Nacos client can reach both sides, so its ephemeral instance gets only the steps in SETTINGS.
            default ->
                model.status.isPersistent ? !isIsolated : !model.kind().isNacos() || SETTINGS.contains(step.verb());
        };
    }

    /** Records which side of the partition receives a step. Call this before the step runs. */
    void take(Address address, Step step, VirtualNode node) {
        note(address);
        if (step.verb() != Step.Verb.CRASH) {
            sides.put(address, receiver(address, step, node).equals(isolated));
        }
    }

    private static VirtualNode receiver(Address address, Step step, VirtualNode node) {
        return step.verb() == Step.Verb.REGISTER || step.verb() == Step.Verb.CANCEL
                ? address.process().flatMap(InstanceWriter::node).orElse(node)
                : node;
    }
}
