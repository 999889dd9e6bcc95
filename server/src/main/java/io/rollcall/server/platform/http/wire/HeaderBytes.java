package io.rollcall.server.platform.http.wire;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;
import org.jspecify.annotations.Nullable;

/** Reads headers from the bytes of a request, without creating strings. Pure functions. */
public final class HeaderBytes {
    public static final byte[] ACCEPT = lowerCase("Accept");

    private HeaderBytes() {}

    public static byte[] lowerCase(String header) {
        return header.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The bytes of a parsed value; null if Grizzly does not hold them in a single array. */
    public static @Nullable ByteChunk bytes(DataChunk read) {
        return read.getType() == DataChunk.Type.Bytes ? read.getByteChunk() : null;
    }

    /** The bytes of a request's path. The path is converted if Grizzly does not hold them in a single array. */
    public static ByteChunk path(HttpRequestPacket request) {
        DataChunk path = request.getRequestURIRef().getRequestURIBC();
        if (path.getType() != DataChunk.Type.Bytes) {
            path.setBytes(path.toString(StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1));
        }
        return path.getByteChunk();
    }

    /** Whether a header has this name, which is given in lower case. */
    public static boolean names(DataChunk name, byte[] header) {
        return name.getLength() == header.length && name.equalsIgnoreCaseLowerCase(header);
    }
}
