package io.rollcall.server.conformance.model;

import static io.rollcall.server.conformance.model.Deviation.READS_NEVER_STALE;
import static io.rollcall.server.conformance.model.Deviation.TRUE_STATUS_IN_XML;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Models the reads of the reference with its response cache. The cache keeps an answer for each format until a change
 * invalidates its key; some changes do not.
 */
final class ModelViews {

    /**
     * An answer: the instances by "app/id", each with its fields by path, and the hash code. A null view stands for a
     * 404.
     */
    record View(SortedMap<String, SortedMap<String, String>> instances, String hash) {}

    private final SortedMap<String, SortedMap<String, ModelInstance>> registry;
    private final Deviations deviations;
    private final List<ModelInstance> recentlyChanged = new ArrayList<>();
    private final Map<String, @Nullable View> cache = new HashMap<>();

    ModelViews(SortedMap<String, SortedMap<String, ModelInstance>> registry, Deviations deviations) {
        this.registry = registry;
        this.deviations = deviations;
    }

    /** Records a change that invalidates the cache. */
    void changed(ModelInstance instance) {
        recentlyChanged.add(instance);
        List<String> stale = new ArrayList<>(List.of("apps", "delta", "app " + instance.app));
        // The key is the whole comma-separated list, so a query for one element of a longer list stays stale.
        stale.add("vip " + instance.fields.get("vipAddress"));
        stale.add("svip " + instance.fields.get("secureVipAddress"));
        cache.keySet().removeIf(key -> stale.contains(key.substring(0, key.indexOf('|'))));
    }

    /** All current instances. */
    List<ModelInstance> all() {
        return registry.values().stream()
                .flatMap(instances -> instances.values().stream())
                .toList();
    }

    @Nullable
    View apps(String format) {
        return cached("apps|" + format, () -> view(all()));
    }

    @Nullable
    View app(String app, String format) {
        return cached("app " + app + "|" + format, () -> {
            List<ModelInstance> instances =
                    all().stream().filter(instance -> instance.app.equals(app)).toList();
            return instances.isEmpty() ? null : view(instances);
        });
    }

    /** The instances whose vipAddress or secureVipAddress contains the name in its comma-separated list. */
    @Nullable
    View vip(String kind, String name, String format) {
        String field = kind.equals("vip") ? "vipAddress" : "secureVipAddress";
        return cached(
                kind + " " + name + "|" + format,
                () -> view(all().stream()
                        .filter(instance -> hasElement(instance.fields.get(field), name))
                        .toList()));
    }

    /** The changed instances, each in its last state, with the hash code of the full list. */
    @Nullable
    View delta(String format) {
        return cached("delta|" + format, () -> {
            Map<String, ModelInstance> last = new TreeMap<>();
            recentlyChanged.forEach(instance -> last.put(keyOf(instance), instance));
            return new View(view(last.values()).instances(), hash(all()));
        });
    }

    /** One current instance. In XML, the reference shows some statuses as DOWN. */
    SortedMap<String, String> single(ModelInstance instance, String format) {
        SortedMap<String, String> seen = instance.seen();
        boolean masked = instance.status.matches("OUT_OF_SERVICE|UNKNOWN") && format.endsWith("xml");
        if (masked && !deviations.apply(TRUE_STATUS_IN_XML)) {
            seen.put("status", "DOWN");
        }
        return seen;
    }

    private @Nullable View cached(String key, Supplier<@Nullable View> reader) {
        View fresh = reader.get();
        if (!cache.containsKey(key)) {
            cache.put(key, fresh);
            return fresh;
        }
        View kept = cache.get(key);
        boolean stale = !Objects.equals(kept, fresh);
        return stale && deviations.apply(READS_NEVER_STALE) ? fresh : kept;
    }

    private static View view(Collection<ModelInstance> instances) {
        SortedMap<String, SortedMap<String, String>> seen = new TreeMap<>();
        instances.forEach(instance -> seen.put(keyOf(instance), instance.seen()));
        return new View(seen, hash(instances));
    }

    private static String hash(Collection<ModelInstance> instances) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        instances.forEach(instance -> counts.merge(instance.status, 1, Integer::sum));
        StringBuilder hash = new StringBuilder();
        counts.forEach(
                (status, count) -> hash.append(status).append('_').append(count).append('_'));
        return hash.toString();
    }

    static String keyOf(ModelInstance instance) {
        return instance.app + "/" + instance.id;
    }

    private static boolean hasElement(@Nullable String list, String name) {
        return list != null && List.of(list.split(",", -1)).contains(name);
    }
}
