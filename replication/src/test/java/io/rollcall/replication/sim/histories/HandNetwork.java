package io.rollcall.replication.sim.histories;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.sim.CallFault;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.MessageText;
import io.rollcall.replication.sim.Network;
import io.rollcall.replication.sim.NodeLife;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.Releases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A network that a test controls. It delivers every message at once, unless the test holds it back. The test can then
 * deliver it, lose it, or deliver it several times.
 */
final class HandNetwork implements Cluster.Wires {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Kernel kernel;
    private Duration way = Duration.ofMillis(1);
    private final List<Hold> holds = new ArrayList<>();
    private final Set<Network.Link> cuts = new HashSet<>();
    private final Map<Network.Link, CallFault> callFaults = new HashMap<>();
    private Consumer<Letter> observer = letter -> {};

    HandNetwork(Kernel kernel) {
        this.kernel = kernel;
    }

    /** Sets how long messages take from now on. */
    void way(Duration newWay) {
        way = newWay;
    }

    /** Sets the observer of all messages that are sent. */
    void observe(Consumer<Letter> newObserver) {
        observer = newObserver;
    }

    /** Holds back matching messages from now on, until the hold is released. */
    Hold hold(Predicate<Letter> what) {
        Hold hold = new Hold(what);
        holds.add(hold);
        return hold;
    }

    void cut(Machine from, Machine to) {
        cuts.add(new Network.Link(from, to));
    }

    void cutBothWays(Machine one, Machine other) {
        cut(one, other);
        cut(other, one);
    }

    void failCalls(Machine from, Machine to, CallFault fault) {
        callFaults.put(new Network.Link(from, to), fault);
    }

    void heal() {
        callFaults.clear();
        cuts.clear();
    }

    private boolean isCut(Machine from, Machine to) {
        return cuts.contains(new Network.Link(from, to));
    }

    @Override
    public PeerTransport transport(Cluster cluster, NodeLife sender) {
        return (address, kind, request, whenDone) -> send(
                new Letter(sender, machine(cluster, address), kind, request.encodeFor(Releases.CURRENT), whenDone));
    }

    private static Machine machine(Cluster cluster, PeerAddress address) {
        return Objects.requireNonNull(cluster.at(address), () -> "no node is at " + address);
    }

    private void send(Letter letter) {
        observer.accept(letter);
        CallFault fault = callFaults.get(new Network.Link(letter.from(), letter.to));
        if (fault != null) {
            kernel.after(fault.delay, letter.from(), () -> letter.done(fault.reply()));
            return;
        }
        for (Hold hold : holds) {
            if (hold.what.test(letter)) {
                hold.letters.add(letter);
                return;
            }
        }
        if (letter.to.isSilent()) {
            kernel.after(TIMEOUT, letter.from(), letter::fail);
        }
        kernel.after(way, letter.to, letter::deliver);
    }

    /** A rule that holds back messages, and the messages that it holds. */
    final class Hold {
        private final Predicate<Letter> what;
        private final List<Letter> letters = new ArrayList<>();

        private Hold(Predicate<Letter> what) {
            this.what = what;
        }

        List<Letter> letters() {
            return letters;
        }

        /** Removes and returns the only message. */
        Letter take() {
            if (letters.size() != 1) {
                throw new AssertionError("one was to be held, and these are: " + letters);
            }
            return letters.remove(0);
        }

        /** Ends the hold without delivering its messages. */
        void release() {
            holds.remove(this);
        }

        /** Ends the hold, and reports a failure to all senders. */
        void lose() {
            release();
            letters.forEach(Letter::fail);
            letters.clear();
        }

        /** Ends the hold, and delivers its messages. */
        void deliver() {
            release();
            letters.forEach(Letter::deliver);
            letters.clear();
        }
    }

    /** One request. */
    final class Letter {
        private final NodeLife sender;
        private final Machine to;
        private final PeerRequest.Kind kind;
        private final byte[] request;
        private final Consumer<PeerReply> whenDone;
        private boolean done;

        private Letter(
                NodeLife sender, Machine to, PeerRequest.Kind kind, byte[] request, Consumer<PeerReply> whenDone) {
            this.sender = sender;
            this.to = to;
            this.kind = kind;
            this.request = request;
            this.whenDone = whenDone;
        }

        Machine from() {
            return sender.machine();
        }

        Machine to() {
            return to;
        }

        PeerRequest.Kind kind() {
            return kind;
        }

        /** Length of the request in bytes. */
        int length() {
            return request.length;
        }

        boolean is(Machine expectedFrom, Machine expectedTo) {
            return from() == expectedFrom && to == expectedTo;
        }

        boolean is(Machine expectedFrom, Machine expectedTo, PeerRequest.Kind expected) {
            return is(expectedFrom, expectedTo) && kind == expected;
        }

        /** Whether the request contains an instance. */
        boolean names(String id) {
            return Pattern.compile("/" + Pattern.quote(id) + "\\b")
                    .matcher(MessageText.request(kind, request))
                    .find();
        }

        /** Delivers the request, and the answer to the sender. */
        void deliver() {
            NodeLife receiver = to.life();
            if (isCut(from(), to) || (receiver == null && to.isSilent())) {
                kernel.after(TIMEOUT, from(), this::fail);
            } else if (receiver == null) {
                done(new PeerReply.Failed("refused", PeerReply.Cause.REFUSED));
            } else {
                byte[] answer = handle();
                if (isCut(to, from())) {
                    kernel.after(TIMEOUT, from(), this::fail);
                } else {
                    kernel.after(way, from(), () -> answer(answer));
                }
            }
        }

        /** Lets the node that runs there now process the request. May be called several times. */
        byte[] handle() {
            try {
                return to.running().answer(kind, request);
            } catch (MalformedMessageException bad) {
                throw new AssertionError(bad);
            }
        }

        void answer(byte[] bytes) {
            done(new PeerReply.Answered(bytes));
        }

        /** Reports to the sender that there was no answer. The request may still be processed later. */
        void fail() {
            done(new PeerReply.Failed("lost", PeerReply.Cause.ANSWER_TIMEOUT));
        }

        private void done(PeerReply reply) {
            if (!done && !sender.isOver()) {
                done = true;
                whenDone.accept(reply);
            }
        }

        @Override
        public String toString() {
            return sender + " -> " + to + " " + MessageText.request(kind, request);
        }
    }
}
