package io.rollcall.server.protocol.peers;

import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.Releases;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Headers of requests between nodes, and their syntax. */
public final class PeerHeaders {
    public static final String BASE = "/replication/v1/";

    public static final String HELLO = BASE + "hello";
    static final String SCHEME = "Rollcall-Peer";

    /** In a hello: nonce and code. In any other request: session, number and code. */
    public static final String AUTHORIZATION = "Authorization";

    /** In the answer to a hello: session, challenge and code. In any other answer: the code. */
    public static final String AUTHENTICATION_INFO = "Authentication-Info";

    public static final String CHALLENGE = "WWW-Authenticate";

    /** Name and incarnation of the sender. */
    public static final String NODE = "X-Rollcall-Node";

    /** In the answer to a hello: the number of the node's release. Releases 1 to 5 do not send it. */
    static final String RELEASE = "X-Rollcall-Release";

    public static final String SMILE = "application/x-jackson-smile";

    private static final Pattern NODE_FORM = Pattern.compile("([A-Za-z0-9._-]{1,64})@(\\d{1,18})");
    private static final Pattern NUMBER_FORM = Pattern.compile("[1-9]\\d{0,17}");

    private PeerHeaders() {}

    static String @Nullable [] parts(@Nullable String authorization, int count) {
        if (authorization == null || authorization.length() > 200 || !authorization.startsWith(SCHEME + " ")) {
            return null;
        }
        String[] parts = authorization.substring(SCHEME.length() + 1).split("\\.", -1);
        return parts.length == count ? parts : null;
    }

    /** Returns the headers of the answer to an accepted hello. */
    static Map<String, String> welcome(String credentials) {
        return Map.of(AUTHENTICATION_INFO, credentials, RELEASE, Integer.toString(Releases.CURRENT));
    }

    /** Returns 0 if the header {@link #RELEASE} is missing or invalid. */
    static int release(@Nullable String header) {
        return header != null && header.matches("\\d{1,9}") ? Integer.parseInt(header) : 0;
    }

    static String credentials(String... parts) {
        return SCHEME + " " + String.join(".", parts);
    }

    public static String challenge(PeerRefusal why) {
        return SCHEME + " error=\"" + why.code() + "\"";
    }

    static @Nullable NodeId node(@Nullable String header) {
        Matcher matcher = NODE_FORM.matcher(header == null ? "" : header);
        return matcher.matches() ? new NodeId(matcher.group(1), Long.parseLong(matcher.group(2))) : null;
    }

    /** Returns 0, which no request may use, if the text is no valid number. */
    static long number(String text) {
        return NUMBER_FORM.matcher(text).matches() ? Long.parseLong(text) : 0;
    }
}
