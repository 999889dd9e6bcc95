package io.rollcall.server.remotes.kubernetes;

import static io.rollcall.server.remotes.kubernetes.MockApiServer.list;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.service;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.slice;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.TooLargeException;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.registry.compose.ServiceNote;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceMappingTest {
    private static final String PORT = "{'port':80}";
    private static final KubernetesSource PODS =
            new KubernetesSource(List.of("shop"), List.of(), false, List.of(), Optional.empty(), false);

    private static final KubernetesSource EXTERNAL =
            new KubernetesSource(List.of("shop"), List.of(), true, List.of("n1", "fd02::1"), Optional.empty(), false);
    private static final String TERMINATING = "'ready':false,'serving':true,'terminating':true";

    private static MappedServices read(KubernetesSource source, String services, String slices) {
        ServerReader.Http http = request -> () -> new ServerReader.Answer(
                200,
                (request.uri().getPath().endsWith("/services") ? services : slices).getBytes(StandardCharsets.UTF_8));
        return new KubernetesReader(
                        URI.create("https://api.example/"), source, Optional.empty(), http, () -> 0, time -> {}, 15_000)
                .read()
                .content()
                .get();
    }

    private static MappedServices recorded(KubernetesSource source) throws IOException {
        return read(
                source,
                Files.readString(RecordedLists.FOLDER.resolve("services.json")),
                Files.readString(RecordedLists.FOLDER.resolve("endpointslices.json")));
    }

    private static MappedServices map(String services, String... slices) {
        return read(PODS, list("ServiceList", "", services), list("EndpointSliceList", "", slices));
    }

    private static String lines(MappedServices content) {
        return RecordedLists.describe(content.applications());
    }

    @Test
    void recorded_pods_get_their_names_addresses_ports_and_statuses() throws IOException {
        assertThat(lines(recorded(PODS))).isEqualTo(RecordedLists.PODS);
    }

    @Test
    void annotations_set_the_application_and_all_metadata_that_is_not_reserved() throws IOException {
        assertThat(recorded(PODS).applications())
                .flatMap(Application::instances)
                .map(each -> each.instance().withLinks(Links.NONE))
                .contains(
                        Instance.of("Pay_Ments", "one", "10.1.0.4", "10.1.0.4", new Port(9090, true))
                                .withMetadata(Map.of("version", "v2", "zone", "west")),
                        Instance.of("orders", "orders-a", "10.1.0.1", "10.1.0.1", new Port(8080, true))
                                .withMetadata(Map.of("zone", "east")));
    }

    @Test
    void the_note_counts_the_omitted_services_by_reason() throws IOException {
        assertThat(recorded(PODS).summary())
                .isEqualTo(
                        "Services that are left out: 5, such as alias (ExternalName), portless and 1 more (no TCP port),"
                                + " mistyped (no TCP port with the name in rollcall/port), untargeted (no pod with the target port).");
        assertThat(map(service("manual", "", PORT)).summary()).endsWith("manual (no EndpointSlice).");
    }

    @Test
    void external_addresses_are_load_balancers_or_else_node_ports() throws IOException {
        var content = recorded(EXTERNAL);

        assertThat(lines(content)).isEqualTo("""
                        IDLE/[fd02::1]:30080 http://[fd02::1]:30080 OUT_OF_SERVICE
                        IDLE/n1:30080 http://n1:30080 OUT_OF_SERVICE
                        ORDERS/192.0.2.1:80 http://192.0.2.1:80 UP
                        ORDERS/orders.example:80 http://orders.example:80 UP
                        SECURE/[fd02::1]:30043 https://[fd02::1]:30043 UP
                        SECURE/n1:30043 https://n1:30043 UP
                        """);
        assertThat(content.summary()).contains("annotated and 6 more (no external address)");
    }

    @Test
    void a_pod_in_two_slices_is_listed_once_whatever_their_order() {
        String before = slice("orders", PORT, pod(1, "'ready':false"), pod(2));
        String after = slice("orders", "{'port':81}", pod(2), pod(1));
        String orders = service("orders", "", PORT);

        assertThat(lines(map(orders, before, after)))
                .isEqualTo("ORDERS/pod-1 http://10.1.0.1:81 UP\nORDERS/pod-2 http://10.1.0.2:80 UP\n")
                .isEqualTo(lines(map(orders, after, before)));
    }

    @Test
    void two_services_can_form_one_application() {
        String services =
                service("canary", "'rollcall/application':'ORDERS'", PORT) + "," + service("orders", "", PORT);

        assertThat(lines(map(
                        services,
                        slice("canary", PORT, pod(1), pod(2)),
                        slice("orders", PORT, pod(1)),
                        slice("deleted", PORT, pod(3)))))
                .isEqualTo("ORDERS/pod-1 http://10.1.0.1:80 UP\nORDERS/pod-2 http://10.1.0.2:80 UP\n");
    }

    @Test
    void a_pod_stays_listed_while_its_slice_has_the_old_name_of_the_port() {
        String renamed = service("orders", "", "{'name':'metrics','port':9100},{'name':'http','port':80}");

        assertThat(lines(map(renamed, slice("orders", PORT, pod(1)))))
                .isEqualTo("ORDERS/pod-1 http://10.1.0.1:80 UP\n");
    }

    @ParameterizedTest
    @CsvSource({
        "application, bank/orders, 1, app has U+002F",
        "application, a, 256, app has 256 characters",
        "metadata.a, \\u0001, 1, XML cannot carry",
        "metadata.a, x, 4096, more than 4096 characters"
    })
    void a_wrong_annotation_omits_only_its_own_service(String name, String value, int times, String reason) {
        String wrong = service("wrong", "'rollcall/" + name + "':'" + value.repeat(times) + "'", PORT);

        var content = map(
                wrong + "," + service("orders", "", PORT), slice("wrong", PORT, pod(2)), slice("orders", PORT, pod(1)));

        assertThat(lines(content)).isEqualTo("ORDERS/pod-1 http://10.1.0.1:80 UP\n");
        assertThat(content.summary()).contains("1, such as wrong (", reason);
    }

    @Test
    void many_short_endpoints_count_towards_the_size_limit() {
        String[] pods = IntStream.range(0, 40).mapToObj(MockApiServer::pod).toArray(String[]::new);

        assertThatThrownBy(() -> map(service("orders", "", PORT), slice("orders", PORT, pods)))
                .hasCauseInstanceOf(TooLargeException.class);
    }

    private static Instance first(MappedServices content) {
        return content.applications().get(0).instances().get(0).instance();
    }

    @Test
    void without_a_ready_pod_those_that_terminate_and_serve_are_up() {
        var content = map(
                service("orders", "", PORT),
                slice(
                        "orders",
                        PORT,
                        pod(1, TERMINATING),
                        pod(2, "'serving':false,'terminating':true"),
                        pod(3, "'ready':false")));

        assertThat(lines(content).lines())
                .containsExactly(
                        "ORDERS/pod-1 http://10.1.0.1:80 UP",
                        "ORDERS/pod-2 http://10.1.0.2:80 OUT_OF_SERVICE",
                        "ORDERS/pod-3 http://10.1.0.3:80 DOWN");
    }

    @Test
    void a_starting_pod_at_the_address_of_a_terminating_one_gets_no_calls() {
        String starting = pod(1, "'ready':false").replace("pod-1", "starting");

        assertThat(lines(map(service("orders", "", PORT), slice("orders", PORT, pod(1, TERMINATING), starting))))
                .isEqualTo("ORDERS/starting http://10.1.0.1:80 DOWN\n");
    }

    @Test
    void a_local_traffic_policy_omits_node_ports_and_a_load_balancer_is_up_while_a_pod_serves() {
        String local = service("orders", "", "{'port':80,'nodePort':30080}")
                .replace("'spec':{", "'spec':{'externalTrafficPolicy':'Local',");
        String balanced = local.replace("'spec'", "'status':{'loadBalancer':{'ingress':[{'hostname':'lb'}]}},'spec'");
        String slices = MockApiServer.page("", pod(1, TERMINATING), pod(2, "'ready':false"));

        var omitted = read(EXTERNAL, list("ServiceList", "", local), slices);
        assertThat(omitted.applications()).isEmpty();
        assertThat(omitted.notes())
                .containsExactly(new ServiceNote(
                        "ORDERS", "orders", "is left out: node port with externalTrafficPolicy: Local"));
        assertThat(lines(read(EXTERNAL, list("ServiceList", "", balanced), slices)))
                .isEqualTo("ORDERS/lb:80 http://lb:80 UP\n");
    }

    @ParameterizedTest
    @CsvSource({
        "https-web, '', https",
        "httpsweb, '', http",
        "web, HTTPS, https",
        "https-web, http, http",
        "https, tcp, https",
        "web, kubernetes.io/wss, https"
    })
    void the_app_protocol_or_else_the_name_makes_a_port_and_its_links_secure(
            String name, String protocol, String scheme) {
        String port = "{'name':'%s','appProtocol':'%s','port':8}".formatted(name, protocol);
        Instance pod = first(map(service("orders", "", port), slice("orders", port, pod(1))));

        assertThat(RecordedLists.url(pod)).isEqualTo(scheme + "://10.1.0.1:8");
        assertThat(pod.links().healthCheckUrl()).isEqualTo(scheme + "://10.1.0.1:8/actuator/health");
    }

    @Test
    void only_a_guess_among_several_ports_is_noted() {
        String ports = "{'name':'grpc','port':9090},{'name':'web','port':80}";
        String slice = slice("orders", ports, pod(1));

        assertThat(map(service("orders", "", ports), slice).notes())
                .map(ServiceNote::says)
                .singleElement()
                .asString()
                .contains("the first one, grpc", "rollcall/port");
        assertThat(map(service("orders", "'rollcall/port':'grpc'", ports), slice)
                        .notes())
                .isEmpty();
        assertThat(map(service("orders", "", ports.replace("web", "http")), slice)
                        .notes())
                .isEmpty();
    }

    @Test
    void a_service_may_set_its_nacos_cluster_and_be_optional_and_another_reserved_name_is_noted() {
        String annotations = "'rollcall/metadata.nacos.cluster':'HZ','rollcall/metadata.rollcall.optional':'true',"
                + "'rollcall/metadata.rollcall.terminating':'true'";
        var content = map(service("orders", annotations, PORT), slice("orders", PORT, pod(1)));

        assertThat(first(content).metadata()).isEqualTo(Map.of("nacos.cluster", "HZ", "rollcall.optional", "true"));
        assertThat(content.notes())
                .map(ServiceNote::says)
                .singleElement()
                .asString()
                .contains("rollcall/metadata.rollcall.terminating, which has no effect");
    }
}
