package io.rollcall.client.internal.directory;

import io.rollcall.client.RegistryChange;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All instances of a registry, of every status, by application and id. Immutable. A table that is derived by changes
 * shares the maps of all other applications, so a comparison of the two skips them.
 */
public record InstanceTable(NameMap<Map<String, RegisteredInstance>> byApplication) {
    public static final InstanceTable EMPTY = new InstanceTable(new NameMap<>(Comparator.naturalOrder()));

    public Map<String, RegisteredInstance> of(String app) {
        return byApplication.getOrDefault(app, Map.of());
    }

    /** Returns the instances after {@code updates}, by id, of each application that they change. */
    public Map<String, Map<String, RegisteredInstance>> changedBy(Iterable<? extends InstanceUpdate> updates) {
        Map<String, Map<String, RegisteredInstance>> changed = new LinkedHashMap<>();
        for (InstanceUpdate update : updates) {
            InstanceKey key = update.key();
            Map<String, RegisteredInstance> before = changed.getOrDefault(key.app(), of(key.app()));
            RegisteredInstance next = update instanceof InstanceUpdate.Shown shown ? shown.instance() : null;
            // Most updates of a delta are known: a Eureka server repeats the last three minutes each time.
            if (!isSame(before.get(key.id()), next)) {
                Map<String, RegisteredInstance> after =
                        changed.computeIfAbsent(key.app(), app -> new LinkedHashMap<>(before));
                if (next == null) {
                    after.remove(key.id());
                } else {
                    RegisteredInstance sibling =
                            after.isEmpty() ? next : after.values().iterator().next();
                    after.put(key.id(), SharedValues.share(next, sibling.instance()));
                }
            }
        }
        return changed;
    }

    private static boolean isSame(@Nullable RegisteredInstance one, @Nullable RegisteredInstance other) {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        return one.instance().equals(other.instance())
                && one.registration().overriddenStatus() == other.registration().overriddenStatus();
    }

    /** Replaces the instances of each application in {@code changed}. */
    public InstanceTable with(Map<String, Map<String, RegisteredInstance>> changed) {
        return new InstanceTable(byApplication.with(changed, Map::isEmpty));
    }

    @SuppressWarnings("ReferenceEquality") // a shared map has no changes
    public List<RegistryChange> changesSince(InstanceTable before) {
        List<RegistryChange> changes = new ArrayList<>();
        byApplication.forEachUnshared(before.byApplication, (app, instances) -> {
            Map<String, RegisteredInstance> earlier = before.of(app);
            if (earlier != instances) {
                instances.forEach((id, instance) -> {
                    RegisteredInstance was = earlier.get(id);
                    if (!isSame(was, instance)) {
                        changes.add(new RegistryChange(was == null ? ActionType.ADDED : ActionType.MODIFIED, instance));
                    }
                });
            }
        });
        before.byApplication.forEachUnshared(byApplication, (app, earlier) -> {
            Map<String, RegisteredInstance> instances = of(app);
            if (earlier != instances) {
                earlier.forEach((id, was) -> {
                    if (!instances.containsKey(id)) {
                        changes.add(new RegistryChange(ActionType.DELETED, was));
                    }
                });
            }
        });
        return changes;
    }
}
