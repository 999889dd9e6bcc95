package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.replica.state.PersistentKeys;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keys with a persistent entry, and what a replica reported of them. */
public final class PersistentKeysFake implements PersistentKeys {
    public final Set<InstanceKey> kept = ConcurrentHashMap.newKeySet();
    public final List<InstanceKey> noted = new CopyOnWriteArrayList<>();
    public final List<InstanceKey> hidden = new CopyOnWriteArrayList<>();

    public PersistentKeysFake keep(String... ids) {
        for (String id : ids) {
            kept.add(InstanceFixtures.key(id));
        }
        return this;
    }

    @Override
    public boolean isPersistent(InstanceKey key) {
        return kept.contains(key);
    }

    @Override
    public void noteChanged(InstanceKey key) {
        noted.add(key);
    }

    @Override
    public void duplicateHidden(InstanceKey key) {
        hidden.add(key);
    }
}
