package io.rollcall.server.registry.pods;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.ProcessAddress;
import io.rollcall.server.registry.view.ViewPublisher;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which pods an application counts as its own instances. Another registry raises the alerts and keeps the events
 * of the instances that it lends, but Kubernetes does neither. Verdicts, events and the guards of the last instance ask
 * this class. It knows a pod by its remote, and never by metadata. Thread-safe.
 */
public final class JoinedPods {
    /** An instance that starts for longer has failed. */
    public static final Duration LONGEST_START = Duration.ofMinutes(3);

    private final List<RemoteNamespace.Listener> listeners = new CopyOnWriteArrayList<>();
    private final ViewPublisher publisher;
    private final ComposedViews views;
    private final Fallbacks fallbacks;
    private final InstantSource wall;

    public JoinedPods(ViewPublisher publisher, ComposedViews views, Fallbacks fallbacks, InstantSource wall) {
        this.publisher = publisher;
        this.views = views;
        this.fallbacks = fallbacks;
        this.wall = wall;
        views.onPodChange(new PodChanges());
    }

    /** Reports each change of a pod once for each of its {@link #owners}, in the form of {@link Roster#pods}. */
    public void follow(RemoteNamespace.Listener follower) {
        listeners.add(follower);
    }

    private final class PodChanges implements RemoteNamespace.Listener {
        @Override
        public void listed(@Nullable LiveInstance before, LiveInstance now) {
            report(
                    now,
                    (listener, pod) ->
                            listener.listed(before == null ? null : asOwn(StoredName.of(pod.key()), before), pod));
        }

        @Override
        public void removed(LiveInstance last) {
            report(last, RemoteNamespace.Listener::removed);
        }

        @Override
        public void dropped(LiveInstance last) {
            report(last, RemoteNamespace.Listener::dropped);
        }

        private void report(LiveInstance copy, BiConsumer<RemoteNamespace.Listener, LiveInstance> call) {
            owners(StoredName.of(copy.key()))
                    .map(owner -> asOwn(owner, copy))
                    .forEach(pod -> listeners.forEach(listener -> call.accept(listener, pod)));
        }
    }

    /**
     * Returns the applications that get the alerts and the events of a remote's application. A rule with a star matches
     * countless namespaces, so only those with instances count. Without any, the remote's namespace takes their place.
     */
    public Stream<StoredName> owners(StoredName copied) {
        Namespace remote = copied.namespace();
        if (views.podsIn(remote).isEmpty() || !fallbacks.isJoined(remote)) {
            return Stream.empty();
        }
        List<Namespace> joining = Stream.concat(fallbacks.namedBorrowers(), publisher.namespaces())
                .filter(namespace -> views.joins(namespace, remote) && !views.isRemote(namespace))
                .distinct()
                .sorted()
                .toList();
        return (joining.isEmpty() ? Stream.of(remote) : joining.stream())
                .filter(namespace -> !fallbacks.excepts(namespace, copied.shown()))
                .map(namespace -> StoredName.of(namespace, copied.shown()));
    }

    /** The {@link #owners} of all pods. An application may appear twice. */
    public Stream<StoredName> applications() {
        return views.remotes().stream()
                .filter(remote -> views.podsIn(remote).isPresent())
                .flatMap(remote -> publisher.own(remote).applications().all().stream())
                .flatMap(copied -> owners(new StoredName(copied.name())));
    }

    /** Whether the application is one of the {@link #applications}. */
    public boolean isOwner(StoredName application) {
        return copies(application)
                .flatMap(copied -> owners(new StoredName(copied.name())))
                .anyMatch(application::equals);
    }

    /** Unlike {@link #isOwner}, this is also true in an empty namespace under a star, and in that of the remote. */
    public boolean hasPods(StoredName application) {
        return copies(application).findAny().isPresent();
    }

    /** Whether one of the pod's {@link #owners} has a registration at its address. The pod's key has no namespace. */
    public boolean isRegistered(Namespace remote, Instance pod) {
        return owners(StoredName.of(remote, pod.app()))
                .filter(owner -> !owner.namespace().equals(remote))
                .flatMap(owner -> Stream.ofNullable(
                        publisher.own(owner.namespace()).applications().get(owner.text())))
                .anyMatch(own -> !ProcessAddress.search(own, Set.of(ProcessAddress.of(pod)))
                        .isEmpty());
    }

