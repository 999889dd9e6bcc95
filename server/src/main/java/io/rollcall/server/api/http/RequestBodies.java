package io.rollcall.server.api.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.GzipInput;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.registry.format.Rendering;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.regex.Pattern;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.util.ContentType;
import org.jspecify.annotations.Nullable;

/** Decompresses request bodies, within the limit of their route, and converts them to UTF-8. */
public final class RequestBodies {
    private static final Pattern XML_ENCODING = Pattern.compile("<\\?xml[^>]*\\sencoding");

    /** Enough for an XML declaration. */
    private static final int DECLARATION_BYTES = 100;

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
        String name = contentType == null
                ? null
                : ContentType.getCharsetFromContentType(
                        contentType.toLowerCase(Locale.ROOT).replace(" ", ""));
        if (name == null || name.isEmpty() || declaresEncoding(plain)) {
            return plain;
        }
        try {
            Charset charset = Charset.forName(name);
            // UTF-8 includes ASCII, and the parsers check it.
            return charset.equals(UTF_8) || charset.equals(US_ASCII)
                    ? plain
                    : charset.newDecoder()
                            .decode(ByteBuffer.wrap(plain))
                            .toString()
                            .getBytes(UTF_8);
        } catch (IllegalArgumentException unknown) {
            throw new ProblemException(
                    ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                    "the charset '" + Excerpt.of(name) + "' is unknown; send UTF-8");
        } catch (CharacterCodingException broken) {
            throw ProblemException.badRequest("the body is not in the charset that its header names");
        }
    }

    /** The declaration wins, because HTTP libraries add a default charset to the header. */
    private static boolean declaresEncoding(byte[] body) {
        return XML_ENCODING
                .matcher(new String(body, 0, Math.min(body.length, DECLARATION_BYTES), US_ASCII))
                .lookingAt();
    }

    private static byte[] inflated(byte[] body, @Nullable String contentEncoding, int most) {
        if (contentEncoding == null || contentEncoding.equalsIgnoreCase("identity")) {
            return body;
        }
        if (!contentEncoding.equalsIgnoreCase("gzip") && !contentEncoding.equalsIgnoreCase("x-gzip")) {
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
