package io.rollcall.server.platform.http.connections;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.nio.NIOConnection;

/**
 * The heap that one connection uses, as {@link ConnectionBudget} counts it. The thread that handles the connection at the
 * moment calls it. A call that changes nothing takes no lock.
 */
public final class ConnectionMemory {
    private static final Attribute<ConnectionMemory> ATTRIBUTE =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.memory");

    public enum Use {
        /** Grizzly's and Java's objects for an open socket. */
        SOCKET,
        /** The TLS engine, and the client's certificates. */
        TLS,
        /** The claims and rights of the last token, certificate or sign-in on the connection. */
        PROOF,
        /** Received bytes that are not decrypted yet, and a handshake in progress. */
        TLS_INPUT,
        /** The buffer with the head of a request, and with the requests behind it. */
        HEAD,
        /** Grizzly's objects for a request, a small body, and the filter of a watcher. */
        REQUEST
    }

    final NIOConnection connection;
    private final ConnectionBudget budget;
    private final int[] usedBytes = new int[Use.values().length];

    /** Changed under the lock of the budget. */
    volatile ConnectionBudget.Rank rank = ConnectionBudget.Rank.ANONYMOUS;

    /** The sum of all uses. Guarded by the budget. */
    long bytes;

    /** Whether data has arrived since the budget last looked. A lost update only changes which connection is closed. */
    boolean isActive = true;

    /** The writes that wait in Grizzly's queue, or that failed there. */
    final AtomicInteger unsentWrites = new AtomicInteger();

    private volatile boolean isStreaming;

    ConnectionMemory(NIOConnection connection, ConnectionBudget budget) {
        this.connection = connection;
        this.budget = budget;
        ATTRIBUTE.set(connection, this);
    }

    public static ConnectionMemory of(Connection<?> connection) {
        return ATTRIBUTE.get(connection);
    }

    /** Sets the bytes of one use. If the budget is exceeded, this or another connection is closed. */
    @SuppressWarnings("EnumOrdinal")
    public void hold(Use use, int total) {
        int more = total - usedBytes[use.ordinal()];
        if (more != 0) {
            usedBytes[use.ordinal()] = total;
            budget.grow(this, more);
        }
    }

    @SuppressWarnings("EnumOrdinal")
    public void holdMore(Use use, int more) {
        hold(use, usedBytes[use.ordinal()] + more);
    }

    /** Notes whether the connection waits for the start of its handshake, so that closing it would waste no work. */
    void setQueued(boolean isQueued) {
        budget.setQueued(this, isQueued);
    }

    public boolean isAnonymous() {
        return rank == ConnectionBudget.Rank.ANONYMOUS;
    }

    /** From now on, anonymous connections give way to this one. */
    public void loggedIn() {
        budget.move(this, ConnectionBudget.Rank.LOGGED_IN);
    }

    /** Protects the connection until the end of its request. Returns why it is refused; empty if it may watch. */
    public Optional<String> startWatch(int filterBytes) {
        holdMore(Use.REQUEST, filterBytes);
        return budget.admitWatcher(this);
    }

    /** Notes that an answer of unknown length is incomplete until the end of its request. */
    public void startStream() {
        isStreaming = true;
    }

    /** Whether a close at this moment would drop queued data, or cut off an answer of unknown length. */
    boolean hasUnsentOutput() {
        return isStreaming || unsentWrites.get() > 0;
    }

    public void endRequest() {
        if (isStreaming) {
            isStreaming = false;
        }
        hold(Use.HEAD, 0);
        hold(Use.REQUEST, 0);
        if (rank == ConnectionBudget.Rank.WATCHER) {
            loggedIn();
        }
    }

    /** Where the data counts that the client has not read yet. */
    public UnreadData unread() {
        return rank == ConnectionBudget.Rank.WATCHER ? budget.frames : budget.answers;
    }
}
