package io.rollcall.client.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes any JSON document within the limits of the protocol. Readers throw {@link MalformedDocumentException}
 * for a document that they cannot read.
 */
public final class Json {
    /** Maximum nesting depth. Real documents have at most 7 levels. */
    public static final int MAX_DEPTH = 32;

    /** Maximum length of a string, in UTF-16 units. */
    public static final int LONGEST_TEXT = 1 << 20;

    static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNumberLength(64)
                    .maxNameLength(4_096)
                    .maxStringLength(LONGEST_TEXT)
                    .build())
            .enable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private Json() {}

    @FunctionalInterface
    public interface Reading<T> {
        T read(JsonParser parser) throws IOException;
    }

    /**
     * Returns a parser with the limits of this class, for UTF-8 only: Jackson itself would guess UTF-16 and accept
     * overlong encodings, which give one name many spellings. The caller limits the length of the document.
     */
    public static JsonParser parser(byte[] json) throws IOException {
        requireUtf8(json);
        return FACTORY.createParser(json);
    }

    /** Rejects overlong encodings, surrogates and U+0000, too. */
    private static void requireUtf8(byte[] text) {
        int ascii = 0;
        while (ascii < text.length && text[ascii] > 0) {
            ascii++;
        }
        if (ascii == text.length) {
            return;
        }
        ByteBuffer in = ByteBuffer.wrap(text, ascii, text.length - ascii);
        CharBuffer out = CharBuffer.allocate(Math.min(8_192, in.remaining()));
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        while (in.hasRemaining()) {
            boolean broken = decoder.decode(in, out.clear(), true).isError();
            if (out.flip().toString().indexOf(0) >= 0) {
                // ASCII text in UTF-16 or UTF-32 contains this character; valid JSON never does.
                throw new MalformedDocumentException("not UTF-8: the document has U+0000");
            }
            if (broken) {
                throw new MalformedDocumentException("not UTF-8 at byte " + in.position());
            }
        }
    }

    /** Reads a document of one object. {@code reading} starts at its opening brace. */
    public static <T> T readObject(byte[] json, Reading<T> reading) {
        try (JsonParser parser = parser(json)) {
            return readObject(parser, reading);
        } catch (IOException broken) {
            throw malformed(broken);
        }
    }

    static <T> T readObject(JsonParser parser, Reading<T> reading) throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw new MalformedDocumentException("expected a JSON object");
        }
        T object = reading.read(parser);
        if (parser.nextToken() != null) {
            throw new MalformedDocumentException("something follows the JSON document");
        }
        return object;
    }

    /** Enters the current object. Returns the name of its first field, whose value is then current; null if empty. */
    public static @Nullable String firstField(JsonParser parser) throws IOException {
        String name = parser.nextFieldName();
        if (name != null) {
            parser.nextToken();
        } else if (parser.currentToken() != JsonToken.END_OBJECT) {
            throw new MalformedDocumentException("an object does not end");
        }
        return name;
    }

    /** Moves to the next field, like {@link #firstField}, and skips a value that was not read. */
    public static @Nullable String nextField(JsonParser parser) throws IOException {
        parser.skipChildren();
        return firstField(parser);
    }

    /** Reads the object with the name {@code name} in the current object, and skips all other fields. */
    static <T> T field(JsonParser parser, String name, Reading<T> reading) throws IOException {
        @Nullable T found = null;
        for (String field = firstField(parser); field != null; field = nextField(parser)) {
            if (field.equals(name) && parser.currentToken() == JsonToken.START_OBJECT) {
                found = reading.read(parser);
            }
        }
        if (found == null) {
            throw new MalformedDocumentException("no object '" + name + "' at the root");
        }
        return found;
    }

    @FunctionalInterface
    public interface ObjectReading {
        void read() throws IOException;
    }

    /** Reads each object of a list. Some servers write a single object in place of a list with one element. */
    public static void eachObject(JsonParser parser, ObjectReading reading) throws IOException {
        switch (parser.currentToken()) {
            case VALUE_NULL -> {}
            case START_OBJECT -> reading.read();
            case START_ARRAY -> {
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    if (parser.currentToken() != JsonToken.START_OBJECT) {
                        throw new MalformedDocumentException("a list has something other than objects");
                    }
                    reading.read();
                }
            }
            default -> throw new MalformedDocumentException("expected a list, found " + parser.currentToken());
        }
    }

    /** Returns a scalar value as text. Accepting an object or array would leave the parser inside it. */
    public static String text(JsonParser parser) throws IOException {
        JsonToken value = parser.currentToken();
        if (!value.isScalarValue()) {
            throw new MalformedDocumentException("expected a plain value, found " + value);
        }
        return value == JsonToken.VALUE_NULL ? "" : parser.getText();
    }

    /** Returns the parser's message and position for the sender, without a copy of the document. */
    public static MalformedDocumentException malformed(IOException broken) {
        if (!(broken instanceof JsonProcessingException json)) {
            var unreadable = new MalformedDocumentException(
                    "cannot be read: " + Excerpt.of(String.valueOf(broken.getMessage()), 200));
            unreadable.initCause(broken);
            return unreadable;
        }
        JsonLocation at = json.getLocation();
        String where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
        // Removes class names and excerpts of the document.
        String reason = String.valueOf(json.getOriginalMessage())
                .replaceAll("(?s) \\(start marker at .*|, from `[^`]*`|: enable `[^`]*` to allow", "");
        return new MalformedDocumentException("not JSON as expected" + where + ": " + Excerpt.of(reason, 200));
    }

    @FunctionalInterface
    public interface Writing {
        void write(JsonGenerator json) throws IOException;
    }

    /** Returns the JSON of {@code writing} as bytes. */
    public static byte[] write(Writing writing) {
        return write(writing, 0);
    }

    /** Omits the first and last {@code ends} bytes. */
    static byte[] write(Writing writing, int ends) {
        Output output = new Output();
        try (JsonGenerator json = FACTORY.createGenerator(output)) {
            writing.write(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return output.without(ends);
    }

    /** Starts empty: the generator buffers, so short output arrives in one write and needs no copy. */
    private static final class Output extends ByteArrayOutputStream {
        Output() {
            super(0);
        }

        byte[] without(int ends) {
            return ends == 0 && count == buf.length ? buf : Arrays.copyOfRange(buf, ends, count - ends);
        }
    }
}
