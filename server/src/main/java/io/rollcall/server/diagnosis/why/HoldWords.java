package io.rollcall.server.diagnosis.why;

import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.registry.history.StateHistory;
import java.util.Optional;

/** Puts the evidence against a held instance into words. */
public final class HoldWords {
    /** Why a node holds instances while its protection is not active. */
    public static final String SILENT_ROUTE =
            "the heartbeats may go to a silent node, or may be delayed since a node stopped";

    private HoldWords() {}

    /** Completes a sentence about the instance. Empty if only its lease has expired. */
    static Optional<String> of(ListedInstance listed) {
        return Optional.ofNullable(listed.holdReason())
                .map(HoldReason::named)
                .filter(reason -> reason != HoldReason.EXPIRED)
                .map(StateHistory::evidence);
    }
}
