package io.rollcall.server.registry.format;

import com.ctc.wstx.util.XmlChars;
import java.util.HexFormat;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts names of metadata entries to names of XML elements, with the escapes of XStream in Eureka's configuration:
 * an underscore is doubled, a dollar sign becomes {@code _-}, and each UTF-16 unit that XML names cannot have becomes
 * {@code _.} with four hex digits.
 *
 * <p>Two differences, which XStream reads correctly: a colon is escaped, because parsers with namespace support reject
 * an undeclared prefix, and the empty name becomes a single underscore.
 */
final class ElementNames {
    private static final String EMPTY = "_";
    private static final Pattern ESCAPE = Pattern.compile("_(?:[_-]|\\.[0-9a-fA-F]{4})");

    private ElementNames() {}

    /** Some clients do not escape. An underscore that starts no known escape is kept. */
    static String decode(String element) {
        if (element.indexOf('_') < 0) {
            return element;
        }
        return element.equals(EMPTY) ? "" : ESCAPE.matcher(element).replaceAll(ElementNames::unescaped);
    }

    private static String unescaped(MatchResult found) {
        String escape = found.group();
        char unit = switch (escape.charAt(1)) {
            case '_' -> '_';
            case '-' -> '$';
            default -> (char) HexFormat.fromHexDigits(escape, 2, escape.length());
        };
        return Matcher.quoteReplacement(String.valueOf(unit));
    }

    static String encode(String name) {
        if (isPlain(name)) {
            return name;
        }
        StringBuilder element = new StringBuilder(name.length() + 16);
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '_') {
                element.append("__");
            } else if (c == '$') {
                element.append("_-");
            } else if (isNameChar(c, i == 0)) {
                element.append(c);
            } else {
                element.append("_.").append(HexFormat.of().toHexDigits(c));
            }
        }
        return element.isEmpty() ? EMPTY : element.toString();
    }

    private static boolean isPlain(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) >= 0x80 || !isNameChar(name.charAt(i), i == 0)) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    /**
     * Whether an XML name can contain this character unescaped. Beyond ASCII, this follows the XML 1.0 editions before
     * the fifth, because older parsers still use their smaller set.
     */
    private static boolean isNameChar(char c, boolean first) {
        if (c < 0x80) {
            return (c >= 'a' && c <= 'z')
                    || (c >= 'A' && c <= 'Z')
                    || (!first && ((c >= '0' && c <= '9') || c == '.' || c == '-'));
        }
        // Woodstox accepts surrogates because it checks each half alone; older parsers reject them.
        return !Character.isSurrogate(c) && (first ? XmlChars.is10NameStartChar(c) : XmlChars.is10NameChar(c));
    }
}
