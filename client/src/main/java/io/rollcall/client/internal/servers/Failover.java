package io.rollcall.client.internal.servers;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.RegistryTransport.Answer;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends a request to one server after another, each once, until one gives a final answer. Confined to the loop. */
public final class Failover {
    private static final SafeLog log = SafeLog.of(Failover.class);

    private final ServerList servers;
    private final RegistryTransport transport;
    private final Supervisor loop;
    private final EventCounter events;
    private final Consumer<ServerAddress> whenMoved;
    private final LastCauses causes = new LastCauses();
    private final List<Call> running = new ArrayList<>();
    private @Nullable ServerAddress lastWorking;
    /** How long a server may be silent until the next one is asked, too; null until {@link #hurry}. */
    private @Nullable Duration patience;

    /** @param whenMoved called with a server that answers again after a failure, or instead of another one */
    public Failover(
            ServerList servers,
            RegistryTransport transport,
            Supervisor loop,
            EventCounter events,
            Consumer<ServerAddress> whenMoved) {
        this.servers = servers;
        this.transport = transport;
        this.loop = loop;
        this.events = events;
        this.whenMoved = whenMoved;
    }

    /**
     * The registration that a change is meant for.
     *
     * @param hasEnded whether the client has given the instance up since
     */
    public record Owner(long lastDirtyTimestamp, BooleanSupplier hasEnded) {}

    private enum Conclusion {
        FINAL,
        /** The server works, but another one may give a better answer. */
        TRY_ANOTHER,
        SERVER_FAILED
    }

    /** Sends {@code request}. {@code whenDone} receives the final answer, or else the last one, on the loop. */
    public void send(RegistryRequest request, Consumer<RegistryReply> whenDone) {
        send(request, reply -> false, whenDone);
    }

    /**
     * Sends a request until a server gives an answer that is final and not doubtful.
     *
     * @param doubtful matches answers that another server should confirm
     * @param whenDone receives the final answer; if there is none, a doubtful answer, or else the last one
     */
    public void send(RegistryRequest request, Predicate<RegistryReply> doubtful, Consumer<RegistryReply> whenDone) {
        start(new Call(request, null, doubtful, whenDone));
    }

    /**
     * Sends a change of the client's own instance, so that a delayed copy cannot change a later process.
     *
     * <p>If a server refuses the change while the client still waits for it, the change is not late, and that server gets it
     * again without the timestamp. Otherwise a process whose clock is behind its predecessor's could never drain or cancel.
     */
    public void sendOwn(RegistryRequest request, Owner owner, Consumer<RegistryReply> whenDone) {
        start(new Call(request, owner, reply -> false, whenDone));
    }

    /** Sends a read so that it reaches every server within {@code limit}, even if some servers are silent. */
    public void sendWithin(RegistryRequest request, Duration limit, Consumer<RegistryReply> whenDone) {
        Call call = new Call(request, null, reply -> false, whenDone);
        call.ownPatience = limit.dividedBy(servers.all().size());
        start(call);
    }

    private void start(Call call) {
        running.add(call);
        call.askNext();
    }

    /** Lets running and later requests reach every server within {@code limit}, even if some servers are silent. */
    public void hurry(Duration limit) {
        // One share is for a request that has to wait for a running one.
        patience = limit.dividedBy(servers.all().size() + 1L);
        running.forEach(Call::limitSilence);
    }

    /** Forgets all running requests. Their senders get no answer. */
    public void abandon() {
        List.copyOf(running).forEach(Call::end);
    }

    /** Names each server, and why it failed last. Thread-safe. */
    public String causes() {
        return causes.of(servers.all());
    }

    /** Returns a line for each server that has failed since the last success. Thread-safe. */
    public List<String> failures() {
        return causes.ofFailed(servers.all());
    }

    /** One request on its way through the servers. */
    private final class Call {
        private final RegistryRequest request;
        private final @Nullable Owner owner;
        private final Predicate<RegistryReply> doubtful;
        private final Consumer<RegistryReply> whenDone;
        private final Iterator<ServerAddress> order =
                servers.inOrder(loop.nanos()).iterator();
        /** The servers that have not answered yet; more than one only after {@link #hurry} or {@link #sendWithin}. */
        private final List<ServerAddress> asked = new ArrayList<>();

        private @Nullable Duration ownPatience;
        private @Nullable RegistryReply doubtfulReply;
        private Loop.Timer silenceTimer = () -> {};

