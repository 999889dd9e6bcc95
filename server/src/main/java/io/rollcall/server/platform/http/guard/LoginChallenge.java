package io.rollcall.server.platform.http.guard;

import io.rollcall.server.platform.http.route.Route;
import java.util.Map;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.Header;

/** The header of a 401 answer that names how to log in. */
public final class LoginChallenge {
    public static final String HEADER = "WWW-Authenticate";

    /** Browsers ask for a name and a password when they receive it, and forget those that they sent. */
    public static final String PASSWORD = "Basic realm=\"rollcall\", charset=\"UTF-8\"";

    /** Browsers do not know this scheme, so the script that sent the request receives the answer. */
    public static final String TOKEN = "Bearer realm=\"rollcall\"";

    private LoginChallenge() {}

    /** A script that runs in a browser says so, because a dialog would interrupt the user of its page. */
    static Map<String, String> to(HttpRequestPacket request) {
        boolean isScript = "XMLHttpRequest".equalsIgnoreCase(request.getHeader("X-Requested-With"));
        return Map.of(HEADER, isScript ? TOKEN : PASSWORD);
    }

    /** Whether a browser opens the page, which contains no data and has a login form of its own. */
    static boolean isLeftToThePage(Route route, HttpRequestPacket request) {
        if (!route.label().equals("GET ")) {
            return false;
        }
        String accepted = request.getHeader(Header.Accept);
        return accepted != null && accepted.startsWith("text/html");
    }
}
