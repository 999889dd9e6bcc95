package io.rollcall.server.cli.remote;

import io.rollcall.server.api.SelectionDocument;
import java.util.ArrayList;
import java.util.List;

/** Reads all pages of {@code GET instances}. */
public final class SelectionPages {
    private SelectionPages() {}

    /** Reads all pages. The query has encoded parameters, and may be empty. */
    public static SelectionDocument read(NodeClient node, String query) {
        List<SelectionDocument.Located> found = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        String next = null;
        do {
            String after = next == null ? "" : (query.isEmpty() ? "" : "&") + "after=" + NodeClient.path(next);
            SelectionDocument page = node.get("instances?" + query + after, SelectionDocument.class);
            notes.addAll(page.notes());
            found.addAll(page.instances());
            next = page.next();
        } while (next != null);
        return new SelectionDocument(found, null, notes);
    }
}
