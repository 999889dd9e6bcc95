package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.LastReading;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.registry.compose.Termination;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the pods of a Kubernetes namespace that cannot be read, while the other namespaces of the remote stay current. Each
 * such pod has the time of its last reading in its metadata, so that this time reaches the saved copy and the peers.
 * Thread-safe.
 */
public final class UnreadPods implements KubernetesPolls.Receiver {
    static final String NAMESPACE = "rollcall.kubernetes-namespace";

    private final RemoteNamespace remote;
    private final InstantSource wall;
    private final Duration keep;
    private final Supplier<Optional<Duration>> ageOfCopy;

    private final Map<InstanceKey, KeptPod> keptPods = new ConcurrentHashMap<>();

    /** When each unread namespace with pods was last read. An entry outlasts them, so that their removal ends no alert. */
    private final Map<String, Long> namespaceMillis = new ConcurrentHashMap<>();

    private volatile @Nullable String failure;

    private record KeptPod(long readMillis, boolean isUp) {}

    public UnreadPods(
            RemoteNamespace remote, InstantSource wall, Duration keep, Supplier<Optional<Duration>> ageOfCopy) {
        this.remote = remote;
        this.wall = wall;
        this.keep = keep;
        this.ageOfCopy = ageOfCopy;
    }

    @Override
    public List<Application> complete(MappedServices reading) {
        remote.setNotes(reading.notes());
        failure = reading.failure().orElse(null);
        namespaceMillis.keySet().retainAll(reading.unread().keySet());
        if (reading.unread().isEmpty()) {
            return reading.applications();
        }
        Map<String, Map<String, Instance>> all = new TreeMap<>();
        Consumer<Instance> add =
                pod -> all.computeIfAbsent(pod.app(), first -> new TreeMap<>()).putIfAbsent(pod.id(), pod);
        reading.applications()
                .forEach(application -> application.instances().forEach(pod -> add.accept(pod.instance())));
        long copyMillis = wall.millis() - ageOfCopy.get().orElse(Duration.ZERO).toMillis();
        for (LiveInstance copy : remote.copies().values()) {
            if (!Termination.hasBegun(copy)) {
                kept(copy, reading.unread().keySet(), copyMillis).ifPresent(add);
            }
        }
        return all.entrySet().stream()
                .map(each -> new Application(
                        each.getKey(), preferringCurrent(each.getValue().values())))
                .toList();
    }

    /** Kept pods get calls only while no current pod is ready, because the application may have left their namespace. */
    private static List<RegisteredInstance> preferringCurrent(Collection<Instance> pods) {
        boolean hasCurrent =
                pods.stream().anyMatch(pod -> pod.status() == InstanceStatus.UP && !Termination.isMarked(pod));
        boolean usesKept = !hasCurrent && pods.stream().anyMatch(pod -> pod.status() == InstanceStatus.UNKNOWN);
        return pods.stream()
                .map(pod -> new RegisteredInstance(usesKept ? preferringKept(pod) : pod, Registration.NONE))
                .toList();
    }

    private static Instance preferringKept(Instance pod) {
        if (Termination.isMarked(pod)) {
            return pod.withStatus(InstanceStatus.OUT_OF_SERVICE);
        }
        return pod.status() == InstanceStatus.UNKNOWN ? pod.withStatus(InstanceStatus.UP) : pod;
    }

    /** Returns a pod that was ready as UNKNOWN. No reading has that status. */
    private Optional<Instance> kept(LiveInstance copy, Set<String> unread, long copyMillis) {
        Instance pod = RemoteNamespace.original(RemoteNamespace.saved(copy)).instance();
        String namespace = pod.metadata().getOrDefault(NAMESPACE, "");
        if (!unread.contains(namespace)) {
            return Optional.empty();
        }
        long millis = LastReading.millis(pod).orElse(copyMillis);
        namespaceMillis.merge(namespace, millis, Math::min);
        InstanceStatus status = pod.status() == InstanceStatus.UP ? InstanceStatus.UNKNOWN : pod.status();
        return isOlder(millis, keep)
                ? Optional.empty()
                : Optional.of(LastReading.marked(pod.withStatus(status), millis));
    }

    private boolean isOlder(long millis, Duration limit) {
        return wall.millis() - millis > limit.toMillis();
    }

    /** Must get each change of the copy, whether it comes from a reading, a peer or the file. */
    public void track(InstanceUpdate update) {
        keptPods.compute(
                update.key(),
                (key, before) -> update instanceof InstanceUpdate.Shown shown
                        ? LastReading.millis(shown.instance().instance())
                                .map(millis -> new KeptPod(
                                        millis, shown.instance().instance().status() == InstanceStatus.UP))
                                .orElse(null)
                        : null);
    }

    @Override
    public boolean hasExpiredPods() {
        return keptPods.keySet().stream().anyMatch(this::hasExpired);
    }

    public boolean hasExpired(InstanceKey pod) {
        KeptPod kept = keptPods.get(pod);
        return kept != null && isOlder(kept.readMillis, keep);
    }

    /** Returns the applications whose calls go to kept pods that are older than the limit. */
    public Set<String> applicationsOlderThan(Duration limit) {
        return keptPods.entrySet().stream()
                .filter(pod -> pod.getValue().isUp && isOlder(pod.getValue().readMillis, limit))
                .map(pod -> pod.getKey().app())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The time since the oldest unread pods were last read; 0 without any. */
    public long ageMillis() {
        return namespaceMillis.values().stream()
                .mapToLong(millis -> wall.millis() - millis)
                .max()
                .orElse(0);
    }

    /** Returns null if the last reading had all namespaces. */
    public @Nullable String failure() {
        return failure;
    }
}
