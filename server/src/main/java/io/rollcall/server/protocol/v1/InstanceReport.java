package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.replication.LiveInstance;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.registry.Registry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes instances as JSON. Create one for each report: it copies the list of held instances. */
public final class InstanceReport {
    private final Registry registry;
    private final Set<InstanceKey> held;

    public InstanceReport(Registry registry) {
        this.registry = registry;
        Protection protection = registry.replica().protection();
        this.held = new HashSet<>(protection.held());
        protection.silentHomes().forEach(silent -> held.addAll(silent.held()));
    }

    /** Writes the fields of one instance into an object that the caller starts and ends. */
    public void write(JsonGenerator json, LiveInstance shown) throws IOException {
        Instance instance = shown.encoded().instance();
        Lease lease = shown.lease();
        json.writeStringField("id", shown.key().id());
        json.writeStringField("status", shown.status().name());
        boolean overridden = shown.overriddenStatus() != InstanceStatus.UNKNOWN;
        json.writeStringField(
                "overriddenStatus", overridden ? shown.overriddenStatus().name() : null);
        json.writeStringField("hostName", instance.hostName());
        json.writeStringField("ipAddr", instance.ipAddr());
        JsonResponse.writeNumber(json, "port", number(instance.port()));
        JsonResponse.writeNumber(json, "securePort", number(instance.securePort()));
        json.writeStringField("mode", lease.isPermanent() ? "persistent" : "ephemeral");
        json.writeStringField(
                "registeredAt", Instant.ofEpochMilli(lease.registeredAtMillis()).toString());
        // A persistent entry is not renewed and does not expire.
        var leases = registry.replica().leases();
        Duration renewed = lease.isPermanent() ? null : leases.sinceRenewal(lease);
        Duration left = lease.isPermanent() ? null : leases.remaining(lease);
        JsonResponse.writeNumber(json, "renewedSecondsAgo", renewed == null ? null : renewed.toSeconds());
        JsonResponse.writeNumber(json, "leaseSecondsLeft", left == null ? null : left.toSeconds());
        json.writeStringField(
                "vouchedBy", leases.otherHome(lease).map(NodeId::name).orElse(null));
        InstanceStatus health = lease.isPermanent() ? registry.health(shown.key()) : null;
        json.writeStringField("health", health == null ? null : health.name());
        json.writeBooleanField("held", held.contains(shown.key()));
        json.writeBooleanField("onlyThroughEureka", leases.isRenewedOnlyByEurekaPeers(lease));
        json.writeObjectFieldStart("metadata");
        for (Map.Entry<String, String> pair : instance.metadata().entrySet()) {
            json.writeStringField(pair.getKey(), pair.getValue());
        }
        json.writeEndObject();
    }

    private static @Nullable Integer number(Port port) {
        return port.enabled() ? port.number() : null;
    }
}
