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

    /** An instance with the time of a renewal. Unlike an instance with its lease, it always has the same text. */
    public record Renewed(LiveInstance shown, long renewedAtMillis) {

        public RegisteredInstance decoded() {
            Lease lease = shown.lease();
            return new RegisteredInstance(
                    Namespace.shown(shown.encoded().instance()).withStatus(shown.status()),
                    new Registration(
                            shown.overriddenStatus(),
                            lease.registeredAtMillis(),
                            renewedAtMillis,
                            evictedAt(shown),
                            lease.serviceUpAtMillis(),
                            shown.lastUpdatedMillis(),
                            shown.action(),
                            false));
        }
    }

    /** The instance with its latest renewal. */
    public Renewed renewed(LiveInstance shown) {
        return new Renewed(shown, times.applyAsLong(shown.lease()));
    }

    /** The layout of a full list, a delta, or the instances of a virtual address. */
    public ListLayout<Renewed> list(String version, String hash) {
        return ListLayout.json(
                "{\"applications\":{\"versions__delta\":\"" + version + "\",\"apps__hashcode\":\"" + hash
                        + "\",\"application\":[",
                this::write,
                "]}}");
    }

    /** The layout of a document with one application. */
    public ListLayout<Renewed> application() {
        return ListLayout.json("{\"application\":", this::write, "}");
    }

    /** Appends the complete object. */
    public void write(JsonBytes json, Renewed renewed) {
        LiveInstance shown = renewed.shown;
        Lease lease = shown.lease();
        json.add("{\"leaseInfo\":{\"renewalIntervalInSecs\":")
                .add(shown.encoded().lease().renewalSeconds())
                .add(",\"durationInSecs\":")
                .add(shown.encoded().lease().durationSeconds())
                .add(",\"registrationTimestamp\":")
                .add(lease.registeredAtMillis())
                .add(",\"lastRenewalTimestamp\":")
                .add(renewed.renewedAtMillis)
                .add(",\"evictionTimestamp\":")
                .add(evictedAt(shown))
                .add(",\"serviceUpTimestamp\":")
                .add(lease.serviceUpAtMillis())
                .add("},");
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

    private static long evictedAt(LiveInstance shown) {
        return shown.action() == ActionType.DELETED ? shown.lastUpdatedMillis() : 0;
    }
}
