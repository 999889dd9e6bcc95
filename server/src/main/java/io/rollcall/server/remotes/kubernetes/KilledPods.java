package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.internal.Application;
import io.rollcall.server.registry.compose.Termination;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Keeps a terminated pod out of service while its registration outlasts it. A killed process does not cancel, so its
 * registration would get calls again when the pod leaves its Service. Confined to the reader's thread.
 */
public final class KilledPods implements KubernetesPolls.Receiver {
    /** Two default leases. A registration that lasts longer probably belongs to a running process. */
    private static final Duration LONGEST_STAY = Duration.ofMinutes(3);

    private final KubernetesPolls.Receiver source;
    private final Predicate<Instance> isRegistered;
    private final LongSupplier nanos;

    private List<Instance> terminating = List.of();
    private final Map<InstanceKey, Killed> killed = new HashMap<>();

    private record Killed(Instance pod, long leftAtNanos) {}

    public KilledPods(KubernetesPolls.Receiver source, Predicate<Instance> isRegistered, LongSupplier nanos) {
        this.source = source;
        this.isRegistered = isRegistered;
        this.nanos = nanos;
    }

    @Override
    public List<Application> complete(MappedServices reading) {
        List<Application> present = source.complete(reading);
        for (Instance pod : terminating) {
            killed.put(pod.key(), new Killed(pod.withStatus(InstanceStatus.OUT_OF_SERVICE), nanos.getAsLong()));
        }
        terminating = present.stream()
                .flatMap(application -> application.instances().stream())
                .map(RegisteredInstance::instance)
                .filter(pod -> pod.status() == InstanceStatus.OUT_OF_SERVICE || Termination.isMarked(pod))
                .toList();
        killed.values().removeIf(this::hasEnded);
        return killed.isEmpty() ? present : withKilled(present);
    }

    private List<Application> withKilled(List<Application> present) {
        Map<String, List<RegisteredInstance>> all = new TreeMap<>();
        present.forEach(application -> all.put(application.name(), new ArrayList<>(application.instances())));
        killed.values()
                .removeIf(each -> all.getOrDefault(each.pod.app(), List.of()).stream()
                        .anyMatch(listed -> replaces(listed.instance(), each.pod)));
        for (Killed each : killed.values()) {
            all.computeIfAbsent(each.pod.app(), first -> new ArrayList<>())
                    .add(new RegisteredInstance(each.pod, Registration.NONE));
        }
        return all.entrySet().stream()
                .map(application -> new Application(application.getKey(), application.getValue()))
                .toList();
    }

    /** Whether a listed pod is the same one, or a new one with its name or address. */
    private static boolean replaces(Instance listed, Instance pod) {
        return listed.id().equals(pod.id())
                || (listed.ipAddr().equals(pod.ipAddr())
                        && listed.port().number() == pod.port().number());
    }

    private boolean hasEnded(Killed each) {
        return nanos.getAsLong() - each.leftAtNanos > LONGEST_STAY.toNanos() || !isRegistered.test(each.pod);
    }

    @Override
    public boolean hasExpiredPods() {
        return source.hasExpiredPods() || killed.values().stream().anyMatch(this::hasEnded);
    }
}
