package io.rollcall.replication.replica.request;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request that a client sent to this node itself, and that was accepted. This node must forward it to other
 * registries. Changes from other nodes or Eureka servers, and expiry, are never reported this way.
 *
 * @param instance its state after the request; for a cancel, the state before
 */
public record ClientChange(Kind kind, LiveInstance instance) {
    public enum Kind {
        /** A registration, even if it changed nothing. */
        REGISTERED,
        RENEWED,
        CANCELLED,
        /** An operator set the status. */
        STATUS_SET,
        /** An operator removed the override. */
        STATUS_CLEARED,
        /** Metadata was added to the instance's own. */
        METADATA_SET
    }

    /** Reports the accepted requests of this node's own clients to a listener. Any thread may call it. */
    public static final class Notifier {
        private volatile @Nullable Consumer<ClientChange> listener;

        public void setListener(@Nullable Consumer<ClientChange> newListener) {
            listener = newListener;
        }

        /** Reports a request if it came from a client, with the state of its instance after it. */
        void changed(Kind kind, LiveInstance instance, RequestOrigin origin) {
            Consumer<ClientChange> current = listener;
            if (current != null && origin == RequestOrigin.CLIENT) {
                current.accept(new ClientChange(kind, instance));
            }
        }
    }
}
