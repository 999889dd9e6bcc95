package io.rollcall.client;

import static io.rollcall.client.ClientFixtures.full;

import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A scripted network. It answers each request as the test defines for its server, and records the requests. {@link
 * #hold} delays all answers until {@link #release}.
 */
public final class ScriptedServers implements RegistryTransport {
    /** A request and its server. */
    public record Asked(String host, RegistryRequest request) {}

    private final Map<String, Function<RegistryRequest, RegistryReply>> servers = new HashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private final List<Runnable> deferred = new ArrayList<>();
    private final ManualLoop loop;
    private Predicate<String> holding = host -> false;

    ScriptedServers(ManualLoop loop) {
        this.loop = loop;
    }

    /** Defines how a server answers from now on. */
    public void answer(String host, Function<RegistryRequest, RegistryReply> answers) {
        servers.put(host, answers);
    }

    public void answer(String host, RegistryReply always) {
        answer(host, request -> always);
    }

    /** Makes a server accept all requests but those of one kind. */
    public void acceptAllBut(String host, Class<? extends RegistryRequest> kind, RegistryReply reply) {
        answer(host, request -> kind.isInstance(request) ? reply : new RegistryReply.Accepted());
    }

    /** Defines the instances that a server lists from now on. */
    public void list(String host, Instance... instances) {
        answer(host, new RegistryReply.Listed(full(instances)));
    }

    /** Delays all answers from now on. */
    void hold() {
        holding = host -> true;
    }

    /** Delays the answers of one server from now on. */
    void hold(String host) {
        holding = host::equals;
    }

    /** Sends the delayed answers, as the servers answer now. */
    void release() {
        holding = host -> false;
        List<Runnable> all = List.copyOf(deferred);
        deferred.clear();
        all.forEach(Runnable::run);
    }

    /** An open watch. The test acts as its server. */
    final class Watch {
        final String host;
        final @Nullable String since;
        private final Consumer<WatchSignal> signals;
        boolean closed;

        @Nullable
        Interest interest;

        Watch(String host, @Nullable String since, Consumer<WatchSignal> signals) {
            this.host = host;
            this.since = since;
            this.signals = signals;
        }

        /** Sends signals at once, and lets the client process them. */
        void sends(WatchSignal... all) {
            List.of(all).forEach(signals);
            loop.settle();
        }

        /** Lets time pass with a beat every 5 s. */
        void beats(Duration time) {
            for (long passed = 0; passed < time.toSeconds(); passed += 5) {
                loop.advance(Duration.ofSeconds(5));
                sends(new WatchSignal.Beat());
            }
        }
    }

    private final Map<String, WatchSignal> watchAnswers = new HashMap<>();
    private final List<Watch> watches = new ArrayList<>();

    /** Defines the first signal of each watch at a server; the default is 404. */
    void answerWatches(String host, WatchSignal first) {
        watchAnswers.put(host, first);
    }

    @Override
    public Stream watch(ServerAddress server, @Nullable String since, Consumer<WatchSignal> signals) {
        Watch watch = new Watch(server.base().getHost(), since, signals);
        watches.add(watch);
        signals.accept(watchAnswers.getOrDefault(watch.host, new WatchSignal.Refused(404, null)));
        return () -> watch.closed = true;
    }

    @Override
    public Stream follow(
            ServerAddress server, Interest interest, @Nullable String since, Consumer<WatchSignal> signals) {
        Stream stream = watch(server, since, signals);
        newestWatch().interest = interest;
        return stream;
    }

    /**
     * How up to date each server claims to be when the client looks for a better one. Servers without an entry do not
     * answer.
     */
    final Map<String, Standing> standings = new HashMap<>();

    @Override
    public Stream watchIfBetter(
            ServerAddress server, Standing than, @Nullable Interest interest, Consumer<WatchSignal> signals) {
        Watch watch = new Watch(server.base().getHost(), null, signals);
        watch.interest = interest;
        watches.add(watch);
        Standing standing = standings.get(watch.host);
        if (standing != null) {
            signals.accept(standing.isBetterThan(than) ? new WatchSignal.Opened() : new WatchSignal.Refused(503, null));
        }
        return () -> watch.closed = true;
    }

    /** Number of watches since the last call of {@link #takeWatches}. */
    int watches() {
        return watches.size();
    }

    /** The most recent watch. */
    Watch newestWatch() {
        return watches.get(watches.size() - 1);
    }

    /** Returns and removes the recorded watches. */
    List<Watch> takeWatches() {
        List<Watch> taken = List.copyOf(watches);
        watches.clear();
        return taken;
    }

    @Override
    public void send(ServerAddress server, RegistryRequest request, Consumer<RegistryReply> whenAnswered) {
        String host = server.base().getHost();
        asked.add(new Asked(host, request));
        Runnable answer = () -> whenAnswered.accept(
                servers.getOrDefault(host, any -> new RegistryReply.Unreachable("connection refused"))
                        .apply(request));
        if (holding.test(host)) {
            deferred.add(answer);
        } else {
            answer.run();
        }
    }

    /** The timestamps that the client's own writes have named. */
    final List<Long> named = new ArrayList<>();

    @Override
    public void exchangeUnlessReplaced(
            ServerAddress server, RegistryRequest request, long lastDirtyTimestamp, Consumer<Answer> whenAnswered) {
        named.add(lastDirtyTimestamp);
        exchange(server, request, whenAnswered);
    }

    /** Returns and removes the recorded requests with their servers. */
    public List<Asked> takeAsked() {
        List<Asked> taken = List.copyOf(asked);
        asked.clear();
        return taken;
    }

    /** Returns and removes the recorded requests. */
    List<RegistryRequest> takeRequests() {
        return takeAsked().stream().map(Asked::request).toList();
    }
}
