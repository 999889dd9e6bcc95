package io.rollcall.server.platform.http.route;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Set;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.grizzly.http.util.DataChunk;

/**
 * Replaces unusual spellings of a path by the plain one. Base URLs are often configured with extra slashes or blanks
 * ({@code //eureka/apps}, {@code /eureka/v2%20/apps}), and some clients do not encode a backslash. Names stay as they
 * are: a cancel of the instance {@code /b} must not cancel {@code b}.
 */
public record PathSpelling(Set<String> leading) {
    /** Corrects a path in place. A plain path costs one pass over its bytes. */
    public void correct(DataChunk path) {
        if (path.getType() == DataChunk.Type.Bytes && isPlain(path.getByteChunk())) {
            return;
        }
        String written = path.toString(ISO_8859_1);
        String plain = plain(written);
        if (!plain.equals(written)) {
            path.setBytes(plain.getBytes(ISO_8859_1));
        }
    }

    /** Whether a path has no backslash, no blank, and no two slashes in a row. */
    private static boolean isPlain(ByteChunk path) {
        byte[] buffer = path.getBuffer();
        int end = path.getEnd();
        byte before = 0;
        for (int i = path.getStart(); i < end; i++) {
            byte b = buffer[i];
            boolean isBlank = b == '%' && i + 2 < end && buffer[i + 1] == '2' && buffer[i + 2] == '0';
            if (b == '\\' || isBlank || (b == '/' && before == '/')) {
                return false;
            }
            before = b;
        }
        return true;
    }

    /** The plain spelling. A target without a leading slash, such as {@code *}, is returned as it is. */
    String plain(String path) {
        StringBuilder plain = new StringBuilder(path.length());
        int at = 0;
        boolean isLeading = path.startsWith("/");
        while (isLeading && at < path.length()) {
            int next = path.indexOf('/', at + 1);
            int end = next < 0 ? path.length() : next;
            String word = path.substring(at + 1, end).replaceAll("^(%20)+|(%20)+$", "");
            if (!word.isEmpty() || next < 0) {
                plain.append('/').append(word);
                isLeading = leading.contains(word);
            }
            at = end;
        }
        return plain.append(path, at, path.length()).toString().replace("\\", "%5C");
    }
}
