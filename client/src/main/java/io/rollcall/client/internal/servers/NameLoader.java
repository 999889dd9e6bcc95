package io.rollcall.client.internal.servers;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.Alarm;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.RegistryTransport.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the names that look-ups are waiting for, if no watch delivers them in time. The waiting time is divided
 * equally among the servers, and each server's share is its <i>turn</i>. When a turn ends without an answer, the next
 * server is asked as well, and the first answer is used. Confined to the loop.
 */
public final class NameLoader {

    private static final Duration SHORTEST_TURN = Duration.ofMillis(100);

    /**
     * Limits the reads at one server. A second read is allowed because the URL may lead to a load balancer, which may
     * then pick another node.
     */
    private static final int MOST_READS_PER_SERVER = 2;

    /** Tells the loader which names are missing, and receives the replies. */
    public interface Names {
        /** Returns the names that look-ups are waiting for, or null if there are none. */
        @Nullable
        Interest missing();

        /** Applies a reply, and returns whether it was usable. */
        boolean load(Interest asked, RegistryReply reply);

        boolean isPolling();
    }

    private final ServerList servers;
    private final RegistryTransport transport;
    private final Supervisor loop;
    private final Duration wait;
    private final Duration snapshotLimit;
    private final Names names;
    private final List<SingleRead> reads = new ArrayList<>();
    private final Map<ServerAddress, String> causes = new ConcurrentHashMap<>();

    /** When each server was last asked, unless it has answered since. */
    private final Map<ServerAddress, Long> askedAt = new HashMap<>();

    /** How long the last watch took to open. */
    private Duration latency = Duration.ZERO;

    /** Ends the current turn. */
    private final Alarm turn;

    public NameLoader(
            ServerList servers,
            RegistryTransport transport,
            Supervisor loop,
            Duration wait,
            Duration snapshotLimit,
            Names names) {
        this.servers = servers;
        this.transport = transport;
        this.loop = loop;
        this.wait = wait;
        this.snapshotLimit = snapshotLimit;
        this.names = names;
        this.turn = new Alarm(loop, this::askNext);
    }

    /** Records that the server was asked just now. A request for a watch also counts as the server's turn. */
    public void asked(ServerAddress server) {
        askedAt.put(server, loop.nanos());
    }

    /**
     * Records that a server has refused a watch. It may still answer a poll, so it can be asked again without delay,
     * but only after the servers that have not been asked yet.
     */
    public void refusedWatch(ServerAddress server) {
        askedAt.put(server, loop.nanos() - turnNanos());
    }

    /** Records a watch that has become live after the given time. */
    public void watched(ServerAddress server, Duration took) {
        latency = took;
        answered(server);
    }

    /** Makes the server the first to ask, and ends the current turn. */
    private void answered(ServerAddress server) {
        askedAt.remove(server);
        causes.remove(server);
        turn.cancel();
    }

    /**
     * Asks servers until no look-up waits. A turn that is already running is not extended.
     *
     * @param opening the server at which a watch is opening, whose turn comes first; null if there is none
     */
    public void start(@Nullable ServerAddress opening) {
        if (opening != null) {
            turn.setUnlessSet(Duration.ofNanos(restOfTurn(opening)));
        } else if (!turn.isSet()) {
            askNext();
        }
    }

    /**
     * Returns the length of a turn. The look-up's timeout, minus the latency of an answer, is divided among the
     * servers. One extra turn is reserved for a watch that is already opening.
     */
    private long turnNanos() {
        return Math.max(
                SHORTEST_TURN.toNanos(),
                wait.minus(latency).toNanos() / (servers.all().size() + 1));
    }

    private long restOfTurn(ServerAddress server) {
        return Math.max(0, turnNanos() - sinceAsked(server, loop.nanos()));
    }

    private long sinceAsked(ServerAddress server, long now) {
        Long at = askedAt.get(server);
        return at == null ? Long.MAX_VALUE : now - at;
    }

    private void askNext() {
        turn.cancel();
        Interest missing = names.missing();
        if (missing == null) {
            return;
        }
        long now = loop.nanos();
        ServerAddress next = servers.inOrder(now).stream()
                .filter(server -> reads.stream()
                                .filter(read -> read.server.equals(server))
                                .count()
                        < MOST_READS_PER_SERVER)
                .min(Comparator.comparingLong(server -> -sinceAsked(server, now)))
                .orElse(null);
        long pause = next == null ? turnNanos() : restOfTurn(next);
        turn.set(Duration.ofNanos(pause > 0 ? pause : turnNanos()));
        if (next != null && pause == 0) {
            ask(next, missing);
        }
    }

    private void ask(ServerAddress server, Interest missing) {
        asked(server);
        SingleRead read = new SingleRead(server, missing, transport, loop, this::readEnded);
        reads.add(read);
        if (names.isPolling()) {
            read.poll();
        } else {
            read.openStream(snapshotLimit);
        }
    }

    private void readEnded(SingleRead read, Answer answer) {
        if (!reads.remove(read)) {
            return;
        }
        if (names.load(read.request.interest(), answer.reply())) {
            answered(read.server);
        } else {
            causes.put(
                    read.server,
                    Replies.isSuccess(answer.reply())
                            ? "it has lost most instances"
                            : LastCauses.describe(read.server, read.request, answer));
        }
        askNext();
    }

    /** Names each server, and why it gave no answer. Thread-safe. */
    public String causes() {
        return LastCauses.of(servers.all(), causes);
    }

    /** Drops all running reads. */
    public void stop() {
        turn.cancel();
        reads.forEach(SingleRead::close);
        reads.clear();
        askedAt.keySet().retainAll(servers.all());
        causes.clear();
    }
}
