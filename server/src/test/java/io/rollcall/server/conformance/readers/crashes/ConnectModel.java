package io.rollcall.server.conformance.readers.crashes;

import io.rollcall.server.conformance.readers.clients.DirectWriter;
import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.network.PortConnector.Result;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * When a home may connect to one instance, and what it must find out after a crash, by docs/internals/crashes.md. It
 * never asks a node. All times are seconds.
 */
public final class ConnectModel {
    /** The wait for a skip after failed connects. */
    public static final int WAIT = 5;

    /** The limit from a close or from lateness until all readers know the result. */
    private static final int LIMIT = 5;

    private static final int TIMEOUT = 2;

    /** An instance cannot be late before this time has passed since its last renewal. */
    private static final int LATE = InstanceWriter.RENEWAL_SECONDS + 2;

    /** A home has connected this long after the request that made it do so. */
    private static final int CONNECT = 3;

    private static final long NEVER = Integer.MAX_VALUE;

    private final DirectWriter writer;
    private final HomeModel home;
    private final LongSupplier clock;

    /** From when on the home has seen the port accept, and has no reason to connect again. */
    private long settledAt = NEVER;

    private long lastRequest;
    private boolean isShared;
    private boolean isReused;
    private @Nullable Crash crash;
    private long crashedAt;

    /** The home that must notice the crash; null if none must. */
    private @Nullable VirtualNode observer;

    /** When the observer has seen the close or the lateness. */
    private long noticedAt = NEVER;

    public ConnectModel(DirectWriter writer, HomeModel home, LongSupplier clock) {
        this.writer = writer;
        this.home = home;
        this.clock = clock;
    }

    private long now() {
        return clock.getAsLong();
    }

    /** Must follow the update of the home. A takeover may come some seconds after its renewal. */
    public void requested(boolean isRegistration) {
        if (home.renewals() == 0) {
            settledAt = isRegistration ? now() + CONNECT : NEVER;
        } else if (settledAt == NEVER || crash != null || now() - lastRequest >= LATE) {
            settledAt = now() + CONNECT;
        }
        lastRequest = now();
        crash = null;
        observer = null;
        noticedAt = NEVER;
    }

    /** Another application has registered the same address and port. */
    public void shareAddress() {
        isShared = true;
        isReused = crash != null;
    }

    private boolean isSettled() {
        return now() >= settledAt && home.node().equals(writer.node());
    }

    public boolean allowsConnect() {
        return !writer.keepsConnection || !isSettled() || crash != null || isShared || now() - lastRequest >= LATE;
    }

    /** Must precede the close of the connection. After an earlier close, the home waits for lateness. */
    public void crashes(Crash how) {
        crash = how;
        crashedAt = now();
        observer = isSettled() ? writer.lastNode() : null;
        if (how.closesConnection && how.port != Result.ACCEPTED && !writer.hasClosed()) {
            noticedAt = now();
        }
    }

    /** Another instance has renewed at its home, which shows that the network works. */
    public void otherRenewed(VirtualNode node) {
        boolean hasBroken = crash != null && crash.breaksConnection() && writer.keepsConnection;
        if (node.equals(observer) && (hasBroken || now() - lastRequest >= LATE)) {
            noticedAt = Math.min(noticedAt, now());
        }
    }

    /** A fault of the nodes may keep the home from finding or reporting the crash. */
    public void interrupt() {
        observer = isHeld() ? observer : null;
    }

    /** Whether all nodes must hold the instance by now. */
    public boolean isHeld() {
        return crash != null
                && observer != null
                && (isReused || crash.port != Result.ACCEPTED)
                && now() >= noticedAt + LIMIT + (crash.port == Result.UNANSWERED ? TIMEOUT : 0);
    }

    /** Whether a hold skips the instance without a wait. */
    public boolean isConclusive() {
        return isReused
                || (crash != null
                        && crash.port == Result.REFUSED
                        && (crash.closesConnection || !writer.keepsConnection));
    }

    /** Whether a node may skip the instance now, although its lease runs. */
    public boolean allowsSkip() {
        if (crash == null || crash.port == Result.ACCEPTED) {
            return isReused && now() >= lastRequest + LATE;
        }
        boolean isClosed = writer.hasClosed();
        return now() >= crashedAt + (isClosed && crash.port == Result.REFUSED ? 0 : WAIT);
    }
}
