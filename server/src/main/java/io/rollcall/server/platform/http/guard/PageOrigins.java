package io.rollcall.server.platform.http.guard;

import io.rollcall.client.wire.Excerpt;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rule which web pages may change the registry: those of the node itself, and those from {@code browser.origins}.
 *
 * <p>A page belongs to the node if its {@code Origin} equals the address in the {@code Host} header. If that address is
 * a host name, this also holds for an attacker's page whose DNS server resolves the name to this node after the page is
 * loaded (DNS rebinding). The rule therefore accepts only {@code localhost} and IP addresses, unless changes need
 * credentials: a browser does not send those of one name to another.
 */
record PageOrigins(List<String> listed, boolean asksWhoCalls) {
    private static final Pattern ORIGIN =
            Pattern.compile("(https?)://(\\[[0-9a-f:.]+]|[^/?#@:\\[\\]]+)(?::([0-9]{1,5}))?");

    /** Matches localhost and IP addresses. A browser writes every IPv4 address in this form. */
    private static final Pattern NOT_A_NAME = Pattern.compile("localhost|[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-f:.]+]");

    PageOrigins {
        listed = listed.stream().map(PageOrigins::plain).toList();
    }

    /** Says why a page may not change the registry; null if it may. The page was sent to {@code scheme://host}. */
    @Nullable
    String refusal(String origin, @Nullable String host, String scheme) {
        String page = plain(origin);
        if (listed.contains(page) || isOwn(page, plain(scheme + "://" + host))) {
            return null;
        }
        Matcher named = ORIGIN.matcher(page);
        return named.matches()
                ? "pages from " + page + " may not change this registry; if you trust them, start the node with"
                        + " browser.origins: " + page
                : "only pages of this node may change this registry, and the browser does not say where this one is"
                        + " from (Origin: " + origin + "); see browser.origins";
    }

    /** Says why a browser may not read at this value of {@code Host}; null if it may. A proxy may change the port. */
    @Nullable
    String refusalToRead(@Nullable String host) {
        String page = plain("http://" + host);
        String name = hostOf(page);
        if (NOT_A_NAME.matcher(name).matches()
                || listed.stream().map(PageOrigins::hostOf).anyMatch(name::equals)) {
            return null;
        }
        return "a browser may read this node only at localhost or an IP address, because another site can point its name"
                + " at the node; if the name is yours, start the node with browser.origins: " + Excerpt.of(page, 300);
    }

    private static String hostOf(String origin) {
        Matcher address = ORIGIN.matcher(origin);
        return address.matches() ? address.group(2) : origin;
    }

    private boolean isOwn(String page, String node) {
        Matcher address = ORIGIN.matcher(node);
        return page.equals(node)
                && address.matches()
                && (asksWhoCalls || NOT_A_NAME.matcher(address.group(2)).matches());
    }

    /** An origin in lower case and without the usual port of its scheme, as browsers write it. */
    private static String plain(String origin) {
        String lower = origin.strip().toLowerCase(Locale.ROOT);
        return lower.replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2");
    }
}
