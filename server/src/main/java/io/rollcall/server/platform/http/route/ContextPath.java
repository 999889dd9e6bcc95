package io.rollcall.server.platform.http.route;

import io.rollcall.client.wire.Namespace;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.jspecify.annotations.Nullable;

/**
 * The prefixes of a path: {@code http.context-path}, and after it {@code /ns/NAME}. The codec removes them, so that
 * access rules, fast paths and resources know each route by one path only.
 */
public final class ContextPath {
    /** The text that was removed from the path of a request: the prefixes, and the slash after them if there was one. */
    private static final Attribute<String> REMOVED =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.context-path");

    private static final Attribute<Namespace> NAMESPACE =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.namespace");

    private static final byte[] NS = "/ns/".getBytes(StandardCharsets.US_ASCII);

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

    /** Removes {@code /ns/NAME} from a path in place. Returns false if the path does not start with a valid one. */
    public static boolean removeNamespace(HttpRequestPacket request, ByteChunk path) {
        String name = namespaceIn(path);
        if (name == null || !Namespace.isName(name)) {
            return false;
        }
        int length = NS.length + name.length();
        boolean isAll = length == path.getLength();
        REMOVED.set(request, root(request) + "ns/" + name + (isAll ? "" : "/"));
        NAMESPACE.set(request, new Namespace(name));
        path.setBytes(path.getBuffer(), path.getStart() + (isAll ? 0 : length), isAll ? 1 : path.getLength() - length);
        return true;
    }

    /** The unchecked segment after {@code /ns/} at the start of a path; null if the path starts otherwise. */
    static @Nullable String namespaceIn(ByteChunk path) {
        byte[] buffer = path.getBuffer();
        int start = path.getStart() + NS.length;
        if (start > path.getEnd() || !Arrays.equals(NS, 0, NS.length, buffer, path.getStart(), start)) {
            return null;
        }
        int end = start;
        while (end < path.getEnd() && buffer[end] != '/') {
            end++;
        }
        return new String(buffer, start, end - start, StandardCharsets.ISO_8859_1);
    }

    /** The namespace that the path of a request named; {@code public} if it named none. */
    public static Namespace namespace(HttpRequestPacket request) {
        Namespace named = NAMESPACE.get(request);
        return named == null ? Namespace.PUBLIC : named;
    }

    /** Whether the path of a request named a namespace, which may be {@code public}. */
    public static boolean namesNamespace(HttpRequestPacket request) {
        return NAMESPACE.get(request) != null;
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
