package io.rollcall.server.conformance.hostile;

import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.util.List;
import java.util.Map;

/**
 * A request that the node must reject.
 *
 * @param status the expected status
 * @param ends whether the node must close the connection after the answer, because the end of the request is ambiguous
 */
record BadRequest(String name, int status, boolean ends, RawRequest request) {
    /** The path of an instance that every node of these tests has. */
    static final String KEPT = "/eureka/apps/KEPT/kept-1";

    static final String APP = "/eureka/apps/KEPT";
    static final String BATCH = "/eureka/peerreplication/batch/";

    /** Registers an instance in the application of these tests. Its lease outlives them on a slow machine. */
    static RawRequest register(String id) {
        InstanceBody body = InstanceBody.up("KEPT", id)
                .with("leaseInfo", Map.of("renewalIntervalInSecs", 300, "durationInSecs", 600));
        return RawRequest.json("POST", APP, body);
    }

    /** Starts a registration with this content type. */
    static RawRequest post(String type) {
        return RawRequest.of("POST", APP).header("Content-Type", type);
    }

    /** Starts a batch with this content type. */
    static RawRequest batch(String type) {
        return RawRequest.of("POST", BATCH).header("Content-Type", type);
    }

    /** All operations whose path contains a name, as pairs of method and path. */
    static List<String[]> operationsOn(String name) {
        return List.of(
                new String[] {"POST", "/eureka/apps/" + name},
                new String[] {"PUT", "/eureka/apps/" + name + "/kept-1"},
                new String[] {"PUT", "/eureka/apps/KEPT/" + name},
                new String[] {"DELETE", "/eureka/apps/KEPT/" + name},
                new String[] {"PUT", "/eureka/apps/KEPT/" + name + "/status?value=DOWN"},
                new String[] {"DELETE", "/eureka/apps/KEPT/" + name + "/status"},
                new String[] {"PUT", "/eureka/apps/KEPT/" + name + "/metadata?a=b"},
                new String[] {"GET", "/eureka/apps/" + name},
                new String[] {"GET", "/eureka/v2/apps/KEPT/" + name},
                new String[] {"GET", "/eureka/instances/" + name},
                new String[] {"GET", "/eureka/vips/" + name},
                new String[] {"GET", "/eureka/svips/" + name});
    }

    /** Returns a batch of items that are separated by commas. */
    static String batchOf(String items) {
        return "{\"replicationList\":[" + items + "]}";
    }

    /** Returns an item of a batch about the instance; {@code more} contains further fields. */
    static String item(String action, String more) {
        return "{\"action\":\"" + action + "\",\"appName\":\"KEPT\",\"id\":\"kept-1\"" + more + "}";
    }

    @Override
    public String toString() {
        return name + " -> " + status;
    }
}
