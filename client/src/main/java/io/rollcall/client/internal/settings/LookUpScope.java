package io.rollcall.client.internal.settings;

import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.wire.Excerpt;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The applications that a client follows. Without names and without a wait, it follows all of them.
 *
 * @param applications names of applications or virtual addresses that the client loads at its start
 * @param firstLookUp how long the first look-up of another name waits; null if the client does not follow on demand
 * @param caller the name of the client's own application; empty for none
 */
public record LookUpScope(
        List<String> applications, @Nullable Duration firstLookUp, String caller) {
    /** A client without a name that follows all applications. */
    public static final LookUpScope EVERYTHING = new LookUpScope(List.of(), null, "");

    public static final Duration USUAL_WAIT = Duration.ofSeconds(2);

    public LookUpScope {
        applications = applications.stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .toList();
        for (String name : applications) {
            if (!isName(name)) {
                throw new IllegalArgumentException("applications: '" + Excerpt.of(name) + "' is not a name of 1 to "
                        + Interest.LONGEST_NAME + " characters");
            }
        }
        if (firstLookUp != null && firstLookUp.isNegative()) {
            throw new IllegalArgumentException("onDemand " + firstLookUp + " is negative");
        }
    }

    public static boolean isName(String name) {
        return !name.isBlank()
                && name.indexOf(',') < 0
                && name.toUpperCase(Locale.ROOT).length() <= Interest.LONGEST_NAME;
    }

    public boolean isEverything() {
        return applications.isEmpty() && firstLookUp == null;
    }
}
