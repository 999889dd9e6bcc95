package io.rollcall.server.platform.config.checks;

import io.rollcall.server.platform.logging.Secrets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The GET request of an HTTP check. It can neither address another host nor contain a second request. */
public record HttpCheckRequest(String path, Map<String, String> headers, ExpectedCodes codes) {
    public static final HttpCheckRequest DEFAULT = new HttpCheckRequest("/", Map.of(), ExpectedCodes.DEFAULT);

    static final int MAX_HEADERS = 16;
    private static final int LONGEST_PATH = 1_024;
    private static final int LONGEST_NAME = 64;
    private static final int LONGEST_VALUE = 512;

    /** Characters that RFC 3986 allows in a path and a query. */
    private static final Pattern PATH = Pattern.compile("/[A-Za-z0-9._~!$&'()*+,;=:@%/?-]*");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

    private static final Pattern VALUE = Pattern.compile("[!-~]([ -~]*[!-~])?");

    /** Headers that select the host, delimit the request or control the connection. Only the server sets them. */
    private static final Set<String> RESERVED_HEADERS = Set.of(("host connection keep-alive proxy-connection"
                    + " proxy-authenticate proxy-authorization te trailer transfer-encoding upgrade content-length expect"
                    + " http2-settings")
            .split(" "));

    public HttpCheckRequest {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    static String requirePath(String path) {
        if (path.length() > LONGEST_PATH) {
            throw new IllegalArgumentException("has more than " + LONGEST_PATH + " characters");
        }
        if (!path.startsWith("/") || path.startsWith("//")) {
            throw new IllegalArgumentException("is no path: it begins with one slash, and names no host");
        }
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException("has a character that a path cannot have; percent-encode it");
        }
        return path;
    }

    static void requireHeader(String name, String value) {
        if (name.length() > LONGEST_NAME || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "has no valid header name: at most " + LONGEST_NAME + " letters, digits and dashes");
        }
        if (RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("sets a header that only the server itself sets");
        }
        if (value.length() > LONGEST_VALUE || !VALUE.matcher(value).matches()) {
            throw new IllegalArgumentException("has no valid value: at most " + LONGEST_VALUE
                    + " printable ASCII characters, without spaces around it");
        }
    }

    /** Describes the request without the values of its headers, which may be confidential. */
    @Override
    public String toString() {
        String with = headers.isEmpty() ? "" : " with " + String.join(", ", headers.keySet());
        return "GET " + Secrets.hide(path) + with + ", expecting " + codes;
    }
}
