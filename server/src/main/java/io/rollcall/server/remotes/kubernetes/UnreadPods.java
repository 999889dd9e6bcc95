package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.Application;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InstanceUpdate;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.registry.compose.Termination;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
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

    /** Milliseconds since the epoch. */
    private static final String READ_AT = "rollcall.read-at";

    private final RemoteNamespace remote;
    private final InstantSource wall;
    private final Duration keep;
    private final Supplier<Optional<Duration>> ageOfCopy;

    /** When each kept pod of the copy was last read. */
    private final Map<InstanceKey, Long> podMillis = new ConcurrentHashMap<>();

    /** The same for each unread namespace that had pods. An entry outlasts them, so that their removal ends no alert. */
    private final Map<String, Long> namespaceMillis = new ConcurrentHashMap<>();

    private volatile @Nullable String failure;

    public UnreadPods(
            RemoteNamespace remote, InstantSource wall, Duration keep, Supplier<Optional<Duration>> ageOfCopy) {
        this.remote = remote;
        this.wall = wall;
        this.keep = keep;
        this.ageOfCopy = ageOfCopy;
    }

    /** An application with an UP pod in the reading keeps no others, because it may have moved to another namespace. */
    @Override
    public List<Application> complete(MappedServices reading) {
        remote.setNotes(reading.notes());
        failure = reading.failure().orElse(null);
        namespaceMillis.keySet().retainAll(reading.unread().keySet());
        if (reading.unread().isEmpty()) {
            return reading.applications();
        }
        Map<InstanceKey, RegisteredInstance> all = new TreeMap<>();
        reading.applications().forEach(application -> application.instances().forEach(pod -> all.put(pod.key(), pod)));
        Set<String> served = all.values().stream()
                .filter(pod -> pod.instance().status() == InstanceStatus.UP)
                .map(pod -> pod.key().app())
                .collect(Collectors.toSet());
        long copyMillis = wall.millis() - ageOfCopy.get().orElse(Duration.ZERO).toMillis();
        for (LiveInstance copy : remote.copies().values()) {
            if (!served.contains(Namespace.shown(copy.key().app())) && !terminates(copy)) {
                kept(copy, reading.unread().keySet(), copyMillis)
                        .ifPresent(pod -> all.putIfAbsent(pod.key(), new RegisteredInstance(pod, Registration.NONE)));
            }
        }
        Map<String, List<RegisteredInstance>> byApplication = all.values().stream()
                .collect(Collectors.groupingBy(pod -> pod.key().app(), TreeMap::new, Collectors.toList()));
        return byApplication.entrySet().stream()
                .map(each -> new Application(each.getKey(), each.getValue()))
                .toList();
    }

    /** The last reading of a deleted namespace usually has only such pods. */
    private static boolean terminates(LiveInstance pod) {
        return pod.status() == InstanceStatus.OUT_OF_SERVICE || Termination.isMarked(pod);
    }

    private Optional<Instance> kept(LiveInstance copy, Set<String> unread, long copyMillis) {
        Instance pod = RemoteNamespace.original(RemoteNamespace.saved(copy)).instance();
        String namespace = pod.metadata().getOrDefault(NAMESPACE, "");
        if (!unread.contains(namespace)) {
            return Optional.empty();
        }
        long millis = readMillis(pod).orElse(copyMillis);
        namespaceMillis.merge(namespace, millis, Math::min);
        return isOlder(millis, keep)
                ? Optional.empty()
                : Optional.of(pod.withMoreMetadata(Map.of(READ_AT, Long.toString(millis))));
    }

    private static Optional<Long> readMillis(Instance pod) {
        return Optional.ofNullable(pod.metadata().get(READ_AT))
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    private boolean isOlder(long millis, Duration limit) {
        return wall.millis() - millis > limit.toMillis();
    }

    /** Must get each change of the copy, whether it comes from a reading, a peer or the file. */
    public void track(InstanceUpdate update) {
        podMillis.compute(
                update.key(),
                (key, before) -> update instanceof InstanceUpdate.Shown shown
                        ? readMillis(shown.instance().instance()).orElse(null)
                        : null);
    }

    @Override
    public boolean hasExpiredPods() {
        return podMillis.keySet().stream().anyMatch(this::hasExpired);
    }

    public boolean hasExpired(InstanceKey pod) {
        Long millis = podMillis.get(pod);
        return millis != null && isOlder(millis, keep);
    }

    public Set<String> applicationsOlderThan(Duration limit) {
        return podMillis.entrySet().stream()
                .filter(pod -> isOlder(pod.getValue(), limit))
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
