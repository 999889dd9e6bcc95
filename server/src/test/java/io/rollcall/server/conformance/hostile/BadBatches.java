package io.rollcall.server.conformance.hostile;

import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Batches that the node must reject completely, and items that fail without affecting the rest of their batch. */
final class BadBatches {
    private static final int MOST = 8 << 20;
    private static final String CANCEL = BadRequest.item("Cancel", "");

    private BadBatches() {}

    static Stream<BadRequest> all() {
        BadRequests rows = new BadRequests();
        for (String json : List.of(
                "",
                "[]",
                "5",
                "null",
                "{\"replicationList\":null}",
                "{\"replicationList\":{}}",
                "{\"replicationList\":[null]}",
                "{\"replicationList\":[5]}",
                "{\"replicationList\":[[]]}",
                "{\"replicationList\":[{}]}",
                "{\"replicationList\":[],\"more\":1}",
                "{\"replicationList\":[]}x",
                "{\"replicationList\":[]}{\"replicationList\":[]}",
                "{\"replicationList\":[{\"action\":\"Cancel\"")) {
            addBatch(rows, json, json);
        }
        // Each follows a valid item, which must not be applied either.
        for (String bad : List.of(
                "{\"action\":\"Nix\",\"appName\":\"KEPT\",\"id\":\"kept-1\"}",
                "{\"action\":\"cancel\",\"appName\":\"KEPT\",\"id\":\"kept-1\"}",
                "{\"action\":null,\"appName\":\"KEPT\",\"id\":\"kept-1\"}",
                "{\"action\":[\"Cancel\"],\"appName\":\"KEPT\",\"id\":\"kept-1\"}",
                BadRequest.item("Cancel", ",\"more\":1"),
                BadRequest.item("Cancel", ",\"more\":{}"),
                BadRequest.item("Heartbeat", ",\"lastDirtyTimestamp\":\"x\""),
                BadRequest.item("Heartbeat", ",\"lastDirtyTimestamp\":1e999999999"),
                BadRequest.item("Heartbeat", ",\"lastDirtyTimestamp\":99999999999999999999"),
                BadRequest.item("Heartbeat", ",\"status\":{}"),
                BadRequest.item("Register", ",\"instanceInfo\":5"),
                BadRequest.item("Register", ",\"instanceInfo\":{\"port\":8080}"),
                BadRequest.item("Register", ",\"instanceInfo\":{\"x\":" + "[".repeat(40) + "]".repeat(40) + "}"),
                BadRequest.item("Cancel", ",\"status\":\"a\u0001\""))) {
            addBatch(rows, "Cancel, then " + bad, BadRequest.batchOf(CANCEL + "," + bad));
        }
        addBatch(rows, "10,001 items", BadRequest.batchOf((CANCEL + ",").repeat(10_000) + CANCEL));
        addSizes(rows);
        return rows.stream();
    }

    private static void addBatch(BadRequests rows, String name, String json) {
        rows.add(400, "batch " + name, RawRequest.json("POST", BadRequest.BATCH, json));
    }

    private static void addSizes(BadRequests rows) {
        byte[] large = new byte[MOST + 1];
        Arrays.fill(large, (byte) ' ');
        RawRequest post = BadRequest.batch("application/json");
        rows.add(413, "batch of 8 MiB and a byte", post.body(large));
        rows.add(413, "chunked batch of 8 MiB and a byte", post.chunked(large));
        RawRequest gzip = post.header("Content-Encoding", "gzip");
        rows.add(413, "gzip batch that expands to 8 MiB and a byte", gzip.body(Gzip.pack(large)));
        rows.add(400, "batch of broken gzip", gzip.body("{}"));
        byte[] empty = RawRequest.utf8("{\"replicationList\":[]}");
        for (String type : List.of("text/plain", "application/xml", "application/json; charset=nix")) {
            rows.add(415, "batch as " + type, BadRequest.batch(type).body(empty));
        }
        rows.add(
                415,
                "batch without a content type",
                RawRequest.of("POST", BadRequest.BATCH).body(empty));
    }

    /** Items that can be parsed but not applied, each with its expected status. */
    static Map<String, Integer> items() {
        Map<String, Integer> items = new LinkedHashMap<>();
        items.put("{\"action\":\"Cancel\"}", 500);
        items.put("{\"action\":\"Cancel\",\"appName\":\" \",\"id\":\"kept-1\"}", 500);
        items.put("{\"action\":\"Cancel\",\"appName\":\"KEPT\",\"id\":\"\"}", 500);
        items.put("{\"action\":\"Cancel\",\"appName\":\"KEPT\",\"id\":\"a\\u0000\"}", 404);
        items.put(BadRequest.item("Heartbeat", ",\"lastDirtyTimestamp\":-1"), 500);
        items.put(BadRequest.item("Heartbeat", ",\"overriddenStatus\":\"nix\",\"lastDirtyTimestamp\":1"), 500);
        items.put(BadRequest.item("StatusUpdate", ",\"lastDirtyTimestamp\":1"), 500);
        items.put(BadRequest.item("StatusUpdate", ",\"status\":\"down\",\"lastDirtyTimestamp\":1"), 500);
        items.put(BadRequest.item("StatusUpdate", ",\"status\":\"DOWN\",\"lastDirtyTimestamp\":-9"), 500);
        items.put(BadRequest.item("DeleteStatusOverride", ",\"status\":\"UP\""), 500);
        items.put(BadRequest.item("DeleteStatusOverride", ",\"status\":\"UP\",\"lastDirtyTimestamp\":-9"), 500);
        items.put(BadRequest.item("Register", ""), 500);
        // Rejected, but answered 200 as in Eureka.
        items.put(BadRequest.item("Register", ",\"instanceInfo\":{}"), 200);
        String info = InstanceBody.up("OTHER", "kept-1").instance();
        items.put(BadRequest.item("Register", ",\"instanceInfo\":" + info), 200);
        return items;
    }
}
