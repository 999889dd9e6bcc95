package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.Dialect;
import io.rollcall.server.conformance.readers.clients.Shown;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One answer that the docs allow for an address.
 *
 * @param shown null if the instance is not listed
 */
record Answer(@Nullable Shown shown, boolean isDrained, boolean isHeld) {
    static final Answer ABSENT = new Answer(null, false, false);

    boolean isUp() {
        return shown != null && shown.isUp();
    }

    boolean matches(Dialect dialect, Optional<Shown> seen) {
        Optional<Shown> expected = Optional.ofNullable(shown)
                .map(listed -> dialect.isNacos() && isDrained ? listed.withStatus("OUT_OF_SERVICE") : listed)
                .flatMap(dialect::translate);
        // A Nacos client may see a held instance as healthy or unhealthy, depending on the service's other instances.
        // Accept both.
        return seen.equals(expected)
                || (isHeld && dialect.isNacos() && seen.equals(expected.map(held -> held.withStatus("DOWN"))));
    }

    @Override
    public String toString() {
        return shown == null ? "nothing" : shown.toString();
    }
}
