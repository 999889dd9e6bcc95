package io.rollcall.server.remotes;

import io.rollcall.server.cluster.TextCodec;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The answer to a {@link CopyQuestion}. */
sealed interface CopyAnswer permits CopyAnswer.State, CopyPage {
    /** The state of the peer's own connection to the remote. */
    enum Link {
        /** The first request has not ended. */
        NEW,
        CURRENT,
        STALE
    }

    record State(Duration age, Link link) implements CopyAnswer {
        private static final Pattern FORM = Pattern.compile("(\\d{1,12}) (current|stale|new)");

        /** Encodes the state. The age is rounded up, so that passing a copy between nodes never makes it seem newer. */
        @Override
        public String text() {
            return (age.toMillis() + 1) + " " + link.name().toLowerCase(Locale.ROOT);
        }
    }

    String text();

    static Optional<CopyAnswer> parse(String text) {
        Matcher state = State.FORM.matcher(TextCodec.firstLine(text));
        if (!state.matches()) {
            return CopyPage.parse(text);
        }
        Duration age = Duration.ofMillis(Long.parseLong(state.group(1)));
        return Optional.of(new State(age, Link.valueOf(state.group(2).toUpperCase(Locale.ROOT))));
    }
}
