package io.rollcall.server.registry.format;

import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.InstanceDraft;
import java.util.List;
import javax.xml.stream.XMLStreamException;

/**
 * Reads and writes the XML of Eureka. Stateless, safe for any thread.
 *
 * <p>The compact format is on one line, has fewer fields for each instance, and counts the instances at the end.
 */
public final class EurekaXml {
    private static final byte[] NOTHING = {};

    private EurekaXml() {}

    /**
     * Reads the body of a registration. The caller limits its length.
     *
     * @param nowMillis the default for lastDirtyTimestamp
     * @throws io.rollcall.client.wire.MalformedDocumentException if the document cannot be parsed or exceeds a limit
     * @throws io.rollcall.client.model.InvalidInstanceException if the instance is invalid
     */
    public static RegisteredInstance readRegistration(byte[] xml, long nowMillis) {
        XmlCursor cursor = XmlCursor.open(xml, "instance");
        InstanceDraft draft = XmlInstanceReader.read(cursor);
        cursor.finish();
        return draft.registration(nowMillis);
    }

    /** The layout of a full list, a delta, or the instances of a virtual address. */
    public static ListLayout<RegisteredInstance> list(String version, String hash, boolean compact) {
        byte[] counts = write(compact, 1, xml -> {
            xml.leaf("versions__delta", version);
            xml.leaf("apps__hashcode", hash);
        });
        byte[] start = EurekaJson.utf8("<applications>");
        byte[] end = EurekaJson.utf8(line(compact, 0) + "</applications>");
        return compact
                ? layout(start, 1, true, Pieces.join(List.of(counts, end)))
                : layout(Pieces.join(List.of(start, counts)), 1, false, end);
    }

    /** The layout of a document with one application. */
    public static ListLayout<RegisteredInstance> application(boolean compact) {
        return layout(NOTHING, 0, compact, NOTHING);
    }

    /** @param depth number of elements around an application */
    private static ListLayout<RegisteredInstance> layout(byte[] head, int depth, boolean compact, byte[] tail) {
        byte[] start = EurekaJson.utf8((depth == 0 ? "" : line(compact, depth)) + "<application>");
        return new ListLayout<>(
                head,
                name -> Pieces.join(List.of(start, write(compact, depth + 1, xml -> xml.leaf("name", name)))),
                (out, registered) -> out.add(write(compact, depth + 1, xml -> writeInstance(xml, registered, compact))),
                NOTHING,
                EurekaJson.utf8(line(compact, depth) + "</application>"),
                tail);
    }

    private static String line(boolean compact, int depth) {
        return compact ? "" : "\n" + "  ".repeat(depth);
    }

    /** Returns the answer for one instance. It always has all fields and the true status. */
    public static byte[] instance(RegisteredInstance registered) {
        return write(false, 0, xml -> XmlInstanceWriter.full(xml, "instance", registered));
    }

    private static void writeInstance(XmlOut xml, RegisteredInstance registered, boolean compact)
            throws XMLStreamException {
        if (compact) {
            XmlInstanceWriter.compact(xml, registered);
        } else {
            XmlInstanceWriter.full(xml, "instance", registered);
        }
    }

    @FunctionalInterface
    interface Writing {
        void write(XmlOut xml) throws XMLStreamException;
    }

    static byte[] write(boolean compact, int depth, Writing writing) {
        try {
            XmlOut xml = new XmlOut(compact, depth);
            writing.write(xml);
            return xml.toBytes();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException("writing to memory failed", impossible);
        }
    }
}
