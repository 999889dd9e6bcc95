package io.rollcall.benchmarks.kubernetes;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes lists with the fields that Kubernetes 1.34 sends for Services, and for the slices of its controller. */
@SuppressWarnings("InlineFormatString") // the templates are longer than the methods
final class SampleLists {
    private static final String SERVICE = """
            {"metadata":{"name":"%1$s","namespace":"shop","uid":"%2$s","resourceVersion":"244",
            "creationTimestamp":"2026-01-01T00:00:00Z","labels":{"rollcall":"true"},"managedFields":[{
            "manager":"kubectl-create","operation":"Update","apiVersion":"v1","time":"2026-01-01T00:00:00Z",
            "fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},"f:rollcall":{}}},"f:spec":{
            "f:internalTrafficPolicy":{},"f:ports":{".":{},"k:{\\"port\\":80,\\"protocol\\":\\"TCP\\"}":{".":{},
            "f:port":{},"f:protocol":{},"f:targetPort":{}}},"f:selector":{},"f:sessionAffinity":{},"f:type":{}}}}]},
            "spec":{"ports":[{"protocol":"TCP","port":80,"targetPort":80}],"selector":{"app":"%1$s"},
            "clusterIP":"None","clusterIPs":["None"],"type":"ClusterIP","sessionAffinity":"None","ipFamilies":["IPv4"],
            "ipFamilyPolicy":"SingleStack","internalTrafficPolicy":"Cluster"},"status":{"loadBalancer":{}}}""";

    private static final String SLICE = """
            {"metadata":{"name":"%1$s-b88hp","generateName":"%1$s-","namespace":"shop","uid":"%2$s",
            "resourceVersion":"304","generation":4,"creationTimestamp":"2026-01-01T00:00:00Z","labels":{
            "endpointslice.kubernetes.io/managed-by":"endpointslice-controller.k8s.io",
            "kubernetes.io/service-name":"%1$s","rollcall":"true"},"ownerReferences":[{"apiVersion":"v1",
            "kind":"Service","name":"%1$s","uid":"%2$s","controller":true,"blockOwnerDeletion":true}],
            "managedFields":[{"manager":"kube-controller-manager","operation":"Update",
            "apiVersion":"discovery.k8s.io/v1","time":"2026-01-01T00:00:00Z","fieldsType":"FieldsV1","fieldsV1":{
            "f:addressType":{},"f:endpoints":{},"f:metadata":{"f:generateName":{},"f:labels":{".":{},
            "f:endpointslice.kubernetes.io/managed-by":{},"f:kubernetes.io/service-name":{},"f:rollcall":{}},
            "f:ownerReferences":{".":{},"k:{\\"uid\\":\\"%2$s\\"}":{}}},"f:ports":{}}}]},
            "addressType":"IPv4","endpoints":[%3$s],"ports":[{"name":"","protocol":"TCP","port":80}]}""";

    private static final String ENDPOINT = """
            {"addresses":["10.%d.%d.%d"],"conditions":{"ready":true,"serving":true,"terminating":false},
            "targetRef":{"kind":"Pod","namespace":"shop","name":"%s","uid":"%s"},"nodeName":"worker","zone":"east"}""";

    private SampleLists() {}

    static String services(int count) {
        return list("ServiceList", joined(count, service -> SERVICE.formatted(name(service), uid(name(service)))));
    }

    static String slices(int services, int podsEach) {
        return list("EndpointSliceList", joined(services, service -> slice(service, podsEach)));
    }

    private static String slice(int service, int pods) {
        String name = name(service);
        return SLICE.formatted(name, uid(name), joined(pods, pod -> endpoint(name, service * pods + pod)));
    }

    private static String endpoint(String service, int number) {
        String pod = service + "-7c9d5b6f48-" + number;
        return ENDPOINT.formatted(number >> 16, (number >> 8) & 255, number & 255, pod, uid(pod));
    }

    private static String name(int service) {
        return "service-" + service;
    }

    private static UUID uid(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    private static String joined(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }

    private static String list(String kind, String items) {
        return "{\"kind\":\"" + kind + "\",\"metadata\":{},\"items\":[" + items + "]}";
    }
}
