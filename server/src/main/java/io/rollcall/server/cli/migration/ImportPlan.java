package io.rollcall.server.cli.migration;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.replication.record.DirtyCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which instances to import. If both registries have an instance, the one with the later client timestamp wins:
 * the client may already use the new registry.
 *
 * @param left instances that stay as the target has them, with the reason
 */
record ImportPlan(
        List<RegisteredInstance> bring,
        List<RegisteredInstance> same,
        Map<InstanceKey, String> left,
        Map<InstanceKey, String> refused) {
    private static final int MAX_BYTES = 1_024 * 1_024; // default of limits.document-kib

    static ImportPlan of(Listing source, @Nullable Listing target, long nowMillis) {
        // Nacos has no timestamps, and the target may have the same address under the id of a Eureka client.
        UnaryOperator<RegisteredInstance> comparable =
                source.isOfNacos() ? NacosInstances::asSeenByNacos : UnaryOperator.identity();
        Map<InstanceKey, RegisteredInstance> there = new HashMap<>();
        if (target != null) {
            target.instances().stream().map(comparable).forEach(instance -> there.put(instance.key(), instance));
        }
        ImportPlan plan =
                new ImportPlan(new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
        Set<String> borrowed = target == null ? Set.of() : borrowedApplications(source, target);
        for (RegisteredInstance instance : ListingComparison.byKey(source).values()) {
            if (!Listing.isPersistent(instance)
                    && borrowed.contains(instance.key().app())) {
                plan.left.put(
                        instance.key(),
                        "the target gets its application from a fallback, and a copy would hide later changes");
            } else {
                plan.decide(instance, comparable.apply(instance), there.get(instance.key()), nowMillis);
            }
        }
        return plan;
    }

    /** The applications that the target borrows from the source. One common address shows that, whatever the URLs are. */
    private static Set<String> borrowedApplications(Listing source, Listing target) {
        Set<Address> borrowed = target.borrowed().stream().map(Address::of).collect(Collectors.toSet());
        return source.instances().stream()
                .map(listed -> Address.of(listed.instance()))
                .filter(borrowed::contains)
                .map(Address::app)
                .collect(Collectors.toSet());
    }

    private record Address(String app, String host, int port) {
        static Address of(Instance instance) {
            return new Address(
                    instance.app(), instance.hostName(), instance.port().number());
        }
    }

    private static long dirty(RegisteredInstance instance) {
        return instance.instance().lastDirtyTimestamp();
    }

    private void decide(
            RegisteredInstance instance,
            RegisteredInstance compared,
            @Nullable RegisteredInstance stored,
            long nowMillis) {
        String refusal = refusal(instance, nowMillis);
        if (refusal != null) {
            refused.put(instance.key(), refusal);
        } else if (stored == null || ListingComparison.compare(instance, stored) == DirtyCheck.NEWER_404) {
            bring.add(instance);
        } else if (ListingComparison.compare(instance, stored) == DirtyCheck.OLDER_409) {
            left.put(instance.key(), "a newer one is there (by " + (dirty(stored) - dirty(instance)) + " ms)");
        } else {
            Set<String> names =
                    ListingComparison.differing(ListingComparison.fields(stored), ListingComparison.fields(compared));
            if (names.isEmpty()) {
                same.add(instance);
            } else {
                String which = dirty(instance) == 0 ? "one" : "one of the same lastDirtyTimestamp";
                left.put(instance.key(), which + " is there that differs in " + names);
            }
        }
    }

    /** Lets the node's own parser read the body to be sent. Returns null if a node would accept it. */
    private static @Nullable String refusal(RegisteredInstance instance, long nowMillis) {
        byte[] body = EurekaJson.registration(instance);
        if (body.length > MAX_BYTES) {
            return "it has " + body.length + " bytes; limits.document-kib allows " + MAX_BYTES + " unless changed";
        }
        try {
            EurekaJson.readRegistration(body, nowMillis).key().requireAddressable();
            return null;
        } catch (InvalidInstanceException | MalformedDocumentException wrong) {
            return wrong.getMessage();
        }
    }
}
