package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.internal.HostAndPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the endpoints of all Services that form one application, and lists each process once. */
final class ApplicationPods {
    /**
     * The first duplicate wins. A new pod can get the address of a terminating one, so that one comes last.
     * The order of endpoints must not matter, because their controller changes it.
     */
    private static final Comparator<Pod> PREFERENCE = Comparator.comparing(
                    (Pod pod) -> pod.state == PodState.TERMINATING || pod.state == PodState.STOPPED)
            .thenComparing(Pod::state)
            .thenComparing(pod -> pod.instance.id())
            .thenComparing(Pod::namespace)
            .thenComparing(Pod::address);

    private final List<Pod> pods = new ArrayList<>();

    /** A pod or an external address. The instance has no status yet. */
    record Pod(String namespace, Instance instance, PodState state) {

        private String address() {
            return HostAndPort.join(instance.ipAddr(), instance.port().number());
        }

        private String qualifiedId() {
            return instance.id() + "." + namespace;
        }
    }

    void add(Pod pod) {
        pods.add(pod);
    }

    /** Pods with the same name in several namespaces get the namespace appended to their ids. */
    List<RegisteredInstance> instances() {
        List<Pod> distinct = distinct();
        boolean isAnyReady = distinct.stream().anyMatch(pod -> pod.state == PodState.READY);
        Map<String, Long> uses =
                distinct.stream().collect(Collectors.groupingBy(pod -> pod.instance.id(), Collectors.counting()));
        Map<String, RegisteredInstance> byId = new LinkedHashMap<>();
        for (Pod pod : distinct) {
            Instance instance = pod.state.applyTo(pod.instance, isAnyReady);
            if (uses.getOrDefault(instance.id(), 0L) > 1) {
                instance = instance.withKey(new InstanceKey(instance.app(), pod.qualifiedId()));
            }
            byId.putIfAbsent(instance.id(), new RegisteredInstance(instance, Registration.NONE));
        }
        return List.copyOf(byId.values());
    }

    /** A pod is in two slices while its port changes. */
    private List<Pod> distinct() {
        pods.sort(PREFERENCE);
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        List<Pod> kept = new ArrayList<>();
        for (Pod pod : pods) {
            if (!ids.contains(pod.qualifiedId()) && addresses.add(pod.address())) {
                ids.add(pod.qualifiedId());
                kept.add(pod);
            }
        }
        return kept;
    }
}
