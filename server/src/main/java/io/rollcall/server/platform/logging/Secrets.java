package io.rollcall.server.platform.logging;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Hides the secrets that clients send as parameters: Nacos's {@code password} and {@code accessToken}, Consul's {@code
 * token}, metadata such as {@code user.password}, and the headers of health checks. Each line of the log passes here, also those of libraries.
 */
public final class Secrets {
    private static final List<String> NAME_ENDINGS = List.of("password", "token", "secret");

    /** The metadata of a check's header. A parameter can also carry it in its value, as Nacos's metadata does. */
    private static final String CHECK_HEADER = "rollcall.check.header.";

    /** Matches the prefix also if some of its characters are percent-encoded, and the rest of its parameter. */
    private static final Pattern CHECK_HEADER_TO_END = Pattern.compile(
            CHECK_HEADER
                            .chars()
                            .mapToObj(each -> "(?:[" + (char) each + "]|%" + Integer.toHexString(each) + ")")
                            .collect(Collectors.joining("", "(", "[\\w-]*+)"))
                    + "(?=[^& \\n]{0,256}?[=%:])[^& \\n]{2,}+",
            Pattern.CASE_INSENSITIVE);

    /** The characters of the longest ending if each of them is percent-encoded. */
    private static final int LONGEST_ENDING = 3 * "password".length();

    private Secrets() {}

    /** Returns a text with {@code ***} as the value of each secret parameter. */
    public static String hide(String text) {
        return hideByEnding(CHECK_HEADER_TO_END.matcher(text).replaceAll("$1=***"));
    }

    private static String hideByEnding(String text) {
        StringBuilder shown = new StringBuilder(0);
        int copied = 0;
        for (int sign = text.indexOf('='); sign >= 0; sign = text.indexOf('=', Math.max(sign + 1, copied))) {
            int end = isSecret(text, sign) ? endOfValue(text, sign + 1) : 0;
            if (end > sign + 1) {
                shown.append(text, copied, sign + 1).append("***");
                copied = end;
            }
        }
        return copied == 0 ? text : shown.append(text, copied, text.length()).toString();
    }

    /** Servers decode the name of a parameter, so {@code pass%77ord} is a password too. */
    private static boolean isSecret(String text, int sign) {
        StringBuilder name = new StringBuilder();
        int at = Math.max(0, sign - LONGEST_ENDING);
        while (at < sign) {
            boolean isEncoded = text.charAt(at) == '%'
                    && at + 2 < sign
                    && HexFormat.isHexDigit(text.charAt(at + 1))
                    && HexFormat.isHexDigit(text.charAt(at + 2));
            name.append(isEncoded ? (char) HexFormat.fromHexDigits(text, at + 1, at + 3) : text.charAt(at));
            at += isEncoded ? 3 : 1;
        }
        return NAME_ENDINGS.stream().anyMatch(name.toString().toLowerCase(Locale.ROOT)::endsWith);
    }

    /** Quotes and punctuation do not end a value, because a password can contain them. */
    private static int endOfValue(String text, int start) {
        int end = start;
        while (end < text.length() && "& \n".indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return end;
    }
}
