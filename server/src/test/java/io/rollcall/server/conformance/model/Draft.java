package io.rollcall.server.conformance.model;

import io.rollcall.testkit.InstanceBody;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The contents of a registration, with at most one fault. */
record Draft(
        String app,
        @Nullable String id,
        String hostName,
        String status,
        @Nullable String override,
        @Nullable Long dirty,
        int port,
        int leaseSeconds,
        SortedMap<String, String> metadata,
        SortedMap<String, String> links,
        Fault fault) {

    enum Fault {
        NONE,
        MISSING_HOST,
        MISSING_IP,
        MISSING_DATA_CENTER,
        DATA_CENTER_WITHOUT_CLASS,
        OTHER_APP,
        NEGATIVE_DIRTY,
        PORT_OUT_OF_RANGE,
        BARE_PORT,
        NESTED_FIELD,
        NESTED_LAST_FIELD,
        CUT_OFF,
        NO_ROOT,
        PLAIN_TEXT
    }

    private static final int HTTPS_PORT = 8443;
    private static final String DATA_CENTER = "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo";

    /** The id under which the registry stores the instance. */
    String key() {
        return id == null ? hostName : id;
    }

    /**
     * The scalar fields that the registry returns unchanged, by path. Excludes the status, the override and timestamps.
     */
    SortedMap<String, String> fields() {
        SortedMap<String, String> fields = new TreeMap<>(links);
        if (id != null) {
            fields.put("instanceId", id);
        }
        fields.put("hostName", hostName);
        fields.put("app", app);
        fields.put("ipAddr", "10.9.8.7");
        fields.put("port.$", String.valueOf(portNumber()));
        fields.put("port.@enabled", "true");
        fields.put("securePort.$", String.valueOf(HTTPS_PORT));
        fields.put("securePort.@enabled", "false");
        fields.put("countryId", "1");
        fields.put("dataCenterInfo.@class", DATA_CENTER);
        fields.put("dataCenterInfo.name", "MyOwn");
        fields.put("leaseInfo.durationInSecs", String.valueOf(leaseSeconds > 0 ? leaseSeconds : 90));
        fields.put("leaseInfo.renewalIntervalInSecs", String.valueOf(leaseSeconds > 0 ? leaseSeconds : 30));
        return fields;
    }

    private int portNumber() {
        return fault == Fault.PORT_OUT_OF_RANGE ? 70_000 : port;
    }

    @Nullable
    Long sentDirty() {
        return fault == Fault.NEGATIVE_DIRTY ? Long.valueOf(-5) : dirty;
    }

    /** The instance with its fault, unless that is a fault of the document. */
    private InstanceBody body() {
        InstanceBody body = fault == Fault.NESTED_FIELD
                ? InstanceBody.empty().withJson("unknown", "{\"a\":[1,{\"b\":2}]}")
                : InstanceBody.empty();
        for (Map.Entry<String, String> scalar : scalars().entrySet()) {
            body = body.with(scalar.getKey(), scalar.getValue());
        }
        String port = String.valueOf(portNumber());
        body = body.withJson("port", fault == Fault.BARE_PORT ? port : "{\"$\":" + port + ",\"@enabled\":\"true\"}")
                .withJson("securePort", "{\"$\":\"" + HTTPS_PORT + "\",\"@enabled\":false}");
        if (fault == Fault.DATA_CENTER_WITHOUT_CLASS) {
            body = body.with("dataCenterInfo", Map.of("name", "MyOwn"));
        } else if (fault != Fault.MISSING_DATA_CENTER) {
            body = body.with("dataCenterInfo", Map.of("@class", DATA_CENTER, "name", "MyOwn"));
        }
        Long stamp = sentDirty();
        if (stamp != null) {
            body = body.with("lastDirtyTimestamp", stamp);
        }
        body = body.with("leaseInfo", Map.of("renewalIntervalInSecs", leaseSeconds, "durationInSecs", leaseSeconds))
                .with("metadata", metadata);
        return fault == Fault.NESTED_LAST_FIELD ? body.with("unknown", Map.of("a", 1)) : body;
    }

    String json() {
        String document = fault == Fault.NO_ROOT ? instanceJson() : body().json();
        return fault == Fault.CUT_OFF ? document.substring(0, document.length() / 2) : document;
    }

    String instanceJson() {
        return body().instance();
    }

    String xml() {
        return body().xml();
    }

    private Map<String, String> scalars() {
        SortedMap<String, String> scalars = new TreeMap<>(links);
        if (id != null) {
            scalars.put("instanceId", id);
        }
        if (fault != Fault.MISSING_HOST) {
            scalars.put("hostName", hostName);
        }
        if (fault != Fault.MISSING_IP) {
            scalars.put("ipAddr", "10.9.8.7");
        }
        scalars.put("app", fault == Fault.OTHER_APP ? "OTHER" : app);
        scalars.put("status", status);
        if (override != null) {
            scalars.put("overriddenStatus", override);
        }
        return scalars;
    }
}
