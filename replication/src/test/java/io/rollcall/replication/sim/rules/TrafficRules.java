package io.rollcall.replication.sim.rules;

import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.NodeLife;
import io.rollcall.replication.sim.RequestObserver;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the requests between nodes: each change is sent once to each peer, only by its writer, and a node has one pull
 * at a time, whose requests ask one peer for different parts.
 */
public final class TrafficRules implements RequestObserver {
    /** The longest first sync, without pauses. */
    private static final Duration FIRST_SYNC = Duration.ofSeconds(100);

    private final boolean readsBatches;
    /** The unanswered requests of each node's pull. */
    private final Map<NodeLife, Set<PullRequest>> pulling = new HashMap<>();

    private final Map<NodeLife, NodeId> incarnations = new HashMap<>();
    private final Set<Delivery> delivered = new HashSet<>();

    private record Delivery(Dot dot, Machine to) {}

    private record PullRequest(Machine to, PeerRequest.Pull pull) {
        /** Whether both ask the same peer for different parts of the same writes. */
        boolean belongsTo(PullRequest other) {
            return to.equals(other.to)
                    && pull.seen().equals(other.pull.seen())
                    && !Objects.equals(pull.after(), other.pull.after());
        }
    }

    /** @param readsBatches whether to decode each batch, which takes time */
    public TrafficRules(boolean readsBatches) {
        this.readsBatches = readsBatches;
    }

    @Override
    public void sent(NodeLife sender, Machine to, PeerRequest.Kind kind, byte[] request) {
        if (kind == PeerRequest.Kind.PULL) {
            // When the time for the first sync is over, its last pull may still be in flight.
            boolean first =
                    sender.age().minusNanos(sender.machine().stoodStillNanos()).compareTo(FIRST_SYNC) < 0;
            PullRequest pull = pull(to, request);
            Set<PullRequest> others = pulling.computeIfAbsent(sender, unseen -> new HashSet<>());
            NodeId self = sender.replica().self();
            if (!self.equals(incarnations.put(sender, self))) {
                // A new incarnation abandons its pull, but cannot recall the requests.
                others.clear();
            }
            if (!first && !others.stream().allMatch(pull::belongsTo)) {
                throw new RuleBroken(Rule.ONE_PULL, sender + " pulls from " + to + " while it pulls already");
            }
            others.add(pull);
        }
        if (kind == PeerRequest.Kind.BATCH && readsBatches) {
            for (Dot dot : writes(request)) {
                if (!dot.writer().name().equals(sender.machine().name())) {
                    throw new RuleBroken(Rule.ONE_MESSAGE_A_CHANGE, sender + " passes on " + dot + " to " + to);
                }
                if (delivered.contains(new Delivery(dot, to))) {
                    throw new RuleBroken(Rule.ONE_MESSAGE_A_CHANGE, sender + " sends " + dot + " to " + to + " again");
                }
            }
        }
    }

    @Override
    public void done(NodeLife sender, Machine to, PeerRequest.Kind kind, byte[] request, PeerReply reply) {
        if (kind == PeerRequest.Kind.PULL) {
            pulling.getOrDefault(sender, new HashSet<>()).remove(pull(to, request));
        }
        if (kind == PeerRequest.Kind.BATCH
                && readsBatches
                && reply instanceof PeerReply.Answered answered
                && isTaken(answered.answer())) {
            writes(request).forEach(dot -> delivered.add(new Delivery(dot, to)));
        }
    }

    private static PeerRequest decoded(PeerRequest.Kind kind, byte[] request) {
        try {
            return PeerCodec.decodeRequest(kind, request).message();
        } catch (MalformedMessageException bad) {
            throw new AssertionError(bad);
        }
    }

    private static PullRequest pull(Machine to, byte[] request) {
        return new PullRequest(to, (PeerRequest.Pull) decoded(PeerRequest.Kind.PULL, request));
    }

    private static boolean isTaken(byte[] answer) {
        try {
            return PeerCodec.decodeAnswer(PeerRequest.Kind.BATCH, answer).message() instanceof PeerAnswer.Taken taken
                    && taken.unknownContents().isEmpty();
        } catch (MalformedMessageException bad) {
            throw new AssertionError(bad);
        }
    }

    private static List<Dot> writes(byte[] batch) {
        return ((PeerRequest.Batch) decoded(PeerRequest.Kind.BATCH, batch))
                .items().stream()
                        .flatMap(item -> item instanceof OutboxItem.Push push ? push.writes().stream() : Stream.empty())
                        .map(TrafficRules::dot)
                        .toList();
    }

    private static Dot dot(OutboxItem.Write write) {
        return write instanceof OutboxItem.Write.Whole whole
                ? whole.record().dot()
                : ((OutboxItem.Write.ByHash) write).dot();
    }
}
