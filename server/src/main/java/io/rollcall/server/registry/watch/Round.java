package io.rollcall.server.registry.watch;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.server.registry.read.ViewPins;
import io.rollcall.server.registry.view.RegistryView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The visible instances at one moment, and the keys of those that changed since the previous round.
 *
 * @param views of the namespaces that had watchers
 * @param derived those of them that borrow or belong to a remote, each with its fallbacks
 * @param pins for messages with instances of these views
 * @param position the position of the view in the streams of ephemeral entries
 * @param raft log position of the last change to persistent entries in the view
 * @param minute minutes since the epoch
 * @param changedAt when the first of these instances changed, by the hub's clock; without meaning if none did
 */
record Round(
        long number,
        Map<Namespace, Set<InstanceKey>> keys,
        Map<Namespace, RegistryView> views,
        Map<Namespace, List<Namespace>> derived,
        ViewPins pins,
        ReaderPosition position,
        long raft,
        long minute,
        long changedAt) {

    RegistryView view(Namespace namespace) {
        return Objects.requireNonNull(views.get(namespace));
    }

    /** The keys that may differ from an earlier round for readers of a namespace, with that namespace as their prefix. */
    Set<InstanceKey> changedSince(Round before, Namespace namespace) {
        Set<InstanceKey> own = keys.getOrDefault(namespace, Set.of());
        List<Namespace> fallbacks = derived.getOrDefault(namespace, List.of());
        if (fallbacks.isEmpty()) {
            return own;
        }
        Set<InstanceKey> changed = new LinkedHashSet<>(own);
        for (Namespace fallback : fallbacks) {
            keys.getOrDefault(fallback, Set.of()).forEach(key -> changed.add(moved(key, namespace)));
        }
        RegistryView was = before.view(namespace);
        RegistryView is = view(namespace);
        for (String application :
                changed.stream().map(InstanceKey::app).distinct().toList()) {
            if (!Objects.equals(was.origin(application), is.origin(application))) {
                is.instances(application).forEach(shown -> changed.add(moved(shown.key(), namespace)));
                was.instances(application).forEach(shown -> changed.add(moved(shown.key(), namespace)));
            }
        }
        return changed;
    }

    private static InstanceKey moved(InstanceKey key, Namespace to) {
        return to.key(Namespace.shown(key.app()), key.id());
    }
}
