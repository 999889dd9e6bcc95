package io.rollcall.server.platform.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An http URL whose host name contains an underscore, as is common with Docker Compose. {@link java.net.URI} finds no
 * host in it, but accepts the URL with an IP address instead of the name.
 */
public record UnderscoredUrl(String start, String host, String end) {
    private static final Pattern FORM =
            Pattern.compile("((?i:http)://(?:[^/?#]*@)?)([A-Za-z0-9._-]*_[A-Za-z0-9._-]*)((?:[:/?#].*)?)");

    public static Optional<UnderscoredUrl> of(String text) {
        Matcher url = FORM.matcher(text);
        return url.matches()
                ? Optional.of(new UnderscoredUrl(url.group(1), url.group(2), url.group(3)))
                : Optional.empty();
    }

    /** Replaces a host name with an underscore by its IP address. An unknown name is the exception's message. */
    public static String resolved(String text) throws UnknownHostException {
        UnderscoredUrl url = of(text).orElse(null);
        if (url == null) {
            return text;
        }
        try {
            return url.at(InetAddress.getByName(url.host).getHostAddress());
        } catch (UnknownHostException unknown) {
            UnknownHostException named = new UnknownHostException(url.host);
            named.initCause(unknown);
            throw named;
        }
    }

    public String at(String address) {
        return start + (address.contains(":") ? "[" + address + "]" : address) + end;
    }

    @Override
    public String toString() {
        return start.replaceFirst("//.*", "//") + host + end;
    }
}
