package io.rollcall.server.cli.migration;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.replication.record.DirtyCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares what instances report about themselves, and the overrides that operators set. Ignores what each server keeps
 * for itself: times at which it received, renewed or changed an instance, the order of the list, and whether an
 * instance is the server itself.
 */
final class ListingComparison {
    private ListingComparison() {}

    static List<InstanceDifference> of(Listing first, Listing second) {
        Map<InstanceKey, RegisteredInstance> left = byKey(first);
        Map<InstanceKey, RegisteredInstance> right = byKey(second);
        TreeSet<InstanceKey> keys = new TreeSet<>(left.keySet());
        keys.addAll(right.keySet());
        List<InstanceDifference> differences = new ArrayList<>();
        for (InstanceKey key : keys) {
            RegisteredInstance one = left.get(key);
            RegisteredInstance other = right.get(key);
            if (one == null || other == null) {
                differences.add(new InstanceDifference(
                        key.app(), key.id(), InstanceDifference.PRESENCE, presence(one), presence(other)));
            } else if (!one.instance().equals(other.instance())
                    || one.registration().overriddenStatus()
                            != other.registration().overriddenStatus()) {
                Map<String, String> ones = fields(one);
                Map<String, String> others = fields(other);
                for (String name : new TreeSet<>(differing(ones, others))) {
                    differences.add(
                            new InstanceDifference(key.app(), key.id(), name, ones.get(name), others.get(name)));
                }
            }
        }
        unusableOnlyAt(first, second)
                .forEach(one ->
                        differences.add(new InstanceDifference(one.app(), one.id(), "unreadable", one.reason(), null)));
        unusableOnlyAt(second, first)
                .forEach(one ->
                        differences.add(new InstanceDifference(one.app(), one.id(), "unreadable", null, one.reason())));
        return differences;
    }

    /** If a registry lists a key more than once, keeps the instance with the latest client timestamp. */
    static Map<InstanceKey, RegisteredInstance> byKey(Listing snapshot) {
        Map<InstanceKey, RegisteredInstance> byKey = new LinkedHashMap<>();
        for (RegisteredInstance instance : snapshot.instances()) {
            byKey.merge(
                    instance.key(),
                    instance,
                    (one, other) -> compare(other, one) == DirtyCheck.OLDER_409 ? one : other);
        }
        return byKey;
    }

    /** Compares client timestamps as a registry does when it receives {@code incoming}. */
    static DirtyCheck compare(RegisteredInstance incoming, RegisteredInstance stored) {
        return DirtyCheck.of(
                incoming.instance().lastDirtyTimestamp(), stored.instance().lastDirtyTimestamp());
    }

    private static @Nullable String presence(@Nullable RegisteredInstance instance) {
        return instance == null ? null : instance.instance().status().name();
    }

    /** Returns the names of the fields that differ, in the order of {@link #fields}. */
    static Set<String> differing(Map<String, String> one, Map<String, String> other) {
        Set<String> names = new LinkedHashSet<>(one.keySet());
        names.addAll(other.keySet());
        names.removeIf(name -> Objects.equals(one.get(name), other.get(name)));
        return names;
    }

    static Map<String, String> fields(RegisteredInstance shown) {
        Instance instance = shown.instance();
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("status", instance.status().name());
        fields.put("overriddenStatus", shown.registration().overriddenStatus().name());
        fields.put("lastDirtyTimestamp", Long.toString(instance.lastDirtyTimestamp()));
        put(fields, "instanceId", instance.idGiven() ? instance.id() : null);
        fields.put("hostName", instance.hostName());
        fields.put("ipAddr", instance.ipAddr());
        fields.put("port", port(instance.port()));
        fields.put("securePort", port(instance.securePort()));
        put(fields, "vipAddress", instance.vips().plain());
        put(fields, "secureVipAddress", instance.vips().secure());
        fields.put("renewalIntervalInSecs", Integer.toString(instance.lease().renewalSeconds()));
        fields.put("durationInSecs", Integer.toString(instance.lease().durationSeconds()));
        put(fields, "homePageUrl", instance.links().homePageUrl());
        put(fields, "statusPageUrl", instance.links().statusPageUrl());
        put(fields, "healthCheckUrl", instance.links().healthCheckUrl());
        put(fields, "secureHealthCheckUrl", instance.links().secureHealthCheckUrl());
        put(fields, "sid", instance.labels().sid());
        fields.put("countryId", Integer.toString(instance.labels().countryId()));
        put(fields, "appGroupName", instance.labels().appGroupName());
        put(fields, "asgName", instance.labels().asgName());
        fields.put("dataCenterInfo", instance.dataCenter().name());
        instance.dataCenter().metadata().forEach((name, value) -> fields.put("dataCenterInfo." + name, value));
        instance.metadata().forEach((name, value) -> fields.put("metadata." + name, value));
        return fields;
    }

    private static void put(Map<String, String> fields, String name, @Nullable String value) {
        if (value != null) {
            fields.put(name, value);
        }
    }

    private static String port(Port port) {
        return port.number() + (port.enabled() ? "" : " (disabled)");
    }

    private static Stream<UnusableInstance> unusableOnlyAt(Listing here, Listing there) {
        return here.unusable().stream().filter(one -> !there.unusable().contains(one));
    }
}
