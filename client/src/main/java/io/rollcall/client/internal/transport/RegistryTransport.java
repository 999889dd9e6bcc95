package io.rollcall.client.internal.transport;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.model.internal.Standing;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to servers. An implementation must not block or throw. It answers each request exactly once, within a
 * time limit of its own and on any thread; a failure is an answer, too.
 */
@FunctionalInterface
public interface RegistryTransport {
    /**
     * Sends one request to one server.
     *
     * @param whenAnswered receives the answer, possibly before this method returns
     */
    void send(ServerAddress server, RegistryRequest request, Consumer<RegistryReply> whenAnswered);

    /** Same as {@link #send}, with the server's explanation of a refusal. The client calls this method. */
    default void exchange(ServerAddress server, RegistryRequest request, Consumer<Answer> whenAnswered) {
        send(server, request, reply -> whenAnswered.accept(new Answer(reply, "")));
    }

    /**
     * Same as {@link #exchange}, for a drain, an override or a cancel of the client's own instance. A server that may have
     * a later registration can refuse the request with 412. The default implementation sends no condition.
     *
     * @param lastDirtyTimestamp that of the client's newest registration
     */
    default void exchangeUnlessReplaced(
            ServerAddress server, RegistryRequest request, long lastDirtyTimestamp, Consumer<Answer> whenAnswered) {
        exchange(server, request, whenAnswered);
    }

    /** Whether the next poll must read the full list, for example because the servers have no deltas. Called on the loop. */
    default boolean needsFullList() {
        return false;
    }

    /**
     * A reply with the server's own words.
     *
     * @param explanation short and printable, for exceptions and the log; empty if the server gave none
     */
    record Answer(RegistryReply reply, String explanation) {}

    /**
     * Opens a stream of changes. The implementation limits the time until the first signal. After that the caller
     * decides how long a stream may be silent, and closes it. Signals are delivered one at a time, in order, and no
     * faster than the loop processes them.
     *
     * @param since token of an earlier stream from any server; null for a new snapshot
     * @param signals may be called before this method returns
     */
    default Stream watch(ServerAddress server, @Nullable String since, Consumer<WatchSignal> signals) {
        signals.accept(new WatchSignal.Refused(404, null));
        return () -> {};
    }

    /** Same as {@link #watch}, for a part of the registry. */
    default Stream follow(
            ServerAddress server, Interest interest, @Nullable String since, Consumer<WatchSignal> signals) {
        signals.accept(new WatchSignal.Refused(404, null));
        return () -> {};
    }

    /**
     * Opens a watch that begins with a snapshot. The server refuses it unless its list is more up to date than
     * {@code than} indicates.
     *
     * @param interest null for the whole registry
     */
    default Stream watchIfBetter(
            ServerAddress server, Standing than, @Nullable Interest interest, Consumer<WatchSignal> signals) {
        signals.accept(new WatchSignal.Refused(404, null));
        return () -> {};
    }

    /** An open watch. */
    @FunctionalInterface
    interface Stream {
        /** Closes the stream. A signal that is already being delivered may still arrive. Idempotent. */
        void close();
    }
}
