package io.rollcall.replication.replica.request;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reports the accepted requests of this node's own clients to a listener. Any thread may call it. */
public final class ClientChangeNotifier {
    private volatile @Nullable Consumer<ClientChange> listener;

    public void setListener(@Nullable Consumer<ClientChange> newListener) {
        listener = newListener;
    }

    /** Reports a request if it came from a client, with the state of its instance after it. */
    void changed(ClientChange.Kind kind, LiveInstance instance, RequestOrigin origin) {
        Consumer<ClientChange> current = listener;
        if (current != null && origin == RequestOrigin.CLIENT) {
            current.accept(new ClientChange(kind, instance));
        }
    }
}
