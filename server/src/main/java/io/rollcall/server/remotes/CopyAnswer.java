package io.rollcall.server.remotes;

import io.rollcall.server.cluster.TextCodec;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The answer to a {@link CopyQuestion}. */
sealed interface CopyAnswer permits CopyAnswer.State, CopyPage {
    /** The state of the peer's own connection to the remote. */
    enum Link {
        /** The first request has not ended. */
        NEW,
        CURRENT,
        STALE
    }

    /** The unconfirmed applications travel in further lines, which release 8 ignores. */
    record State(Duration age, Link link, Set<String> unconfirmed) implements CopyAnswer {
        private static final String UNCONFIRMED = "unconfirmed ";
        private static final Pattern FORM = Pattern.compile("(\\d{1,12}) (current|stale|new)");

        /** Encodes the state. The age is rounded up, so that passing a copy between nodes never makes it seem newer. */
        @Override
        public String text() {
            return (age.toMillis() + 1) + " " + link.name().toLowerCase(Locale.ROOT)
                    + unconfirmed.stream()
                            .sorted()
                            .map(name -> "\n" + UNCONFIRMED + name)
                            .collect(Collectors.joining());
        }
    }

    String text();

    static Optional<CopyAnswer> parse(String text) {
        Matcher state = State.FORM.matcher(TextCodec.firstLine(text));
        if (!state.matches()) {
            return CopyPage.parse(text);
        }
        Duration age = Duration.ofMillis(Long.parseLong(state.group(1)));
        Set<String> unconfirmed = text.lines()
                .filter(line -> line.startsWith(State.UNCONFIRMED))
                .map(line -> line.substring(State.UNCONFIRMED.length()))
                .collect(Collectors.toUnmodifiableSet());
        return Optional.of(new State(age, Link.valueOf(state.group(2).toUpperCase(Locale.ROOT)), unconfirmed));
    }
}
