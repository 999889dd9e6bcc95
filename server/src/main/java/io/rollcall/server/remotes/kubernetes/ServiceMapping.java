package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.Application;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.HostAndPort;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.TooLargeException;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.client.wire.WritableText;
import io.rollcall.server.feature.ServerReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Maps the Services and EndpointSlices of one reading to instances, by the rules in docs/kubernetes-services.md. Equal
 * lists give equal instances, so an unchanged reading causes no event.
 */
final class ServiceMapping {
    /** Each pod repeats the metadata of its Service, so one large annotation could displace all other Services. */
    private static final int MAX_METADATA_CHARACTERS = 4_096;

    /** What an instance counts towards the size limit of a list. Its endpoint may have far fewer bytes of JSON. */
    private static final int INSTANCE_BYTES = 256;

    private static final int METADATA_ENTRY_BYTES = 16;

    /** The first duplicate wins. The order of endpoints must not matter, because their controller changes it. */
    private static final Comparator<Instance> PREFERENCE = Comparator.comparing(
                    (Instance instance) -> instance.status() != InstanceStatus.UP)
            .thenComparing(Instance::id)
            .thenComparing(ServiceMapping::address);

    private final KubernetesSource source;
    private final long maxBytes;
    private long bytes;

    ServiceMapping(KubernetesSource source, long maxBytes) {
        this.source = source;
        this.maxBytes = maxBytes;
    }

    /** Reports each Service that is left out as an unusable instance, with the Service's name as its id. */
    ServerReader.Content map(List<KubernetesService> services, List<EndpointSlice> slices) {
        Map<String, List<EndpointSlice>> byService =
                slices.stream().collect(Collectors.groupingBy(slice -> nameOf(slice.namespace, slice.service)));
        Map<String, List<Instance>> byApplication = new TreeMap<>();
        List<UnusableInstance> leftOut = new ArrayList<>();
        for (KubernetesService service : services) {
            try {
                for (Instance instance : instances(
                        service, byService.getOrDefault(nameOf(service.namespace, service.name), List.of()))) {
                    byApplication
                            .computeIfAbsent(instance.app(), any -> new ArrayList<>())
                            .add(instance);
                }
            } catch (InvalidInstanceException unusable) {
                leftOut.add(new UnusableInstance(
                        Excerpt.of(service.application()),
                        Excerpt.of(service.name, 63),
                        String.valueOf(unusable.getMessage())));
            }
        }
        List<Application> applications = new ArrayList<>();
        byApplication.forEach((name, instances) -> applications.add(new Application(name, distinct(instances))));
        return new ServerReader.Content(applications, leftOut, false, 0);
    }

    private String nameOf(String namespace, String service) {
        return source.readsSeveralNamespaces() ? namespace + "/" + service : service;
    }

    private List<Instance> instances(KubernetesService service, List<EndpointSlice> allSlices) {
        require(!service.type.equals("ExternalName"), "ExternalName");
        NamedPort port = service.ownPort()
                .orElseThrow(() -> new InvalidInstanceException(
                        service.annotatedPort.isEmpty()
                                ? "no TCP port"
                                : "no TCP port with the name in rollcall/port"));
        requireUsableAnnotations(service);
        List<EndpointSlice> slices = allSlices.stream()
                .filter(slice -> slice.addressType.equals(service.firstIpFamily))
                .toList();
        require(!slices.isEmpty(), "no EndpointSlice");
        List<Instance> pods = new ArrayList<>();
        for (EndpointSlice slice : slices) {
            service.portOfSlice(slice.ports)
                    .ifPresent(target -> slice.endpoints.forEach(endpoint -> pods.add(pod(service, endpoint, target))));
        }
        require(
                !pods.isEmpty() || slices.stream().allMatch(slice -> slice.endpoints.isEmpty()),
                "no pod with the target port");
        return source.isExternal() ? external(service, port, pods) : pods;
    }

    private static void requireUsableAnnotations(KubernetesService service) {
        WritableText.require("rollcall/application", service.application());
        WritableText.requirePairs("rollcall/metadata", service.metadata);
        int characters = service.metadata.entrySet().stream()
                .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
        require(
                characters <= MAX_METADATA_CHARACTERS,
                "more than " + MAX_METADATA_CHARACTERS + " characters of metadata");
    }

    private Instance pod(KubernetesService service, EndpointSlice.Endpoint endpoint, NamedPort port) {
        Instance instance = instance(service, endpoint.pod, endpoint.address, port.number, port.isSecure())
                .withStatus(endpoint.status());
        WritableText.require("zone", endpoint.zone);
        return endpoint.zone.isEmpty() || service.metadata.containsKey(Destination.ZONE)
                ? instance
                : instance.withMoreMetadata(Map.of(Destination.ZONE, endpoint.zone));
    }

    private List<Instance> external(KubernetesService service, NamedPort port, List<Instance> pods) {
        boolean hasBalancer = !service.loadBalancers.isEmpty();
        List<String> hosts = hasBalancer ? service.loadBalancers : source.nodeHosts();
        int number = hasBalancer ? port.number : port.nodePort;
        require(!hosts.isEmpty() && number > 0, "no external address");
        boolean isUp = pods.stream().anyMatch(pod -> pod.status() == InstanceStatus.UP);
        return hosts.stream()
                .map(host -> instance(service, "", host, number, port.isSecure())
                        .withStatus(isUp ? InstanceStatus.UP : InstanceStatus.DOWN))
                .toList();
    }

    /** The host name is the address too, so that a join recognizes a pod that also registers. */
    private Instance instance(KubernetesService service, String pod, String host, int port, boolean isSecure) {
        bytes += INSTANCE_BYTES + (long) METADATA_ENTRY_BYTES * service.metadata.size();
        if (bytes > maxBytes) {
            throw new UncheckedIOException(new TooLargeException("its list", maxBytes));
        }
        WritableText.require("pod name", pod);
        WritableText.require("address", host);
        String id = pod.isEmpty() ? HostAndPort.join(host, port) : pod;
        Instance instance = Instance.of(service.application(), id, host, host, new Port(port, !isSecure))
                .withMetadata(service.metadata);
        instance.key().requireAddressable();
        return isSecure ? instance.withSecurePort(new Port(port, true)) : instance;
    }

    /** A pod is in two slices while its port changes, and a new pod can get the address of a terminating one. */
    private static List<RegisteredInstance> distinct(List<Instance> instances) {
        instances.sort(PREFERENCE);
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        List<RegisteredInstance> kept = new ArrayList<>();
        for (Instance instance : instances) {
            if (!ids.contains(instance.id()) && addresses.add(address(instance))) {
                ids.add(instance.id());
                kept.add(new RegisteredInstance(instance, Registration.NONE));
            }
        }
        return kept;
    }

    private static String address(Instance instance) {
        return HostAndPort.join(instance.ipAddr(), instance.port().number());
    }

    private static void require(boolean isUsable, String reason) {
        if (!isUsable) {
            throw new InvalidInstanceException(reason);
        }
    }
}
