package io.rollcall.server.protocol.v1;

import io.rollcall.raft.entry.Expected;
import io.rollcall.server.platform.http.reply.ProblemException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the preconditions of changes and reads (RFC 9110, 13.1). */
final class Precondition {
    private static final Pattern VERSION = Pattern.compile("\"([1-9][0-9]{0,17})\"");

    private Precondition() {}

    static String tag(long version) {
        return '"' + Long.toString(version) + '"';
    }

    /** Whether the {@code If-None-Match} header of a read contains a version. Tags in another format are ignored. */
    static boolean names(@Nullable String ifNoneMatch, long version) {
        if (ifNoneMatch == null) {
            return false;
        }
        return Stream.of(ifNoneMatch.split(",", -1))
                .map(tag -> tag.strip().replaceFirst("^W/", ""))
                .anyMatch(tag -> tag.equals("*") || tag.equals(tag(version)));
    }

    /** Parses both headers of a change, of which at most one may be present. */
    static Required read(@Nullable String ifMatch, @Nullable String ifNoneMatch) {
        if (ifMatch != null && ifNoneMatch != null) {
            throw ProblemException.badRequest("If-Match and If-None-Match cannot both be given");
        }
        if (ifNoneMatch != null) {
            if (!ifNoneMatch.trim().equals("*")) {
                throw ProblemException.badRequest("If-None-Match can only be *: the entry is not there yet");
            }
            return new Required(Expected.ABSENT, false);
        }
        if (ifMatch == null) {
            return new Required(Expected.ANYTHING, false);
        }
        if (ifMatch.trim().equals("*")) {
            return new Required(Expected.ANYTHING, true);
        }
        Matcher version = VERSION.matcher(ifMatch.trim());
        if (!version.matches()) {
            throw ProblemException.badRequest("If-Match has to be * or one version in quotes, such as \"17\"");
        }
        return new Required(Expected.version(Long.parseLong(version.group(1))), true);
    }

    /** The state that a change requires. With {@code present}, an entry must exist in any version. */
    record Required(Expected expected, boolean present) {
        boolean isNone() {
            return expected.equals(Expected.ANYTHING) && !present;
        }

        void refuseForEphemeral() {
            if (!isNone()) {
                throw ProblemException.badRequest(
                        "If-Match and If-None-Match are for persistent entries; an ephemeral instance has no version");
            }
        }
    }
}
