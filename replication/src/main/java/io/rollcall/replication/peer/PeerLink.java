package io.rollcall.replication.peer;

import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One configured address: the node there, the state of the link, and the outbox to it. */
public final class PeerLink {
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(50);
    private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(1);
    /** Upper limit of the pause that a busy peer can ask for. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    public final PeerAddress address;
    public final Outbox outbox;
    final LargeMessages largeMessages = new LargeMessages();
    private final Map<String, ClusterView.Traffic> traffic = new TreeMap<>();

    private @Nullable NodeId node;
    private Optional<Integer> release = Optional.empty();
    private ClusterView.Link state = ClusterView.Link.NEW;
    private String detail = "";
    private PeerReply.Cause cause = PeerReply.Cause.OTHER;
    /** Number and first time of the failures since the last answer. */
    private int failures;

    private long failingSince;
    /** No requests of regular rounds are sent before this time. */
    private long notBefore;
    /** Whether a connection was refused since the last answer. */
    private boolean refused;

    private long answeredAt;
    private Optional<Long> lastDigest = Optional.empty();
    private String digestResult = "";

    PeerLink(PeerAddress address, int outboxBound) {
        this.address = address;
        this.outbox = new Outbox(outboxBound);
    }

    public boolean runsOlderRelease() {
        return cause == PeerReply.Cause.OLDER_RELEASE;
    }

    /** The node that answered last at this address. */
    @Nullable
    NodeId node() {
        return node;
    }

    /** The node's name, or the address if no node has answered. */
    public String name() {
        return node == null ? address.toString() : node.name();
    }

    /** Whether the named node has answered at this address. An address may be spelled like the name of a node. */
    boolean leadsTo(String nodeName) {
        return isPeer() && node != null && node.name().equals(nodeName);
    }

    /** Whether this address leads to another node, and is the one address in use for it. */
    public boolean isPeer() {
        return state != ClusterView.Link.SELF && state != ClusterView.Link.DUPLICATE;
    }

    public boolean isAnswering() {
        return state == ClusterView.Link.UP || state == ClusterView.Link.ONE_WAY;
    }

    boolean isDue(long now) {
        return now >= notBefore;
    }

    /** Returns the rest of the pause after the last failure. */
    Duration pause(long now) {
        return Duration.ofNanos(Math.max(notBefore - now, 0));
    }

    /**
     * Whether this node should wait for the peer before it stops. That requires that the peer has answered before, does
     * not refuse connections, and has been failing only briefly, if at all.
     */
    public boolean isWorthWaitingFor(long now) {
        return isPeer()
                && node != null
                && !isRefusing()
                && (failures == 0 || now - failingSince < LONGEST_BACKOFF.toNanos());
    }

    void sent(PeerRequest.Kind kind, int bytes) {
        count(kind, new ClusterView.Traffic(1, bytes, 0, 0));
    }

    void received(PeerRequest.Kind kind, int bytes) {
        count(kind, new ClusterView.Traffic(0, 0, bytes, 0));
    }

    private void count(PeerRequest.Kind kind, ClusterView.Traffic more) {
        traffic.merge(kind.path(), more, ClusterView.Traffic::plus);
    }

    /** Records an answer. Returns whether requests had failed before it. */
    boolean answered(NodeId sender, int senderRelease, long now) {
        boolean failed = failures > 0;
        answeredAt = now;
        failures = 0;
        refused = false;
        node = sender;
        release = Optional.of(senderRelease);
        return failed;
    }

    long answeredAt() {
        return answeredAt;
    }

    /** Records a refused connection. Returns whether it is the first since the last answer. */
    boolean refused() {
        boolean first = !refused;
        refused = true;
        return first;
    }

    boolean isRefusing() {
        return cause == PeerReply.Cause.REFUSED;
    }

    /** Whether the link is failing now, and its run of failures began before the given time. */
    boolean wasFailingAt(long nanos) {
        return failures > 0 && failingSince < nanos;
    }

    void state(ClusterView.Link newState, String newDetail) {
        state = newState;
        detail = newDetail;
        cause = PeerReply.Cause.OTHER;
    }

    /** Stops using this address: it leads to this node itself, or to a node with another address. */
    void exclude(ClusterView.Link reason, String newDetail, long now) {
        state(reason, newDetail);
        outbox.drop();
        notBefore = now;
    }

    /**
     * Records a failure. The pause after it doubles with each further failure, up to {@link #LONGEST_BACKOFF}, and is
     * randomly shortened by up to half, so that nodes that lost a peer together do not return to it together.
     *
     * @param chance a random number from 0 to 1
     * @return whether this is the first failure since the last answer
     */
    boolean failed(PeerRequest.Kind kind, PeerReply.Failed failure, Duration retryAfter, long now, double chance) {
        count(kind, new ClusterView.Traffic(0, 0, 0, 1));
        state(ClusterView.Link.DOWN, failure.why());
        cause = failure.cause();
        if (runsOlderRelease()) {
            release = Optional.empty();
        }
        long backoff = Math.min(FIRST_BACKOFF.toNanos() << Math.min(failures, 10), LONGEST_BACKOFF.toNanos());
        long pause = Math.max(retryAfter.toNanos(), (long) (backoff * (1 - chance / 2)));
        notBefore = now + Math.min(pause, LONGEST_PAUSE.toNanos());
        if (failures++ == 0) {
            failingSince = now;
        }
        return failures == 1;
    }

    public void digestEnded(String result, long now) {
        lastDigest = Optional.of(now);
        digestResult = result;
    }

    /** @param merged this node's last write that the peer has merged, according to its last summary */
    ClusterView.Peer view(long merged, ClusterView.Life life, long now) {
        boolean losesLarge = largeMessages.areLost(now) && (isAnswering() || cause == PeerReply.Cause.ANSWER_TIMEOUT);
        return new ClusterView.Peer(
                address,
                Optional.ofNullable(node),
                release,
                state,
                losesLarge ? LargeMessages.DETAIL : detail,
                losesLarge ? PeerReply.Cause.LARGE_MESSAGES_LOST : cause,
                life,
                outbox.queued(),
                outbox.backlog(merged, now),
                lastDigest.map(at -> Duration.ofNanos(now - at)),
                digestResult,
                Map.copyOf(traffic));
    }
}
