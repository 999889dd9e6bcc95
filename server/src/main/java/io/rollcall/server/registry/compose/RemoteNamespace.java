package io.rollcall.server.registry.compose;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A read-only namespace with the copies of another registry's instances. Copies have neither leases nor
 * records, so they reach no replica or backup. The caller counts their heap.
 *
 * <p>An instance of this cluster can still arrive in the namespace, from a peer or from the Raft log. While one is there,
 * the namespace is an ordinary one, and the copies stay hidden. Thread-safe: all changes run under {@link
 * ViewPublisher#locked}.
 */
public final class RemoteNamespace {
    private final Namespace namespace;
    private final ViewPublisher publisher;
    private final BorrowedViews borrowed;
    private final List<String> marks;
    private final Listener listener;
    private final Map<InstanceKey, LiveInstance> copies = new ConcurrentHashMap<>();
    private final Set<InstanceKey> registered = new HashSet<>();
    private volatile boolean isOccupied;
    private volatile List<ServiceNote> notes = List.of();

    /** Gets each change of a copy after its publication. It runs under the publisher's lock, so it must not read a view. */
    public interface Listener {
        Listener NONE = new Listener() {};

        default void listed(@Nullable LiveInstance before, LiveInstance now) {}

        /** The remote no longer has the instance. */
        default void removed(LiveInstance last) {}

        /** This node has given up the copy, because of its age or size. */
        default void dropped(LiveInstance last) {}
    }

    /** @param marks the keys of the {@link Origin} metadata that each copy gets */
    RemoteNamespace(
            Namespace namespace,
            ViewPublisher publisher,
            BorrowedViews borrowed,
            List<String> marks,
            Listener listener) {
        this.marks = marks;
        this.listener = listener;
        this.borrowed = borrowed;
        this.namespace = namespace;
        this.publisher = publisher;
    }

    public Namespace name() {
        return namespace;
    }

    /** Whether the remote is Kubernetes. */
    public boolean hasPods() {
        return marks.contains(Destination.KUBERNETES);
    }

    /** Whether other regions get the copies. */
    boolean isShared() {
        return !marks.contains(Origin.KEY);
    }

    public List<ServiceNote> notes() {
        return notes;
    }

    public void setNotes(List<ServiceNote> all) {
        notes = List.copyOf(all);
    }

    /** Finds a copy by its key at the remote. */
    public @Nullable LiveInstance find(InstanceKey listed) {
        return copies.get(stored(listed));
    }

    /** A live view by stored key, which includes hidden copies. */
    public Map<InstanceKey, LiveInstance> copies() {
        return Collections.unmodifiableMap(copies);
    }

    /** Returns what {@link #put} needs to make the same copy again. */
    public static RegisteredInstance original(SavedInstance copy) {
        Instance instance = Namespace.shown(copy.encoded().instance());
        Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
        metadata.remove(Origin.KEY);
        return new RegisteredInstance(
                instance.withMetadata(metadata),
                new Registration(
                        Objects.requireNonNullElse(copy.override(), InstanceStatus.UNKNOWN),
                        copy.registeredAtMillis(),
                        0,
                        0,
                        copy.serviceUpAtMillis(),
                        copy.registeredAtMillis(),
                        ActionType.ADDED,
                        false));
    }

    public static SavedInstance saved(LiveInstance copy) {
        return new SavedInstance(
                copy.key(),
                copy.encoded(),
                copy.overriddenStatus(),
                0,
                copy.lease().registeredAtMillis(),
                copy.lease().serviceUpAtMillis(),
                null,
                List.of(),
                List.of());
    }

    /** Sets whether the copies have the {@link Rank} of a remote that cannot be read. */
    public void setStale(boolean isStale) {
        borrowed.doubt(before -> before.withStale(namespace, isStale && !isOccupied));
    }

    /** The same for single applications: see {@link ComposedViews#unconfirmed}. */
    public void setUnconfirmed(Set<String> applications) {
        borrowed.doubt(before -> before.withUnconfirmed(namespace, isOccupied ? Set.of() : applications));
    }

    public Set<String> unconfirmed() {
        return borrowed.doubts().unconfirmed().getOrDefault(namespace, Set.of());
    }

    /** Only for a Kubernetes remote. */
    public void setPodTrust(PodTrust trust) {
        borrowed.doubt(before -> before.withPods(namespace, isOccupied ? null : trust));
    }

    /** Whether instances of this cluster use the namespace, so that the copies are hidden. */
    public boolean isOccupied() {
        return isOccupied;
    }

    /**
     * Adds or replaces a copy, and marks it with its {@link Origin}. An unchanged instance is no change.
     *
     * @param listed as the remote lists it, without a namespace
     * @throws io.rollcall.client.model.InvalidInstanceException if no path can contain its names
     */
    public void put(RegisteredInstance listed) {
        InstanceKey key = stored(listed.key().requireAddressable());
        var encoded = Origin.marked(listed.instance().withKey(key), marks);
        InstanceKind kind = "false".equals(listed.instance().metadata().get(Endpoint.MODE_MARK))
                ? InstanceKind.PERSISTENT_COPY
                : InstanceKind.EPHEMERAL_COPY;
        Registration theirs = listed.registration();
        publisher.locked(() -> {
            LiveInstance before = copies.get(key);
            if (before != null
                    && before.encoded().equals(encoded)
                    && before.overriddenStatus() == theirs.overriddenStatus()) {
                return;
            }
            LiveInstance copy = new LiveInstance(
                    key,
                    kind,
                    encoded,
                    encoded.status(),
                    theirs.overriddenStatus(),
                    Lease.permanent(key, theirs.registeredAt(), theirs.serviceUpAt()),
                    theirs.lastUpdatedAt(),
                    before != null && before.overriddenStatus() != theirs.overriddenStatus()
                            ? ActionType.MODIFIED
                            : LiveInstance.actionAfter(before, encoded));
            copies.put(key, copy);
            if (!isOccupied) {
                publisher.announce(copy);
                listener.listed(before, copy);
            }
        });
    }

    /** Removes a copy, given by its key at the remote, without a namespace. */
    public void remove(InstanceKey listed) {
        remove(listed, listener::removed);
    }

    /** Like {@link #remove(InstanceKey)}, for an instance that the remote may still have. */
    public void drop(InstanceKey listed) {
        remove(listed, listener::dropped);
    }

    private void remove(InstanceKey listed, Consumer<LiveInstance> report) {
        InstanceKey key = stored(listed);
        publisher.locked(() -> {
            LiveInstance gone = copies.remove(key);
            if (gone != null && !isOccupied) {
                hide(gone);
                report.accept(gone);
            }
        });
    }

    private InstanceKey stored(InstanceKey listed) {
        return InstanceKey.sharing(namespace.stored(listed.app()), listed.id());
    }

    private void hide(LiveInstance copy) {
        publisher.announce(copy.deleted(copy.lastUpdatedMillis()));
    }

    /** Shows the change of an instance of this cluster. The caller holds the lock. */
    void showRegistered(LiveInstance changed) {
        if (changed.action() != ActionType.DELETED) {
            if (!isOccupied) {
                List.copyOf(copies.values()).forEach(this::hide);
                isOccupied = true;
            }
            registered.add(changed.key());
            publisher.announce(changed);
        } else if (registered.remove(changed.key())) {
            publisher.announce(changed);
            if (registered.isEmpty()) {
                isOccupied = false;
                copies.values().forEach(publisher::announce);
            }
        }
    }
}
