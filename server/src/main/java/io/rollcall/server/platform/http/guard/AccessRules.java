package io.rollcall.server.platform.http.guard;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.access.Verdict;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.ReplicationHeaders;
import io.rollcall.server.platform.http.route.Route;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.Header;
import org.jspecify.annotations.Nullable;

/** Decides what callers may send, and explains refusals. Pure functions. */
final class AccessRules {
    private static final int BUSY_SECONDS = 1;
    private static final int LOCKED_SECONDS = 60;

    /** The end of a refusal names the application, and must not be cut off. */
    private static final int LONGEST_PATTERNS = 100;

    private AccessRules() {}

    /** Explains why a known caller may not send a request; null if it may. */
    static @Nullable Problem refusal(Identity caller, Route route, HttpRequestPacket request) {
        Role needed = route.isReplicated() && ReplicationHeaders.mark(request) ? Role.EUREKA : route.role();
        if (!caller.has(needed)) {
            return forbidden("this needs the role " + needed.name().toLowerCase(Locale.ROOT) + "; '" + caller.name()
                    + "' has " + caller.roleText());
        }
        String app = needed == Role.REGISTER && caller.role() == Role.REGISTER ? route.application(request) : null;
        return app == null || caller.mayChange(app) ? null : foreignApplication(caller, app);
    }

    static Problem foreignApplication(Identity caller, String app) {
        return forbidden("'" + caller.name() + "' may write " + patterns(caller) + ", not " + app);
    }

    static Problem foreignVips(Identity caller, List<String> vips) {
        return forbidden("'" + caller.name() + "' may not use " + named(vips) + ". " + remedy(caller, vips));
    }

    static String toleratedVips(Identity caller, List<String> vips) {
        return "access.strict-vips would refuse " + named(vips) + ". " + remedy(caller, vips);
    }

    private static String named(List<String> vips) {
        return "the virtual address " + Excerpt.of(vips.get(0)) + more(vips);
    }

    /** Counts the elements after the first. */
    static String more(List<?> all) {
        return all.size() == 1 ? "" : " and " + (all.size() - 1) + " more";
    }

    private static String remedy(Identity caller, List<String> vips) {
        String added = vips.stream()
                .map(vip -> vip.toUpperCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.joining(","));
        return "This line in the access file would permit it: " + caller.name() + " register=" + patterns(caller) + ","
                + added + " SECRET";
    }

    private static String patterns(Identity caller) {
        return Excerpt.of(String.join(",", caller.patterns()), LONGEST_PATTERNS);
    }

    private static Problem forbidden(String why) {
        return new Problem(403, "Not allowed", why);
    }

    /** Names no URL for plain HTTP: the caller may have used https, with a proxy that ends TLS. */
    private static String howToLogIn(HttpRequestPacket request) {
        return request.isSecure()
                ? "use https://NAME:SECRET@" + request.getHeader(Header.Host) + ContextPath.root(request) + "eureka/"
                : "put NAME:SECRET@ before the host in its URL";
    }

    /** Explains why the credentials of a request were not accepted. */
    static Problem refusal(Verdict.Refused why, HttpRequestPacket request) {
        return switch (why) {
            case NOTHING_SENT ->
                new Problem(401, "Credentials needed", "this registry asks who calls: " + howToLogIn(request));
            case UNKNOWN -> new Problem(401, "Unknown credentials", "this name and secret are not known here");
            case TOO_MANY_WRONG ->
                new Problem(
                        429,
                        "Too many wrong passwords",
                        "too many wrong passwords for this name came from your address; try again in a minute",
                        LOCKED_SECONDS);
            case BUSY ->
                new Problem(
                        503, "Overloaded", "too many passwords are waiting for their check; try again", BUSY_SECONDS);
        };
    }
}
