package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.TooLargeException;
import io.rollcall.client.wire.UnusableInstance;
import io.rollcall.client.wire.WritableText;
import io.rollcall.server.registry.DefaultLinks;
import io.rollcall.server.registry.compose.ServiceNote;
import io.rollcall.server.remotes.kubernetes.ApplicationPods.Pod;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Maps the Services and EndpointSlices of one reading to instances. Equal lists give equal instances, so an unchanged
 * reading causes no event. docs/kubernetes-services.md has the main rules, and these are the others:
 *
 * <ul>
 *   <li>An endpoint without a pod has the id {@code address:port}. Two pods with one name get {@code POD.NAMESPACE}.
 *   <li>The address is in the Service's first IP family. The home, status and health URLs are Spring's defaults.
 *   <li>A port named {@code https} or {@code https-*} is secure, unless its {@code appProtocol} is {@code http}.
 *   <li>{@code publishNotReadyAddresses} does not change a status.
 *   <li>A remote with several namespaces adds the metadata {@code rollcall.kubernetes-namespace}. Of the registry's own
 *       metadata, a Service may set only {@code nacos.cluster} and {@code rollcall.optional}.
 * </ul>
 */
final class ServiceMapping {
    /** Each pod repeats the metadata of its Service, so one large annotation could displace all other Services. */
    private static final int MAX_METADATA_CHARACTERS = 4_096;

    /** What an instance counts towards the size limit of a list. Its endpoint may have far fewer bytes of JSON. */
    private static final int INSTANCE_BYTES = 384;

    private static final int METADATA_ENTRY_BYTES = 16;
    private static final int MAX_NAME_CHARACTERS = 255;

    private final KubernetesSource source;
    private final long maxBytes;
    private final List<ServiceNote> notes = new ArrayList<>();
    private long bytes;

    ServiceMapping(KubernetesSource source, long maxBytes) {
        this.source = source;
        this.maxBytes = maxBytes;
    }

    MappedServices map(List<KubernetesService> services, List<EndpointSlice> slices, SortedMap<String, String> unread) {
        Map<String, List<EndpointSlice>> byService =
                slices.stream().collect(Collectors.groupingBy(slice -> nameOf(slice.namespace, slice.service)));
        Map<String, ApplicationPods> byApplication = new TreeMap<>();
        List<KubernetesService> listed = new ArrayList<>();
        List<UnusableInstance> leftOut = new ArrayList<>();
        for (KubernetesService service : services) {
            try {
                for (Pod pod :
                        pods(service, byService.getOrDefault(nameOf(service.namespace, service.name), List.of()))) {
                    byApplication
                            .computeIfAbsent(pod.instance().app(), any -> new ApplicationPods())
                            .add(pod);
                }
                listed.add(service);
            } catch (InvalidInstanceException unusable) {
                String reason = String.valueOf(unusable.getMessage());
                leftOut.add(new UnusableInstance(Excerpt.of(service.application()), shownName(service), reason));
                note(service, "is left out: " + reason);
            }
        }
        listed.forEach(this::noteDoubts);
        noteSharedNames(listed);
        List<Application> applications = new ArrayList<>();
        byApplication.forEach((name, pods) -> applications.add(new Application(name, pods.instances())));
        return new MappedServices(applications, leftOut, notes, unread);
    }

    private void noteDoubts(KubernetesService service) {
        service.guessedPort()
                .ifPresent(port -> note(
                        service,
                        "has several ports, and callers get the first one, " + Excerpt.of(port.name)
                                + "; name the right one in the annotation rollcall/port"));
        if (!service.ignoredAnnotation.isEmpty()) {
            note(
                    service,
                    "has the unknown or reserved annotation "
                            + Excerpt.of(service.ignoredAnnotation, MAX_NAME_CHARACTERS) + ", which has no effect");
        }
    }

    /** The same name in two namespaces may be an accident, such as a test system beside production. An annotation is not. */
    private void noteSharedNames(List<KubernetesService> services) {
        Map<String, KubernetesService> first = new HashMap<>();
        for (KubernetesService service : services) {
            KubernetesService other =
                    service.annotatedApplication.isEmpty() ? first.putIfAbsent(service.name, service) : null;
            if (other != null) {
                note(
                        service,
                        "shares its calls with " + shownName(other)
                                + "; set the annotation rollcall/application to separate them, or to confirm that");
            }
        }
    }

    private void note(KubernetesService service, String says) {
        notes.add(new ServiceNote(
                InstanceKey.appName(Excerpt.of(service.application(), MAX_NAME_CHARACTERS)), shownName(service), says));
    }

    private String shownName(KubernetesService service) {
        return Excerpt.of(nameOf(service.namespace, service.name), MAX_NAME_CHARACTERS);
    }

    private String nameOf(String namespace, String service) {
        return source.readsSeveralNamespaces() ? namespace + "/" + service : service;
    }

    private List<Pod> pods(KubernetesService service, List<EndpointSlice> allSlices) {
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
        List<Pod> pods = new ArrayList<>();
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

    private Pod pod(KubernetesService service, EndpointSlice.Endpoint endpoint, NamedPort port) {
        Instance instance = instance(service, endpoint.pod, endpoint.address, port.number, port.isSecure());
        WritableText.require("zone", endpoint.zone);
        if (!endpoint.zone.isEmpty() && !service.metadata.containsKey(Destination.ZONE)) {
            instance = instance.withMoreMetadata(Map.of(Destination.ZONE, endpoint.zone));
        }
        return new Pod(service.namespace, instance, endpoint.state());
    }

    private List<Pod> external(KubernetesService service, NamedPort port, List<Pod> pods) {
        boolean hasBalancer = !service.loadBalancers.isEmpty();
        List<String> hosts = hasBalancer ? service.loadBalancers : source.nodeHosts();
        int number = hasBalancer ? port.number : port.nodePort;
        require(!hosts.isEmpty() && number > 0, "no external address");
        // Such a node port drops the calls at each host that has no pod of the Service.
        require(hasBalancer || !service.hasLocalTraffic, "node port with externalTrafficPolicy: Local");
        PodState best =
                pods.stream().map(Pod::state).min(Comparator.naturalOrder()).orElse(PodState.STOPPED);
        return hosts.stream()
                .map(host -> new Pod(service.namespace, instance(service, "", host, number, port.isSecure()), best))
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
        if (source.readsSeveralNamespaces()) {
            WritableText.require("namespace", service.namespace);
            instance = instance.withMoreMetadata(Map.of(UnreadPods.NAMESPACE, service.namespace));
        }
        return DefaultLinks.addTo(isSecure ? instance.withSecurePort(new Port(port, true)) : instance);
    }

    private static void require(boolean isUsable, String reason) {
        if (!isUsable) {
            throw new InvalidInstanceException(reason);
        }
    }
}
