package io.rollcall.server.diagnosis.why;

import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.api.ListedInstance;
import java.util.Optional;

/** Puts the evidence against a held instance into words. */
public final class HoldWords {
    /** Why a node holds instances while its protection is not active. */
    public static final String SILENT_ROUTE =
            "the renewals may go to a silent node, or may be delayed since a node stopped";

    private HoldWords() {}

    /** Completes a sentence about the instance. Empty if only its lease has expired. */
    static Optional<String> of(HoldReason reason) {
        return switch (reason) {
            case EXPIRED -> Optional.empty();
            case UNREACHABLE -> Optional.of("cannot be reached: the connects to its port fail");
            case CRASHED -> Optional.of("has closed its connection, and its port refuses");
            case REOPENED -> Optional.of("has not renewed since its connection and its port were closed");
            case ADDRESS_REUSED -> Optional.of("seems gone, and another instance has registered its address");
            case NOT_RETURNED -> Optional.of("has not renewed since the nodes restarted");
        };
    }

    static Optional<String> of(ListedInstance listed) {
        return Optional.ofNullable(listed.holdReason()).map(HoldReason::named).flatMap(HoldWords::of);
    }
}
