package io.rollcall.server.platform.http.route;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;

/**
 * The prefix {@code http.context-path}. The codec removes it from a request's path, so that access rules, fast paths and
 * resources know each route by one path only.
 */
public final class ContextPath {
    /** The text that was removed from the path of a request: the prefix, and the slash after it if there was one. */
    private static final Attribute<String> REMOVED =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.context-path");

    private final String prefix;
    private final String folder;
    private final byte[] bytes;

    /** @param prefix with a slash at its start and none at its end; empty for none */
    public ContextPath(String prefix) {
        this.prefix = prefix;
        this.folder = prefix + "/";
        this.bytes = prefix.getBytes(StandardCharsets.US_ASCII);
    }

    /** Whether the first segments of a path are the prefix. */
    public boolean isStartOf(ByteChunk path) {
        int behind = path.getStart() + bytes.length;
        return bytes.length > 0
                && behind <= path.getEnd()
                && Arrays.equals(bytes, 0, bytes.length, path.getBuffer(), path.getStart(), behind)
                && (behind == path.getEnd() || path.getBuffer()[behind] == '/');
    }

    /** Removes the prefix from the path of a request in place. The path must start with it. */
    public void remove(HttpRequestPacket request, ByteChunk path) {
        int start = path.getStart();
        if (path.getLength() == bytes.length) {
            REMOVED.set(request, prefix);
            path.setBytes(path.getBuffer(), start, 1);
        } else {
            REMOVED.set(request, folder);
            path.setBytes(path.getBuffer(), start + bytes.length, path.getLength() - bytes.length);
        }
    }

    /** The path of the root as the sender of a request sees it, with a slash at its end. */
    public static String root(HttpRequestPacket request) {
        String removed = REMOVED.get(request);
        return removed == null ? "/" : removed.endsWith("/") ? removed : removed + "/";
    }

    /** Whether the path of a request was the prefix alone, without a slash after it. */
    public static boolean lacksLastSlash(HttpRequestPacket request) {
        String removed = REMOVED.get(request);
        return removed != null && !removed.endsWith("/");
    }
}
