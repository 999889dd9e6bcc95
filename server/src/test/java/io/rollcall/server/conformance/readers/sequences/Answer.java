package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.Dialect;
import io.rollcall.server.conformance.readers.clients.Shown;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One answer that the docs allow for an address.
 *
 * @param shown null if the instance is not listed
 */
record Answer(@Nullable Shown shown, boolean isDrained) {
    static final Answer ABSENT = new Answer(null, false);

    boolean isUp() {
        return shown != null && shown.isUp();
    }

    Answer skipped() {
        return new Answer(Objects.requireNonNull(shown).withStatus("UNKNOWN"), isDrained);
    }

    boolean matches(Dialect dialect, Optional<Shown> seen) {
        Optional<Shown> expected = Optional.ofNullable(shown)
                .map(listed -> dialect.isNacos() && isDrained ? listed.withStatus("OUT_OF_SERVICE") : listed)
                .flatMap(dialect::translate);
        return seen.equals(expected);
    }

    @Override
    public String toString() {
        return shown == null ? "nothing" : shown.toString();
    }
}