        Call(
                RegistryRequest request,
                @Nullable Owner owner,
                Predicate<RegistryReply> doubtful,
                Consumer<RegistryReply> whenDone) {
            this.request = request;
            this.owner = owner;
            this.doubtful = doubtful;
            this.whenDone = whenDone;
        }

        void askNext() {
            ServerAddress server = order.next();
            asked.add(server);
            limitSilence();
            if (owner == null) {
                ask(server);
            } else {
                askUnlessReplaced(server, owner);
            }
        }

        private void askUnlessReplaced(ServerAddress server, Owner own) {
            transport.exchangeUnlessReplaced(server, request, own.lastDirtyTimestamp, loop.callback(answer -> {
                if (Replies.refusalStatus(answer.reply()) != 412 || !asked.contains(server)) {
                    answered(server, answer);
                } else if (own.hasEnded.getAsBoolean()) {
                    end();
                    whenDone.accept(answer.reply());
                } else {
                    ask(server);
                }
            }));
        }

        private void ask(ServerAddress server) {
            transport.exchange(server, request, loop.callback(answer -> answered(server, answer)));
        }

        void limitSilence() {
            silenceTimer.cancel();
            Duration wait = patience != null ? patience : ownPatience;
            if (wait != null && order.hasNext()) {
                String cause = "no response within " + wait.toMillis() + " ms";
                silenceTimer = loop.after(wait, () -> {
                    asked.forEach(silent -> failed(silent, cause));
                    failOver();
                });
            }
        }

        private void failOver() {
            events.failovers.increment();
            askNext();
        }

        private void answered(ServerAddress server, Answer answer) {
            if (!asked.remove(server)) {
                return;
            }
            RegistryReply reply = answer.reply();
            Conclusion conclusion = judge(server, request, answer);
            boolean isDoubtful = doubtful.test(reply);
            doubtfulReply = isDoubtful ? reply : doubtfulReply;
            if (conclusion == Conclusion.FINAL && !isDoubtful) {
                end();
                whenDone.accept(reply);
            } else if (order.hasNext()) {
                failOver();
            } else if (asked.isEmpty()) {
                end();
                whenDone.accept(doubtfulReply == null ? reply : doubtfulReply);
            }
        }

        void end() {
            asked.clear();
            silenceTimer.cancel();
            running.remove(this);
        }
    }

    /** Records what an answer says about its server. */
    private Conclusion judge(ServerAddress server, RegistryRequest request, Answer answer) {
        causes.note(server, request, answer);
        if (answer.reply() instanceof RegistryReply.Unreadable) {
            events.unreadableAnswers.increment();
        }
        Conclusion conclusion = conclusion(request, answer.reply());
        if (conclusion == Conclusion.SERVER_FAILED) {
            failed(server, LastCauses.describe(server, request, answer));
        } else {
            succeeded(server);
        }
        return conclusion;
    }

    private void failed(ServerAddress server, String cause) {
        ServerList.Quarantine quarantine = servers.failed(server, loop.nanos());
        log.failure(
                quarantine.failures(),
                "server {} failed: {}. The client prefers other servers for {} s",
                server,
                cause,
                Math.max(1, quarantine.time().toSeconds()));
    }

    private void succeeded(ServerAddress server) {
        boolean recovered = servers.succeeded(server);
        if (recovered) {
            log.info("server {} has recovered", server);
        }
        boolean moved = lastWorking != null && !lastWorking.equals(server);
        lastWorking = server;
        if (recovered || moved) {
            whenMoved.accept(server);
        }
    }

    private static Conclusion conclusion(RegistryRequest request, RegistryReply reply) {
        if (Replies.isFault(reply)) {
            return Conclusion.SERVER_FAILED;
        }
        if (Replies.isSuccess(reply)) {
            return Conclusion.FINAL;
        }
        int status = Replies.refusalStatus(reply);
        if (request instanceof RegistryRequest.Drain) {
            // A Eureka server works, but does not support drains.
            boolean unsupported = status == 501 || (status < 500 && status != 429);
            return unsupported ? Conclusion.TRY_ANOTHER : Conclusion.SERVER_FAILED;
        }
        if (request instanceof RegistryRequest.Register) {
            // After status 400, the registration is invalid, not the server. Another server may still accept it.
            return status == 400 ? Conclusion.TRY_ANOTHER : Conclusion.SERVER_FAILED;
        }
        // A Eureka server with deltas disabled answers 403.
        boolean isAnswer = status == 404
                ? !Replies.isAlwaysFound(request)
                : status == 403 && request instanceof RegistryRequest.FetchDelta;
        return isAnswer ? Conclusion.FINAL : Conclusion.SERVER_FAILED;
    }
}
