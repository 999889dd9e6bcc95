package io.rollcall.server.registry.format;

import com.ctc.wstx.api.WstxOutputProperties;
import com.ctc.wstx.stax.WstxOutputFactory;
import io.rollcall.client.wire.WritableText;
import java.io.ByteArrayOutputStream;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.codehaus.stax2.XMLOutputFactory2;
import org.codehaus.stax2.XMLStreamProperties;

/**
 * Writes an XML document or a part of one, either on one line or with each element on its own line, indented by two
 * spaces. Not thread-safe.
 *
 * <p>The output is well-formed for any text, because one invalid value would break the whole answer for all clients.
 * Element names must be valid; {@link ElementNames} creates valid ones.
 */
final class XmlOut {
    private static final WstxOutputFactory FACTORY = factory();
    /** A line break and the indentation of the deepest element. No document here has more than seven levels. */
    private static final char[] LINE = ("\n" + "  ".repeat(8)).toCharArray();

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);
    private final XMLStreamWriter writer;
    private final boolean compact;
    private int depth;
    private boolean parentHasChildren;

    /**
     * @param compact whether to write no white space between elements
     * @param depth number of elements around the output; at 0 it starts without a line break
     */
    XmlOut(boolean compact, int depth) throws XMLStreamException {
        this.compact = compact;
        this.depth = depth;
        this.writer = FACTORY.createXMLStreamWriter(bytes, "UTF-8");
    }

    private static WstxOutputFactory factory() {
        WstxOutputFactory factory = new WstxOutputFactory();
        // A part is not a complete document, and this class checks the content itself.
        factory.setProperty(WstxOutputProperties.P_OUTPUT_VALIDATE_STRUCTURE, false);
        factory.setProperty(WstxOutputProperties.P_OUTPUT_VALIDATE_CONTENT, false);
        factory.setProperty(WstxOutputProperties.P_OUTPUT_VALIDATE_ATTR, false);
        factory.setProperty(WstxOutputProperties.P_OUTPUT_VALIDATE_NAMES, false);
        factory.setProperty(XMLStreamProperties.XSP_NAMESPACE_AWARE, false);
        factory.setProperty(XMLOutputFactory2.P_AUTOMATIC_EMPTY_ELEMENTS, true);
        return factory;
    }

    void start(String name) throws XMLStreamException {
        breakLine();
        writer.writeStartElement(name);
        depth++;
        parentHasChildren = false;
    }

    void attribute(String name, String value) throws XMLStreamException {
        writer.writeAttribute(name, value);
    }

    void end() throws XMLStreamException {
        depth--;
        if (parentHasChildren) {
            breakLine();
        }
        writer.writeEndElement();
        parentHasChildren = true;
    }

    /** An empty text still gives a start tag and an end tag. */
    void text(String text) throws XMLStreamException {
        writer.writeCharacters(writable(text));
    }

    void leaf(String name, String text) throws XMLStreamException {
        start(name);
        text(text);
        end();
    }

    void leaf(String name, long number) throws XMLStreamException {
        leaf(name, Long.toString(number));
    }

    private void breakLine() throws XMLStreamException {
        if (!compact && (depth > 0 || parentHasChildren)) {
            writer.writeCharacters(LINE, 0, 1 + 2 * depth);
        }
    }

    byte[] toBytes() throws XMLStreamException {
        writer.close();
        return bytes.toByteArray();
    }

    /**
     * Replaces each UTF-16 unit that XML cannot contain by U+FFFD. Registrations are checked for such units, but old
     * stored entries may have some.
     */
    static String writable(String text) {
        int bad = WritableText.unwritable(text, 0);
        if (bad < 0) {
            return text;
        }
        StringBuilder mended = new StringBuilder(text);
        for (; bad >= 0; bad = WritableText.unwritable(text, bad + 1)) {
            mended.setCharAt(bad, '\uFFFD');
        }
        return mended.toString();
    }
}
