package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RawPath;
import io.rollcall.server.platform.http.route.ReplicationHeaders;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import java.nio.charset.StandardCharsets;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;
import org.glassfish.grizzly.http.util.MimeHeaders;
import org.jspecify.annotations.Nullable;

/** Parses heads for the fast paths, and accepts only names and media types that need no decoding. */
final class PlainHead {
    private static final byte[] CONTENT_TYPE = HeaderBytes.lowerCase("Content-Type");
    private static final byte[] CONTENT_ENCODING = HeaderBytes.lowerCase("Content-Encoding");

    /** Headers that clients do not usually send. The resources handle requests that contain one. */
    private static final byte[][] UNUSUAL = {
        HeaderBytes.lowerCase("Expect"),
        HeaderBytes.lowerCase("Transfer-Encoding"),
        HeaderBytes.lowerCase(ReplicationHeaders.SHORT),
        HeaderBytes.lowerCase(ReplicationHeaders.EUREKA)
    };

    private PlainHead() {}

    /** The index at which the last name of a path begins; negative if the name is empty, or must be decoded. */
    static int startOfName(byte[] buffer, int start, int end) {
        int at = end;
        while (at > start && buffer[at - 1] != '/') {
            at--;
            if (!RawPath.isPlain(buffer[at])) {
                return -1;
            }
        }
        // A name that begins with a dot may be the parent directory.
        return at == end || buffer[at] == '.' ? -1 : at;
    }

    /** The stored key that a path names; null if it names none or needs decoding. */
    static @Nullable InstanceKey instance(HttpRequestPacket request) {
        ByteChunk path = HeaderBytes.bytes(request.getRequestURIRef().getRequestURIBC());
        if (path == null) {
            return null;
        }
        byte[] buffer = path.getBuffer();
        int end = path.getEnd();
        int id = startOfName(buffer, path.getStart(), end);
        int app = id < 0 ? -1 : startOfName(buffer, path.getStart(), id - 1);
        return app < 0 ? null : ContextPath.namespace(request).key(text(buffer, app, id - 1), text(buffer, id, end));
    }

    static String text(byte[] buffer, int start, int end) {
        return new String(buffer, start, end - start, StandardCharsets.ISO_8859_1);
    }

    /** Whether the resource would ignore the headers. With {@code isJson}, they must declare a JSON body. */
    static boolean hasPlainHeaders(MimeHeaders headers, boolean isJson) {
        int types = 0;
        for (int i = 0; i < headers.size(); i++) {
            DataChunk name = headers.getName(i);
            DataChunk value = headers.getValue(i);
            if (HeaderBytes.names(name, CONTENT_TYPE)) {
                types++;
                if (isJson ? !value.equals("application/json") : !isPlainTypes(HeaderBytes.bytes(value), 1)) {
                    return false;
                }
            } else if (HeaderBytes.names(name, HeaderBytes.ACCEPT)) {
                if (!isPlainTypes(HeaderBytes.bytes(value), Integer.MAX_VALUE)) {
                    return false;
                }
            } else if (isUnusual(name) || (isJson && HeaderBytes.names(name, CONTENT_ENCODING))) {
                return false;
            }
        }
        return !isJson || types == 1;
    }

    private static boolean isUnusual(DataChunk name) {
        for (byte[] unusual : UNUSUAL) {
            if (HeaderBytes.names(name, unusual)) {
                return true;
            }
        }
        return false;
    }

    /** Whether media types are well-formed and have no parameters. Jersey refuses malformed ones. */
    private static boolean isPlainTypes(@Nullable ByteChunk types, int most) {
        if (types == null) {
            return false;
        }
        byte[] buffer = types.getBuffer();
        boolean slash = false;
        boolean named = false;
        int count = 1;
        for (int i = types.getStart(); i < types.getEnd(); i++) {
            byte c = buffer[i];
            if (c == ',' && slash && named && ++count <= most && i + 1 < types.getEnd()) {
                slash = false;
                named = false;
                i += buffer[i + 1] == ' ' ? 1 : 0;
            } else if (c == '/' && named && !slash) {
                slash = true;
                named = false;
            } else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '*' || c == '+' || c == '-') {
                named = true;
            } else {
                return false;
            }
        }
        return slash && named;
    }
}
