package io.rollcall.server.conformance.readers.clients;

import java.util.Map;
import java.util.Optional;

/** How much of an instance a protocol shows. */
public interface Dialect {
    /** Returns what the protocol shows of this instance; empty if it leaves the instance out. */
    default Optional<Shown> translate(Shown instance) {
        return Optional.of(instance);
    }

    default boolean listsSkipped() {
        return translate(new Shown("UNKNOWN", 1, Map.of())).isPresent();
    }

    /** Nacos shows a drained instance as disabled, whatever it reports. */
    default boolean isNacos() {
        return false;
    }
}
