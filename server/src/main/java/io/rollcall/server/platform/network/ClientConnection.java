package io.rollcall.server.platform.network;

import org.jspecify.annotations.Nullable;

/** Says whether and how a client's connection to this node has ended. It may outlive its socket. Thread-safe. */
public final class ClientConnection {
    /** The first end counts. */
    public enum State {
        OPEN,

        /** The client has closed the connection, or has asked the node to close it. */
        CLOSED_BY_CLIENT,

        /** Keepalive has met a time-out or a reset. That proves no crash, because a firewall can cause both. */
        BROKEN,

        CLOSED_BY_NODE
    }

    /** Turns TCP keepalive of a socket on or off. */
    @FunctionalInterface
    public interface Keepalive {
        /** Returns false if the socket is closed, or lacks the options. */
        boolean set(boolean isOn);
    }

    private final boolean isRenewedByNode;
    private volatile State state = State.OPEN;
    private volatile boolean hasKeepalive;
    private volatile @Nullable Runnable listener;

    /** Null once keepalive is impossible, so that no closed socket stays in memory. Guarded by this. */
    private @Nullable Keepalive keepalive;

    public ClientConnection(Keepalive keepalive) {
        this(false, keepalive);
    }

    private ClientConnection(boolean isRenewedByNode, Keepalive keepalive) {
        this.isRenewedByNode = isRenewedByNode;
        this.keepalive = keepalive;
    }

    /**
     * Creates a connection whose instances the node renews on a timer. Such a renewal says nothing about the network.
     * The node watches the client's messages, so the connection needs no TCP keepalive.
     */
    public static ClientConnection renewedByNode() {
        return new ClientConnection(true, isOn -> true);
    }

    public boolean isRenewedByNode() {
        return isRenewedByNode;
    }

    /** Turns keepalive on, and returns whether the connection will end within seconds if its host is lost. */
    public synchronized boolean keepAlive() {
        if (!hasKeepalive && keepalive != null) {
            hasKeepalive = keepalive.set(true);
            keepalive = hasKeepalive ? keepalive : null;
        }
        return hasKeepalive && state == State.OPEN;
    }

    public boolean hasKeepalive() {
        return hasKeepalive;
    }

    /** Turns keepalive off for good, because a short fault must not end a watch. */
    public void forbidKeepalive() {
        synchronized (this) {
            if (hasKeepalive && keepalive != null) {
                keepalive.set(false);
            }
            hasKeepalive = false;
            keepalive = null;
        }
        notifyListener();
    }

    public void end(State how) {
        synchronized (this) {
            state = state == State.OPEN ? how : state;
            keepalive = null;
        }
        notifyListener();
    }

    public void closedByClient() {
        end(State.CLOSED_BY_CLIENT);
    }

    private void notifyListener() {
        Runnable present = listener;
        if (present != null) {
            present.run();
        }
    }

    public State state() {
        return state;
    }

    /** Sets the only listener, which must return quickly. It does not learn of an earlier change. */
    public void setListener(Runnable onChange) {
        listener = onChange;
    }

    public @Nullable Runnable listener() {
        return listener;
    }
}
