package io.rollcall.server.platform.network;

import org.jspecify.annotations.Nullable;

/** Says whether a client has closed a connection to this node. It keeps no socket, so it may outlive one. Thread-safe. */
public final class ClientConnection {
    private final boolean isRenewedByNode;
    private volatile boolean isClosedByClient;
    private volatile @Nullable Runnable listener;

    public ClientConnection() {
        this(false);
    }

    private ClientConnection(boolean isRenewedByNode) {
        this.isRenewedByNode = isRenewedByNode;
    }

    /** Creates a connection whose instances the node renews on a timer. Such a renewal says nothing about the network. */
    public static ClientConnection renewedByNode() {
        return new ClientConnection(true);
    }

    public boolean isRenewedByNode() {
        return isRenewedByNode;
    }

    /** Records that the client has closed the connection, or has asked the node to close it. */
    public void closedByClient() {
        isClosedByClient = true;
        Runnable present = listener;
        if (present != null) {
            present.run();
        }
    }

    public boolean isClosedByClient() {
        return isClosedByClient;
    }

    /** Sets the only listener, which must return quickly. It does not learn of an earlier close. */
    public void setListener(Runnable onClose) {
        listener = onClose;
    }

    public @Nullable Runnable listener() {
        return listener;
    }
}
