package io.rollcall.server.registry.format;

import io.rollcall.client.model.Application;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Joins the pieces of documents. */
public final class WholeDocuments {
    private WholeDocuments() {}

    /** Writes each instance as a part of its own. */
    static byte[] of(ListLayout layout, List<Application> applications) {
        List<byte[]> pieces = new ArrayList<>();
        try {
            layout.write(
                    pieces::add,
                    applications.stream().map(Application::instances).toList(),
                    registered -> registered.key().app(),
                    registered -> layout.instances().apply(List.of(registered)));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Pieces.join(pieces);
    }

    public static byte[] gzip(List<Deflated> parts) {
        List<byte[]> pieces = new ArrayList<>();
        try {
            Deflated.GzipMember gzip = new Deflated.GzipMember(pieces::add);
            for (Deflated part : parts) {
                gzip.add(part);
            }
            gzip.end();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Pieces.join(pieces);
    }
}
