package io.rollcall.server.system.clients;

import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.util.LinkedHashMap;
import java.util.Map;

/** Instances in the JSON forms that different clients send. */
public final class InstanceShapes {
    private InstanceShapes() {}

    /** Registers an ordinary instance at a server. */
    public static void register(HttpTarget server, String app, String id) {
        register(server, app, InstanceBody.up(app, id));
    }

    public static void register(HttpTarget server, String app, InstanceBody instance) {
        server.post("apps/" + app, instance.json()).expect(204);
    }

    /** Returns one instance of each form that has caused an error in a client, by id. */
    public static Map<String, InstanceBody> everyShape(String app) {
        Map<String, InstanceBody> shapes = new LinkedHashMap<>();
        shapes.put("plain", InstanceBody.up(app, "plain"));
        shapes.put("no-metadata", InstanceBody.up(app, "no-metadata").without("metadata"));
        shapes.put("empty-metadata", InstanceBody.up(app, "empty-metadata").with("metadata", Map.of()));
        shapes.put(
                "odd-metadata",
                InstanceBody.up(app, "odd-metadata")
                        .with("metadata", Map.of("a b", "<&>\"'", "1k", "één – ü", "weight", 5, "canary", true)));
        shapes.put(
                "secure",
                InstanceBody.up(app, "secure")
                        .with("port", Map.of("$", 80, "@enabled", "false"))
                        .with("securePort", Map.of("$", 8443, "@enabled", "true"))
                        .with("secureHealthCheckUrl", "https://secure:8443/health"));
        shapes.put("no-ports", InstanceBody.up(app, "no-ports").without("port", "securePort"));
        shapes.put(
                "full",
                InstanceBody.up(app, "full")
                        .with("appGroupName", "shop")
                        .with("asgName", "asg-1")
                        .with("sid", "na")
                        .with("homePageUrl", "http://full:8080/")
                        .with("statusPageUrl", "http://full:8080/info")
                        .with("healthCheckUrl", "http://full:8080/health")
                        .with("actionType", "ADDED"));
        for (String status : new String[] {"DOWN", "STARTING", "OUT_OF_SERVICE", "UNKNOWN", "NO_SUCH_STATUS"}) {
            shapes.put("is-" + status, InstanceBody.up(app, "is-" + status).with("status", status));
        }
        shapes.put("overridden", InstanceBody.up(app, "overridden").with("overriddenStatus", "OUT_OF_SERVICE"));
        shapes.put("i-0a1b2c3d", amazonWithoutId(app, "i-0a1b2c3d"));
        shapes.put(
                "nameless-host",
                InstanceBody.smallest(app, "nameless-host")
                        .without("instanceId")
                        .with("hostName", "nameless-host")
                        .with("port", Map.of("$", 8080, "@enabled", true)));
        shapes.put("spring:1", asSpringWritesIt(app, "spring:1"));
        return shapes;
    }

    /** An EC2 instance whose id is only in the metadata of its data centre. */
    public static InstanceBody amazonWithoutId(String app, String amazonId) {
        return InstanceBody.up(app, amazonId).without("instanceId").withJson("dataCenterInfo", """
                        {"@class":"com.netflix.appinfo.AmazonInfo","name":"Amazon","metadata":{
                         "instance-id":"%s","availability-zone":"us-east-1c","ami-id":"ami-1","instance-type":"m5.large",
                         "local-ipv4":"192.0.2.9","public-hostname":"ec2-192-0-2-9"}}""".formatted(amazonId));
    }

    /** Spring's form: timestamps are numbers, and missing values are null. */
    private static InstanceBody asSpringWritesIt(String app, String id) {
        return InstanceBody.up(app, id)
                .with("lastUpdatedTimestamp", 1_700_000_000_000L)
                .with("lastDirtyTimestamp", 1_700_000_000_000L)
                .with("isCoordinatingDiscoveryServer", false)
                .with("sid", "na")
                .withJson("appGroupName", "null")
                .withJson("asgName", "null")
                .withJson("actionType", "null")
                .withJson("secureHealthCheckUrl", "null");
    }
}
