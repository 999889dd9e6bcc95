package io.rollcall.server.liveness.crashes;

import io.rollcall.server.platform.network.ClientConnection;
import org.jspecify.annotations.Nullable;

/**
 * The instances whose last request came over one connection. They form a linked list, so a move to another connection
 * of a pool allocates nothing. Confined to the detector's loop, except for {@link #run}.
 */
final class ConnectionUsers implements Runnable {
    private final ClientRequests requests;
    private @Nullable TrackedInstance first;

    private ConnectionUsers(ClientRequests requests) {
        this.requests = requests;
    }

    /** Moves an instance to a connection, or to none. The caller must then check whether that is already closed. */
    static void move(TrackedInstance instance, @Nullable ClientConnection connection, ClientRequests requests) {
        ConnectionUsers users = null;
        if (connection != null) {
            users = connection.listener() instanceof ConnectionUsers known ? known : new ConnectionUsers(requests);
            connection.setListener(users);
        }
        if (instance.users != null) {
            instance.users.remove(instance);
        }
        instance.users = users;
        if (users != null) {
            users.add(instance);
        }
    }

    private synchronized void add(TrackedInstance instance) {
        instance.nextUser = first;
        if (first != null) {
            first.previousUser = instance;
        }
        first = instance;
    }

    private synchronized void remove(TrackedInstance instance) {
        if (instance.previousUser == null) {
            first = instance.nextUser;
        } else {
            instance.previousUser.nextUser = instance.nextUser;
        }
        if (instance.nextUser != null) {
            instance.nextUser.previousUser = instance.previousUser;
        }
        instance.previousUser = null;
        instance.nextUser = null;
    }

    /** Reports the client's close to the detector. */
    @Override
    public synchronized void run() {
        for (TrackedInstance each = first; each != null; each = each.nextUser) {
            requests.changed(each);
        }
    }
}
