package io.rollcall.raft.engine;

import io.rollcall.raft.model.LinkState;
import java.io.IOException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link LinkState} of another member. Members call each other once a second, so missing calls show which
 * direction is broken. This class counts checks instead of seconds, so that a pause of this process does not look like
 * a broken link. One thread calls {@link #check}; any thread may read.
 */
final class LinkHistory {
    /**
     * The number of checks before a link counts as one-way. This leaves a member enough time to replace a dead
     * connection first.
     */
    static final int PATIENCE = 6;

    private long checksWithoutCall = PATIENCE;
    private long checksWithAnswer;
    private long callsWithoutAnswer;
    private volatile LinkState state = LinkState.UNKNOWN;

    /**
     * Updates the state of the link. Called once a second.
     *
     * @param hasCalled whether a request of the member has arrived since the last check
     * @param failure why the last request to the member failed; null if it did not fail
     */
    void check(boolean hasCalled, boolean isReachable, @Nullable IOException failure) {
        checksWithoutCall = hasCalled ? 0 : checksWithoutCall + 1;
        boolean calls = checksWithoutCall < PATIENCE;
        // A member that is starting answers with a failure, and sends no requests yet.
        checksWithAnswer = isReachable && failure == null ? checksWithAnswer + 1 : 0;
        if (isReachable || !calls) {
            callsWithoutAnswer = 0;
        } else if (hasCalled) {
            callsWithoutAnswer++;
        }
        if (!isReachable) {
            state = whyUnreachable(failure);
        } else if (calls) {
            state = LinkState.UP;
        } else {
            state = checksWithAnswer >= PATIENCE ? LinkState.ONLY_OUTGOING : LinkState.UNKNOWN;
        }
    }

    private LinkState whyUnreachable(@Nullable IOException failure) {
        if (failure instanceof UnknownHostException) {
            return LinkState.UNRESOLVED;
        }
        // A member that stops during the handshake also causes an SSLHandshakeException. Its cause is then an
        // IOException, and TLS is not at fault.
        if (failure instanceof SSLHandshakeException && !(failure.getCause() instanceof IOException)) {
            return LinkState.TLS_FAILED;
        }
        return callsWithoutAnswer >= PATIENCE / 2 ? LinkState.ONLY_INCOMING : LinkState.DOWN;
    }

    LinkState state() {
        return state;
    }
}
