package io.rollcall.replication.sim;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.Releases;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Delivers requests and answers as HTTP does over a bad network. Either may be lost or late. A request may be processed
 * twice, or after its sender has given up. A node that restarts at an address receives the requests that were in flight
 * to the previous one.
 */
public final class Network implements Cluster.Wires {
    private final Kernel kernel;
    private final Chance chance;
    private final Trace trace;
    private final Set<Link> cuts = new HashSet<>();
    private final Set<Link> lastingCuts = new HashSet<>();
    private final Map<Link, CallFault> callFaults = new HashMap<>();
    private Weather weather = Weather.FAIR;
    private RequestObserver wiretap = new RequestObserver() {};
    private boolean narrow;

    /** One direction between two machines. */
    public record Link(Machine from, Machine to) {}

    /**
     * The quality of the network.
     *
     * @param loss probability that a request, or an answer, is lost
     * @param duplicates probability that a request is processed twice
     * @param busy probability that a node answers that it is busy
     * @param meanDelaySeconds mean delay in one direction
     * @param timeout how long a sender waits for an answer
     */
    public record Weather(double loss, double duplicates, double busy, double meanDelaySeconds, Duration timeout) {
        public static final Weather FAIR = new Weather(0, 0, 0, 0.002, Duration.ofSeconds(5));
    }

    public Network(Kernel kernel, Chance chance, Trace trace) {
        this.kernel = kernel;
        this.chance = chance;
        this.trace = trace;
    }

    public void weather(Weather newWeather) {
        weather = newWeather;
    }

    public void tap(RequestObserver newWiretap) {
        wiretap = newWiretap;
    }

    /** Blocks all messages in this direction. */
    public void cut(Machine from, Machine to) {
        cuts.add(new Link(from, to));
    }

    public void failCalls(Machine from, Machine to, CallFault fault) {
        trace.line(() -> "calls " + from + " -> " + to + " fail: " + fault);
        callFaults.put(new Link(from, to), fault);
    }

    /** Ends all faults of links except the lasting cuts. */
    public void heal() {
        cuts.clear();
        callFaults.clear();
    }

    /** Blocks all messages in this direction until the lasting cuts end. */
    public void cutForLong(Machine from, Machine to) {
        lastingCuts.add(new Link(from, to));
    }

    public void endLastingCuts() {
        lastingCuts.clear();
    }

    /** Sets whether only the smallest requests arrive: batches and forwarded renewals. */
    public void narrow(boolean begins) {
        narrow = begins;
    }

    private boolean isTooLarge(PeerRequest.Kind kind) {
        return narrow && kind != PeerRequest.Kind.BATCH && kind != PeerRequest.Kind.FORWARD;
    }

    private boolean isCut(Machine from, Machine to) {
        if (cuts.isEmpty() && lastingCuts.isEmpty()) {
            return false;
        }
        Link link = new Link(from, to);
        return cuts.contains(link) || lastingCuts.contains(link);
    }

    private boolean isLost(Machine from, Machine to) {
        return isCut(from, to) || chance.of(weather.loss);
    }

    private long delay() {
        return chance.exponential(weather.meanDelaySeconds);
    }

    @Override
    public PeerTransport transport(Cluster cluster, NodeLife sender) {
        return (address, kind, request, whenDone) ->
                send(cluster, sender, address, kind, request.encodeFor(Releases.CURRENT), whenDone);
    }

    private void send(
            Cluster cluster,
            NodeLife sender,
            PeerAddress address,
            PeerRequest.Kind kind,
            byte[] request,
            Consumer<PeerReply> whenDone) {
        Machine to = cluster.at(address);
        if (to == null) {
            throw new IllegalArgumentException("no node is at " + address);
        }
        wiretap.sent(sender, to, kind, request);
        Exchange exchange = new Exchange(sender, to, kind, request, whenDone);
        CallFault fault = callFaults.get(new Link(sender.machine(), to));
        if (fault != null) {
            kernel.after(fault.delay, sender.machine(), () -> exchange.finish(fault.reply()));
            return;
        }
        kernel.after(
                weather.timeout,
                sender.machine(),
                () -> exchange.finish(new PeerReply.Failed("nothing was answered", PeerReply.Cause.ANSWER_TIMEOUT)));
        int copies = chance.of(weather.duplicates) ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            if (isLost(sender.machine(), to) || isTooLarge(kind)) {
                trace.line(() -> "lost     " + exchange);
            } else {
                kernel.after(delay() + to.lateness(), to, exchange::arrive);
            }
        }
    }

    /** One request and its answer. */
    private final class Exchange {
        private final NodeLife sender;
        private final Machine to;
        private final PeerRequest.Kind kind;
        private final byte[] request;
        private final Consumer<PeerReply> whenDone;
        private boolean done;

        Exchange(NodeLife sender, Machine to, PeerRequest.Kind kind, byte[] request, Consumer<PeerReply> whenDone) {
            this.sender = sender;
            this.to = to;
            this.kind = kind;
            this.request = request;
            this.whenDone = whenDone;
        }

        void arrive() {
            NodeLife receiver = to.life();
            if (isCut(sender.machine(), to)) {
                trace.line(() -> "cut      " + this);
            } else if (to.isSilent()) {
                trace.line(() -> "dark     " + this);
            } else if (receiver == null) {
                reply(new PeerReply.Failed("connection refused", PeerReply.Cause.REFUSED));
            } else if (chance.of(weather.busy)) {
                reply(new PeerReply.Busy(Duration.ofSeconds(chance.below(3)), "too much to do"));
            } else {
                try {
                    byte[] answer = receiver.answer(kind, request);
                    trace.line(() -> "handled  " + this + " -> " + MessageText.answer(kind, answer));
                    reply(new PeerReply.Answered(answer));
                } catch (MalformedMessageException bad) {
                    throw new AssertionError(this + " was not understood", bad);
                }
            }
        }

        private void reply(PeerReply reply) {
            if (isLost(to, sender.machine())) {
                trace.line(() -> "answer lost to " + this);
                return;
            }
            kernel.after(delay(), sender.machine(), () -> {
                if (!isCut(to, sender.machine())) {
                    finish(reply);
                }
            });
        }

        void finish(PeerReply reply) {
            if (!done) {
                done = true;
                if (!sender.isOver()) {
                    wiretap.done(sender, to, kind, request, reply);
                    whenDone.accept(reply);
                }
            }
        }

        @Override
        public String toString() {
            return sender + " -> " + to + " " + MessageText.request(kind, request);
        }
    }
}
