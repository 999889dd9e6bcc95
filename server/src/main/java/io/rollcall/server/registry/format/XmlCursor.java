package io.rollcall.server.registry.format;

import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.MalformedDocumentException;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * A forward-only reader of one received XML document. It rejects constructs that no registration has but an attack may
 * use: a DOCTYPE, custom entities and processing instructions. {@link XmlParser} has the limits. Not thread-safe.
 *
 * <p>Names are read with their prefix. Eureka does not use XML namespaces, and metadata names may contain a colon.
 */
final class XmlCursor {
    private final XMLStreamReader reader;

    private XmlCursor(XMLStreamReader reader) {
        this.reader = reader;
    }

    /** Opens a document and moves to its root element, whose name must be {@code root}. */
    static XmlCursor open(byte[] xml, String root) {
        XmlCursor cursor = new XmlCursor(XmlParser.open(xml));
        cursor.nextChild();
        if (!cursor.name().equals(root)) {
            throw cursor.malformed("the root element is '" + Excerpt.of(cursor.name()) + "', not '" + root + "'");
        }
        return cursor;
    }

    String name() {
        return reader.getLocalName();
    }

    @Nullable
    String attribute(String name) {
        return reader.getAttributeValue(null, name);
    }

    /** Moves to the next child of the current parent, or returns false at its end. Skips text between children. */
    boolean nextChild() {
        int event;
        do {
            event = next();
        } while (event != XMLStreamConstants.START_ELEMENT && event != XMLStreamConstants.END_ELEMENT);
        return event == XMLStreamConstants.START_ELEMENT;
    }

    /** Reads the text of the current element, to its end. The error message contains {@code field}. */
    String text(String field) {
        String text = textOrChild();
        if (text == null) {
            throw new InvalidInstanceException(Excerpt.of(field) + " is not a plain value");
        }
        return text;
    }

    /** The same, but returns null if the element has children. The first child is then the current element. */
    @Nullable
    String textOrChild() {
        String only = "";
        @Nullable StringBuilder all = null;
        while (true) {
            switch (next()) {
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE -> {
                    if (only.isEmpty()) {
                        only = reader.getText();
                    } else {
                        all = all == null ? new StringBuilder(only) : all;
                        all.append(reader.getText());
                    }
                }
                case XMLStreamConstants.START_ELEMENT -> {
                    return null;
                }
                case XMLStreamConstants.END_ELEMENT -> {
                    String text = all == null ? only : all.toString();
                    // Woodstox checks the length only when a buffer is full.
                    requireLength("a text", text.length(), XmlParser.MAX_TEXT);
                    return text;
                }
                default -> {
                    // Skip comments.
                }
            }
        }
    }

    void skip() {
        while (nextChild()) {
            skip();
        }
    }

    /** Reads to the end of the document, of which only white space and comments may be left. */
    void finish() {
        while (next() != XMLStreamConstants.END_DOCUMENT) {
            // white space and comments
        }
    }

    private int next() {
        int event;
        try {
            event = reader.next();
        } catch (XMLStreamException broken) {
            throw XmlParser.malformed(
                    broken, broken.getLocation() == null ? reader.getLocation() : broken.getLocation());
        }
        switch (event) {
            case XMLStreamConstants.START_ELEMENT -> requireNames();
            case XMLStreamConstants.DTD -> throw malformed("a DOCTYPE is not allowed");
            case XMLStreamConstants.PROCESSING_INSTRUCTION ->
                throw malformed("a processing instruction is not allowed");
            case XMLStreamConstants.ENTITY_REFERENCE ->
                throw malformed("the entity '" + Excerpt.of(reader.getLocalName()) + "' is not one of XML's own");
            default -> {}
        }
        return event;
    }

    private void requireNames() {
        requireLength("the name of an element", reader.getLocalName().length(), XmlParser.MAX_NAME);
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            requireLength(
                    "the name of an attribute", reader.getAttributeLocalName(i).length(), XmlParser.MAX_NAME);
        }
    }

    private void requireLength(String what, int length, int most) {
        if (length > most) {
            throw malformed(what + " has more than " + most + " characters");
        }
    }

    private MalformedDocumentException malformed(String message) {
        return XmlParser.malformed(message, reader.getLocation());
    }
}
