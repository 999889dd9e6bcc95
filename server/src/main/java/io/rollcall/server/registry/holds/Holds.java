package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The held instances of the whole cluster, as this node knows them. Immutable. */
public record Holds(Map<StoredName, HeldIds> byApplication) {
    public static final Holds NONE = new Holds(Map.of());

    public HeldIds of(StoredName application) {
        return byApplication.getOrDefault(application, HeldIds.NONE);
    }

    /** Whether an instance is held, whatever its status. */
    public boolean contains(InstanceKey key) {
        return of(StoredName.of(key)).all().contains(key.id());
    }

    public Stream<InstanceKey> keys() {
        return byApplication.entrySet().stream()
                .flatMap(each -> each.getValue().all().stream()
                        .map(id -> new InstanceKey(each.getKey().text(), id)));
    }

    /** Empty unless the instance is held. */
    public Optional<HoldReason> reason(InstanceKey key) {
        return Optional.ofNullable(of(StoredName.of(key)).reasons().get(key.id()));
    }

    public Liveness liveness(LiveInstance instance) {
        return of(StoredName.of(instance.key())).liveness(instance);
    }

    public Census census(@Nullable ApplicationView application) {
        return census(application, any -> true);
    }

    /** Counts only the instances of the wanted {@link ApplicationView#sources}. */
    public Census census(@Nullable ApplicationView application, Predicate<StoredName> wanted) {
        Census sum = Census.NONE;
        if (application != null) {
            for (String source : application.sources().keySet()) {
                StoredName name = new StoredName(source);
                sum = wanted.test(name) ? sum.plus(of(name).census(application, source)) : sum;
            }
        }
        return sum;
    }

    /** The applications whose held or skipped instances differ. */
    public Stream<StoredName> changedSince(Holds before) {
        return equals(before)
                ? Stream.empty()
                : Stream.concat(byApplication.keySet().stream(), before.byApplication.keySet().stream())
                        .distinct()
                        .filter(name -> !of(name).equals(before.of(name)));
    }
}
