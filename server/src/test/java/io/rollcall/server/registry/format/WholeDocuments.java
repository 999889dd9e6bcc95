package io.rollcall.server.registry.format;

import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Joins the pieces of documents. */
public final class WholeDocuments {
    private WholeDocuments() {}

    static byte[] of(ListLayout<RegisteredInstance> layout, List<Application> applications) {
        JsonBytes text = new JsonBytes(0).add(layout.head());
        for (int application = 0; application < applications.size(); application++) {
            List<RegisteredInstance> instances = applications.get(application).instances();
            layout.beginApplication(text, instances.get(0).key().app(), application == 0);
            for (int i = 0; i < instances.size(); i++) {
                layout.instance().accept(i == 0 ? text : text.add(layout.separator()), instances.get(i));
            }
        }
        return text.add(layout.end(!applications.isEmpty())).toArray();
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
