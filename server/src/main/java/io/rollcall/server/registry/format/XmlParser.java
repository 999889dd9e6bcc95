package io.rollcall.server.registry.format;

import com.ctc.wstx.api.WstxInputProperties;
import com.ctc.wstx.stax.WstxInputFactory;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.MalformedDocumentException;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.codehaus.stax2.XMLInputFactory2;
import org.jspecify.annotations.Nullable;

/** The configuration of Woodstox for received documents: its limits, and a strict check of the encoding. */
final class XmlParser {
    /** Maximum length of a text, in UTF-16 units, even if the parser returns it in several parts. */
    static final int MAX_TEXT = Json.LONGEST_TEXT;
    /** Maximum length of a name or an attribute value: 4,096 characters that are all escaped. */
    static final int MAX_NAME = 6 * 4_096;

    private static final int MAX_DEPTH = 32;
    private static final int MAX_ATTRIBUTES = 16;
    /** Limits hash collisions: Woodstox's name table takes quadratic time if an attacker chooses colliding names. */
    private static final int MAX_ELEMENTS = 2_048;

    private static final WstxInputFactory FACTORY = factory();

    private XmlParser() {}

    private static WstxInputFactory factory() {
        WstxInputFactory factory = new WstxInputFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, false);
        // Received names must not fill the JVM's table of interned strings.
        factory.setProperty(XMLInputFactory2.P_INTERN_NAMES, false);
        // With lazy parsing, errors appear only when the text is read, as unchecked exceptions.
        factory.setProperty(XMLInputFactory2.P_LAZY_PARSING, false);
        factory.setProperty(WstxInputProperties.P_MAX_ELEMENT_DEPTH, MAX_DEPTH);
        factory.setProperty(WstxInputProperties.P_MAX_ELEMENT_COUNT, MAX_ELEMENTS);
        factory.setProperty(WstxInputProperties.P_MAX_ATTRIBUTES_PER_ELEMENT, MAX_ATTRIBUTES);
        factory.setProperty(WstxInputProperties.P_MAX_ATTRIBUTE_SIZE, MAX_NAME);
        factory.setProperty(WstxInputProperties.P_MAX_TEXT_LENGTH, MAX_TEXT);
        return factory;
    }

    /** @throws MalformedDocumentException if the encoding is not supported, or the bytes do not have it */
    static XMLStreamReader open(byte[] xml) {
        XMLStreamReader reader;
        try {
            reader = FACTORY.createXMLStreamReader(new ByteArrayInputStream(xml));
        } catch (XMLStreamException broken) {
            throw malformed(broken, broken.getLocation());
        }
        requireEncoding(xml, reader.getEncoding());
        return reader;
    }

    /** Woodstox accepts overlong encodings and encoded surrogates, which give one text many spellings. */
    private static void requireEncoding(byte[] xml, String encoding) {
        ByteBuffer in = ByteBuffer.wrap(xml);
        try {
            if (Charset.forName(encoding)
                    .newDecoder()
                    .decode(in, CharBuffer.allocate(xml.length), true)
                    .isError()) {
                throw malformed("invalid " + encoding + " at byte " + in.position(), null);
            }
        } catch (UnsupportedCharsetException | IllegalCharsetNameException unknown) {
            throw malformed("the encoding '" + Excerpt.of(encoding) + "' is unknown", null);
        }
    }

    static MalformedDocumentException malformed(XMLStreamException broken, @Nullable Location location) {
        String words = broken.getMessage() == null ? "broken" : broken.getMessage();
        // Woodstox adds the position in its own format on a second line.
        int place = words.indexOf("\n at [");
        return malformed(Excerpt.of(place < 0 ? words : words.substring(0, place), 200), location);
    }

    static MalformedDocumentException malformed(String message, @Nullable Location location) {
        String where = location == null || location.getLineNumber() < 1
                ? ""
                : " at line " + location.getLineNumber() + ", column " + location.getColumnNumber();
        return new MalformedDocumentException("not XML as expected" + where + ": " + message);
    }
}
