package io.rollcall.server.node;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.platform.http.NotReadyReason;
import java.util.List;
import java.util.Map;

/** A node state that the test controls. It is ready at first, and reads are allowed. */
public final class SteeredState implements Feature.Part {
    private volatile List<NotReadyReason> reasons = List.of();
    private volatile boolean readable = true;

    /** Makes the node wait for its first sync, or ready. */
    public void synced(boolean isSynced) {
        NotReadyReason waiting = new NotReadyReason(
                NotReadyReason.Cause.FIRST_SYNC,
                LocalNode.START,
                "the first sync has not ended",
                "the setting peers",
                Map.of("http://b:8761", "cannot connect"));
        reasons = isSynced ? List.of() : List.of(waiting);
    }

    public void notReady(NotReadyReason.Cause cause, String detail) {
        reasons = List.of(new NotReadyReason(cause, detail, "its log", Map.of()));
    }

    public void mayBeRead(boolean may) {
        readable = may;
    }

    @Override
    public List<NotReadyReason> notReadyBecause() {
        return reasons;
    }

    @Override
    public boolean mayBeRead() {
        return readable;
    }
}
