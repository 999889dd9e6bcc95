package io.rollcall.server.registry.format;

import io.rollcall.client.model.RegisteredInstance;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * The layout of a document with applications in one format. A document is written in pieces, a few instances at a time,
 * so that a large one need not be in memory.
 *
 * @param applicationStart returns the text before the instances of the application with that name
 * @param instances renders consecutive instances of one application
 * @param separator the text between two applications, and between two results of {@code instances}
 */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
public record ListLayout(
        byte[] head,
        Function<String, byte[]> applicationStart,
        Function<List<RegisteredInstance>, byte[]> instances,
        byte[] separator,
        byte[] applicationEnd,
        byte[] tail) {

    /**
     * Writes a document.
     *
     * @param applications the instances of each application, in at least one part
     * @param application returns the name of a part's application
     * @param rendered returns the result of {@link #instances} for a part
     */
    public <P> void write(
            Pieces.Sink out,
            Collection<List<P>> applications,
            Function<P, String> application,
            Function<P, byte[]> rendered)
            throws IOException {
        out.add(head);
        boolean isFirst = true;
        for (List<P> parts : applications) {
            if (!isFirst) {
                out.add(separator);
            }
            isFirst = false;
            out.add(applicationStart.apply(application.apply(parts.get(0))));
            for (int i = 0; i < parts.size(); i++) {
                if (i > 0) {
                    out.add(separator);
                }
                out.add(rendered.apply(parts.get(i)));
            }
            out.add(applicationEnd);
        }
        out.add(tail);
    }
}
