package io.rollcall.server.platform.http.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.http.util.MimeHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Validates the headers of a request, and replaces unusual spellings. It refuses headers from which a proxy and this
 * server could derive different ends of the request (RFC 9112, 5 and 6.3): one of them would take a part of the body
 * for a second request.
 */
public final class RequestHead {
    private static final byte[] HOST = HeaderBytes.lowerCase("host");
    private static final byte[] CONTENT_LENGTH = HeaderBytes.lowerCase("content-length");
    private static final byte[] TRANSFER_ENCODING = HeaderBytes.lowerCase("transfer-encoding");
    private static final byte[] CHUNKED = HeaderBytes.lowerCase("chunked");
    private static final byte[] CONNECTION = HeaderBytes.lowerCase("connection");
    private static final byte[] KEEP_ALIVE = HeaderBytes.lowerCase("keep-alive");
    private static final Pattern CLOSE = Pattern.compile("(?i)(^|,)[ \t]*+close[ \t]*+(,|$)");
    private static final boolean[] TOKEN = lettersDigitsAnd("!#$%&'*+-.^_`|~");
    private static final boolean[] NAME = lettersDigitsAnd("-._~%!$&'()*+,;=");

    private static final VarHandle EIGHT_BYTES =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private RequestHead() {}

    public static boolean[] lettersDigitsAnd(String others) {
        boolean[] table = new boolean[128];
        for (char c = 0; c < 128; c++) {
            table[c] = (c >= '0' && c <= '9')
                    || (c >= 'A' && c <= 'Z')
                    || (c >= 'a' && c <= 'z')
                    || others.indexOf(c) >= 0;
        }
        return table;
    }

    /**
     * Describes the first error in the headers; null if they are valid.
     *
     * @param hadLength whether the parser saw a {@code Content-Length}, which it may have removed
     */
    public static @Nullable String wrong(MimeHeaders headers, boolean isHttp11, boolean hadLength) {
        int hosts = 0;
        int lengths = 0;
        int encodings = 0;
        for (int i = 0; i < headers.size(); i++) {
            DataChunk name = headers.getName(i);
            DataChunk value = headers.getValue(i);
            if (!isToken(name)) {
                return "the name of a header has a character that no such name may have";
            }
            if (hasControls(value)) {
                return "the value of a header has a control character";
            }
            if (name.equalsIgnoreCaseLowerCase(HOST)) {
                hosts++;
            } else if (name.equalsIgnoreCaseLowerCase(CONTENT_LENGTH)) {
                lengths++;
            } else if (name.equalsIgnoreCaseLowerCase(TRANSFER_ENCODING)) {
                encodings++;
                if (!isHttp11 || !value.equalsIgnoreCaseLowerCase(CHUNKED)) {
                    return "a Transfer-Encoding may be chunked, in HTTP/1.1, and nothing else";
                }
            }
        }
        if (hosts > 1 || lengths > 1 || encodings > 1) {
            return "one of Host, Content-Length and Transfer-Encoding is there twice";
        }
        return (hadLength || lengths > 0) && encodings > 0
                ? "a request has Content-Length or Transfer-Encoding, not both"
                : null;
    }

    /**
     * Sets an empty {@code Host} (RFC 9112, 3.2) to {@code localhost}, joins several {@code Accept} lines, and reduces a
     * {@code Connection} that lists {@code close} to that word: Grizzly looks only at the whole first line.
     */
    public static void correct(MimeHeaders headers) {
        int accepts = 0;
        boolean closes = false;
        for (int i = 0; i < headers.size(); i++) {
            DataChunk name = headers.getName(i);
            if (HeaderBytes.names(name, HeaderBytes.ACCEPT)) {
                accepts++;
            } else if (HeaderBytes.names(name, HOST) && headers.getValue(i).getLength() == 0) {
                headers.getValue(i).setString("localhost");
            } else if (HeaderBytes.names(name, CONNECTION)) {
                closes |= listsClose(headers.getValue(i));
            }
        }
        if (closes) {
            headers.setValue(Header.Connection).setString("close");
        }
        if (accepts > 1) {
            // The lines of a list are one list (RFC 9110, 5.3).
            List<String> lines = new ArrayList<>();
            headers.values(Header.Accept).forEach(lines::add);
            lines.removeIf(String::isBlank);
            headers.removeHeader(Header.Accept);
            headers.setValue(Header.Accept).setString(String.join(", ", lines));
        }
    }

    private static boolean listsClose(DataChunk options) {
        return !options.equalsIgnoreCaseLowerCase(KEEP_ALIVE)
                && CLOSE.matcher(options.toString()).find();
    }

    /** Whether a Host header is valid, such as {@code name:8761} or {@code [::1]:8761}. The port is optional. */
    public static boolean isHost(String host) {
        int end = host.startsWith("[") ? host.indexOf(']') + 1 : endOfName(host);
        if (end <= 0 || (host.charAt(0) == '[' && !isAddress(host.substring(1, end - 1)))) {
            return false;
        }
        if (end == host.length()) {
            return true;
        }
        return host.charAt(end) == ':' && isPort(host.substring(end + 1));
    }

    private static boolean isPort(String port) {
        for (int i = 0; i < port.length(); i++) {
            if (port.charAt(i) < '0' || port.charAt(i) > '9') {
                return false;
            }
        }

        return port.isEmpty() || (port.length() <= 5 && Integer.parseInt(port) <= 65_535);
    }

    private static int endOfName(String host) {
        int end = 0;
        while (end < host.length() && host.charAt(end) < 128 && NAME[host.charAt(end)]) {
            end++;
        }
        return end;
    }

    private static boolean isAddress(String address) {
        return !address.isEmpty() && address.chars().allMatch(c -> c == ':' || (c < 128 && NAME[c]));
    }

    private static boolean isToken(DataChunk name) {
        if (name.getType() != DataChunk.Type.Bytes) {
            return name.getLength() > 0 && name.toString().chars().allMatch(c -> c < 128 && TOKEN[c]);
        }
        ByteChunk bytes = name.getByteChunk();
        byte[] buffer = bytes.getBuffer();
        for (int i = bytes.getStart(); i < bytes.getEnd(); i++) {
            if (buffer[i] < 0 || !TOKEN[buffer[i]]) {
                return false;
            }
        }
        return bytes.getEnd() > bytes.getStart();
    }

    private static boolean hasControls(DataChunk value) {
        if (value.getType() != DataChunk.Type.Bytes) {
            return value.getLength() > 0 && value.toString().chars().anyMatch(c -> isControl((byte) c));
        }
        ByteChunk bytes = value.getByteChunk();
        byte[] buffer = bytes.getBuffer();
        int i = bytes.getStart();
        // Check eight bytes at a time, because a header with a token has about 1,000 bytes.
        while (i + Long.BYTES <= bytes.getEnd() && isPrintable((long) EIGHT_BYTES.get(buffer, i))) {
            i += Long.BYTES;
        }
        for (; i < bytes.getEnd(); i++) {
            if (isControl(buffer[i])) {
                return true;
            }
        }
        return false;
    }

    /** Whether all eight bytes are from 0x20 to 0x7e. Any other byte sets a top bit in one of the three terms. */
    private static boolean isPrintable(long bytes) {
        return ((bytes | (bytes - 0x2020202020202020L) | (bytes + 0x0101010101010101L)) & 0x8080808080808080L) == 0;
    }

    private static boolean isControl(byte b) {
        return (b >= 0 && b < ' ' && b != '\t') || b == 0x7f;
    }
}
