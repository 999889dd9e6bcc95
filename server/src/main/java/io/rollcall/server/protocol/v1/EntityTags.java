package io.rollcall.server.protocol.v1;

import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.registry.Precondition;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the preconditions of changes and reads (RFC 9110, 13.1). */
final class EntityTags {
    private static final Pattern VERSION = Pattern.compile("\"([1-9][0-9]{0,17})\"");

    private EntityTags() {}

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
    static Precondition precondition(@Nullable String ifMatch, @Nullable String ifNoneMatch) {
        if (ifMatch != null && ifNoneMatch != null) {
            throw ProblemException.badRequest("If-Match and If-None-Match cannot both be given");
        }
        if (ifNoneMatch != null) {
            if (!ifNoneMatch.trim().equals("*")) {
                throw ProblemException.badRequest("If-None-Match can only be *: the entry is not there yet");
            }
            return Precondition.ABSENT;
        }
        if (ifMatch == null) {
            return Precondition.NONE;
        }
        if (ifMatch.trim().equals("*")) {
            return Precondition.PRESENT;
        }
        Matcher version = VERSION.matcher(ifMatch.trim());
        if (!version.matches()) {
            throw ProblemException.badRequest("If-Match has to be * or one version in quotes, such as \"17\"");
        }
        return Precondition.version(Long.parseLong(version.group(1)));
    }
}
