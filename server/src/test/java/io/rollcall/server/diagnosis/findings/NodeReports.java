package io.rollcall.server.diagnosis.findings;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.api.RaftDocument;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;

/** Builds what a node reports from JSON that has only the fields that matter, with single or double quotes. */
public final class NodeReports {
    private NodeReports() {}

    public static NodeReport of(String cluster, String raft) {
        return new NodeReport(
                read(ClusterDocument.class, "{'node':'a','mesh':{},'configuration':{}}", cluster),
                read(ProtectionDocument.class, "{}"),
                raft(raft));
    }

    public static RaftDocument raft(String json) {
        return read(RaftDocument.class, "{'state':'NONE','self':'a'}", json);
    }

    /** Reads one document. Fields of later parts replace those of earlier ones. */
    public static <T extends Record> T read(Class<T> type, String... parts) {
        try {
            ObjectNode all = object("{}");
            Stream.of(parts).forEach(part -> all.setAll(object(part)));
            return Documents.read(all, type);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static ObjectNode object(String json) {
        return (ObjectNode) JsonText.read(json.replace('\'', '"'));
    }
}