    /** Whether the source is a Kubernetes remote whose pods the namespace counts as its own. */
    public boolean isPodSource(Namespace namespace, Namespace source) {
        return views.podsIn(source).isPresent() && (source.equals(namespace) || views.joins(namespace, source));
    }

    private Stream<ApplicationView> copies(StoredName application) {
        Namespace namespace = application.namespace();
        return views.origins(namespace).stream()
                .filter(source -> isPodSource(namespace, source))
                .filter(source -> source.equals(namespace) || !fallbacks.excepts(namespace, application.shown()))
                .flatMap(source ->
                        Stream.ofNullable(publisher.own(source).applications().get(application.text())));
    }

    /** Returns the registered instances and the pods of an application, even if a fallback hides them. */
    public Roster roster(StoredName application) {
        Namespace namespace = application.namespace();
        List<LiveInstance> own = publisher.own(namespace).instances(application.text());
        if (views.podsIn(namespace).isPresent()) {
            return roster(application, List.of(), own);
        }
        ApplicationView union = hasPods(application) ? views.joined(application) : null;
        if (union == null) {
            return new Roster(own, List.of(), 0);
        }
        List<LiveInstance> registered = new ArrayList<>();
        List<LiveInstance> pods = union.instances().stream()
                .filter(each -> isPodSource(namespace, Namespace.of(each.key())))
                .collect(Collectors.toCollection(ArrayList::new));
        for (LiveInstance each : own) {
            String id = each.key().id();
            LiveInstance shown = union.get(id);
            if (!views.holds().liveness(each).isLiving() || (shown != null && shown.status() == InstanceStatus.UP)) {
                registered.add(each);
            } else if (shown != null && shown.key().equals(each.key())) {
                // The registration gets no calls, but covers its pod, which has the same id.
                copies(application)
                        .flatMap(copied -> Stream.ofNullable(copied.get(id)))
                        .findFirst()
                        .ifPresent(pods::add);
            }
        }
        return roster(application, registered, pods);
    }

    private Roster roster(StoredName application, List<LiveInstance> registered, List<LiveInstance> copies) {
        List<LiveInstance> pods = copies.stream()
                .filter(copy -> !isUnconfirmed(copy))
                .map(copy -> asOwn(application, copy))
                .toList();
        return new Roster(registered, pods, copies.size() - pods.size());
    }

    private boolean isUnconfirmed(LiveInstance copy) {
        return copy.status() == InstanceStatus.UNKNOWN
                || (copy.status() == InstanceStatus.UP && views.isStale(StoredName.of(copy.key())));
    }

    private LiveInstance asOwn(StoredName application, LiveInstance copy) {
        boolean isStarting = copy.status() == InstanceStatus.DOWN
                && copy.lease().serviceUpAtMillis() == 0
                && wall.millis() - copy.lease().registeredAtMillis() < LONGEST_START.toMillis();
        // An UNKNOWN pod was ready at the last reading of its namespace, so it has not failed.
        InstanceStatus status = copy.status() == InstanceStatus.UNKNOWN ? InstanceStatus.UP : copy.status();
        return new LiveInstance(
                InstanceKey.sharing(application.text(), copy.key().id()),
                copy.kind(),
                copy.encoded(),
                isStarting ? InstanceStatus.STARTING : status,
                copy.overriddenStatus(),
                copy.lease(),
                copy.lastUpdatedMillis(),
                copy.action());
    }

    /** Returns the notes on the Services of an application, from each Kubernetes remote that its namespace lists. */
    public Stream<String> notes(StoredName application) {
        return views.origins(application.namespace()).stream()
                .flatMap(source -> views.podsIn(source).stream())
                .flatMap(remote -> remote.notes().stream()
                        .filter(note -> note.application().equals(application.shown()))
                        .map(note -> note.sentence(remote.name())));
    }
}
