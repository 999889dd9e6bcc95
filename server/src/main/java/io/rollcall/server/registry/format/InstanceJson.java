package io.rollcall.server.registry.format;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/**
 * Writes an instance as JSON: its registered data, which were encoded when it registered, and the registry's fields.
 *
 * @param times time of a lease's last renewal in milliseconds since the epoch
 * @param hasEurekaPeers whether Eureka servers store what they read here
 */
public record InstanceJson(ToLongFunction<Lease> times, BooleanSupplier hasEurekaPeers) {
    private static final byte[] APP = EurekaJson.utf8("\"app\":\"");

    /** Appends the complete object. The fields that a renewal changes come first, so that the rest stays the same. */
    public void write(JsonBytes json, LiveInstance shown) {
        Lease lease = shown.lease();
        json.add("{\"leaseInfo\":{\"renewalIntervalInSecs\":")
                .add(shown.encoded().lease().renewalSeconds())
                .add(",\"durationInSecs\":")
                .add(shown.encoded().lease().durationSeconds())
                .add(",\"registrationTimestamp\":")
                .add(lease.registeredAtMillis())
                .add(",\"lastRenewalTimestamp\":")
                .add(times.applyAsLong(lease))
                .add(",\"evictionTimestamp\":")
                .add(evictedAt(shown))
                .add(",\"serviceUpTimestamp\":")
                .add(lease.serviceUpAtMillis())
                .add("},");
        writeUnchanging(json, shown);
    }

    /** Appends the fields after the lease, which only a change of the instance alters. */
    public void writeUnchanging(JsonBytes json, LiveInstance shown) {
        statement(json, shown)
                .add(",\"status\":\"")
                .add(shown.status().name())
                .add("\",\"overriddenStatus\":\"")
                .add(shown.overriddenStatus().name());
        // Netflix Eureka 1.7 reads only this spelling, and ignores the removal of an override that it lacks.
        // A node without Eureka peers omits it, because a parser that ignores case may see a duplicate field.
        if (shown.overriddenStatus() != InstanceStatus.UNKNOWN && hasEurekaPeers.getAsBoolean()) {
            json.add("\",\"overriddenstatus\":\"").add(shown.overriddenStatus().name());
        }
        json.add("\",\"isCoordinatingDiscoveryServer\":\"false\",\"lastUpdatedTimestamp\":\"")
                .add(shown.lastUpdatedMillis())
                .add("\",\"actionType\":\"")
                .add(shown.action().name())
                .add("\"}");
    }

    /** Appends the registered data without the namespace in front of the application's name. */
    private static JsonBytes statement(JsonBytes json, LiveInstance shown) {
        byte[] members = shown.encoded().members();
        int prefix = shown.key().app().indexOf('/') + 1;
        if (prefix == 0) {
            return json.add(members);
        }
        // Only strings precede the name, and their quotes are escaped. The prefix is ASCII.
        int name = APP.length;
        while (!Arrays.equals(members, name - APP.length, name, APP, 0, APP.length)) {
            name++;
        }
        return json.add(members, 0, name).add(members, name + prefix, members.length);
    }

    public RegisteredInstance decode(LiveInstance shown) {
        Lease lease = shown.lease();
        return new RegisteredInstance(
                Namespace.shown(shown.encoded().instance()).withStatus(shown.status()),
                new Registration(
                        shown.overriddenStatus(),
                        lease.registeredAtMillis(),
                        times.applyAsLong(lease),
                        evictedAt(shown),
                        lease.serviceUpAtMillis(),
                        shown.lastUpdatedMillis(),
                        shown.action(),
                        false));
    }

    private static long evictedAt(LiveInstance shown) {
        return shown.action() == ActionType.DELETED ? shown.lastUpdatedMillis() : 0;
    }
}
