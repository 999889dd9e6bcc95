package io.rollcall.server.api.http;

import io.rollcall.server.platform.http.reply.ProblemException;
import java.text.ParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.jersey.message.internal.AcceptableMediaType;
import org.glassfish.jersey.message.internal.HttpHeaderReader;

/** The media types in an {@code Accept} header, with their weights (RFC 9110, 12.5.1). */
public record AcceptedTypes(List<AcceptableMediaType> ranges) {
    /** Specificity of a range that names the type; {@code application/*} has 2, and {@code *}{@code /*} has 1. */
    private static final int NAMED = 3;

    private static final Pattern GZIP_REFUSED = Pattern.compile("gzip *; *q=0(\\.0*)? *(,|$)");

    /** Whether the header {@code Accept-Encoding} of a request permits gzip. */
    public static boolean acceptsGzip(HttpRequestPacket request) {
        String encoding =
                Objects.toString(request.getHeader(Header.AcceptEncoding), "").toLowerCase(Locale.ROOT);
        return encoding.contains("gzip")
                && !(encoding.contains(";") && GZIP_REFUSED.matcher(encoding).find());
    }

    /** Reads an {@code Accept} header. Letter case does not matter, and {@code *} means {@code *}{@code /*}. */
    public static AcceptedTypes read(String accept) {
        try {
            return new AcceptedTypes(HttpHeaderReader.readAcceptMediaType(accept.toLowerCase(Locale.ROOT)));
        } catch (ParseException broken) {
            throw ProblemException.badRequest(
                    "Accept is a list of media types, such as application/json, application/xml;q=0.5");
        }
    }

    /** The preference for any JSON type: a client that accepts {@code application/hal+json} can read plain JSON. */
    public int json() {
        return preference(range -> range.getSubtype().contains("json"));
    }

    /** The preference for one type, which is given in lower case. */
    public int of(String type, String subtype) {
        return preference(
                range -> range.getType().equals(type) && range.getSubtype().equals(subtype));
    }

    /**
     * The preference for a type: its weight in the most specific range that matches it; 0 if the type is not accepted.
     * Of two types with the same weight, a named one has the higher preference.
     */
    private int preference(Predicate<AcceptableMediaType> names) {
        int best = 0;
        int weight = 0;
        for (AcceptableMediaType range : ranges) {
            int specificity = names.test(range) ? NAMED : wildcardSpecificity(range);
            if (specificity > best || (specificity == best && best > 0 && range.getQuality() > weight)) {
                best = specificity;
                weight = range.getQuality();
            }
        }
        return weight == 0 ? 0 : 2 * weight + (best == NAMED ? 1 : 0);
    }

    private static int wildcardSpecificity(AcceptableMediaType range) {
        if (!range.isWildcardSubtype()) {
            return 0;
        }
        return range.isWildcardType() ? 1 : range.getType().equals("application") ? 2 : 0;
    }
}
