package io.rollcall.server.feature.http;

import io.rollcall.client.wire.GzipInput;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.registry.format.Rendering;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Decompresses request bodies, within the limit of their route, and converts them to UTF-8. */
public final class RequestBodies {
    private static final Pattern CHARSET = Pattern.compile("charset *= *\"?([A-Za-z0-9_-]+)", Pattern.CASE_INSENSITIVE);

    private RequestBodies() {}

    /** The format that a {@code Content-Type} names. A missing or unsupported type is refused with 415. */
    public static Rendering.Format format(Request request) {
        String type = mediaType(request);
        if (type.equals("application/json")) {
            return Rendering.Format.JSON;
        }
        if (type.equals("application/xml")) {
            return Rendering.Format.XML;
        }
        throw new ProblemException(
                ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                "say Content-Type: application/json or application/xml, whichever the body is");
    }

    public static void requireJson(Request request) {
        if (!mediaType(request).equals("application/json")) {
            throw new ProblemException(
                    ProblemCode.UNSUPPORTED_MEDIA_TYPE, "say Content-Type: application/json, and send that");
        }
    }

    private static String mediaType(Request request) {
        String contentType = request.getContentType();
        if (contentType == null) {
            return "";
        }
        int end = contentType.indexOf(';');
        return (end < 0 ? contentType : contentType.substring(0, end)).trim().toLowerCase(Locale.ROOT);
    }

    /** The decompressed body in UTF-8. XML that declares its own encoding is not converted. */
    public static byte[] document(Request request, byte[] body) {
        byte[] plain = inflated(body, request.getHeader("Content-Encoding"), BodyLimit.bytes(request));
        return inUtf8(plain, request.getContentType());
    }

    private static byte[] inUtf8(byte[] plain, @Nullable String contentType) {
        boolean declares = plain.length > 5 && plain[0] == '<' && plain[1] == '?';
        if (contentType == null || declares) {
            return plain;
        }
        Matcher charset = CHARSET.matcher(contentType);
        if (!charset.find()) {
            return plain;
        }
        return switch (charset.group(1).toUpperCase(Locale.ROOT)) {
            case "UTF-8", "UTF8", "US-ASCII" -> plain;
            case "ISO-8859-1" -> new String(plain, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.UTF_8);
            default ->
                throw new ProblemException(
                        ProblemCode.UNSUPPORTED_MEDIA_TYPE, "a body is UTF-8, or ISO-8859-1 where its charset says so");
        };
    }

    private static byte[] inflated(byte[] body, @Nullable String contentEncoding, int most) {
        if (contentEncoding == null || contentEncoding.equalsIgnoreCase("identity")) {
            return body;
        }
        if (!contentEncoding.equalsIgnoreCase("gzip")) {
            throw new ProblemException(
                    ProblemCode.UNSUPPORTED_ENCODING, "a body may be plain or Content-Encoding: gzip");
        }
        try (GzipInput in = new GzipInput(new ByteArrayInputStream(body), 8_192)) {
            byte[] plain = in.readNBytes(most + 1);
            if (plain.length > most) {
                throw new ProblemException(
                        ProblemCode.BODY_TOO_LARGE, "inflated, the body has more than " + most + " bytes");
            }
            return plain;
        } catch (IOException broken) {
            throw ProblemException.badRequest("the body is not gzip as its header says");
        }
    }
}
