package io.rollcall.server.remotes.kubernetes;

import static io.rollcall.server.remotes.kubernetes.MockApiServer.list;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.service;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.slice;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Application;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.TooLargeException;
import io.rollcall.server.feature.ServerReader;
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

    private static ServerReader.Content read(KubernetesSource source, String services, String slices) {
        ServerReader.Http http = request -> () -> new ServerReader.Answer(
                200,
                (request.uri().getPath().endsWith("/services") ? services : slices).getBytes(StandardCharsets.UTF_8));
        return new KubernetesReader(URI.create("https://api.example/"), source, Optional.empty(), http, () -> 0, 10_000)
                .read()
                .content()
                .get();
    }

    private static ServerReader.Content recorded(KubernetesSource source) throws IOException {
        return read(
                source,
                Files.readString(RecordedLists.FOLDER.resolve("services.json")),
                Files.readString(RecordedLists.FOLDER.resolve("endpointslices.json")));
    }

    private static ServerReader.Content map(String services, String... slices) {
        return read(PODS, list("ServiceList", "", services), list("EndpointSliceList", "", slices));
    }

    private static String lines(ServerReader.Content content) {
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
                .map(RegisteredInstance::instance)
                .contains(
                        Instance.of("Pay_Ments", "one", "10.1.0.4", "10.1.0.4", new Port(9090, true))
                                .withMetadata(Map.of("version", "v2", "zone", "west")),
                        Instance.of("orders", "orders-a", "10.1.0.1", "10.1.0.1", new Port(8080, true))
                                .withMetadata(Map.of("zone", "east")));
    }

    @Test
    void the_note_counts_the_omitted_services_by_reason() throws IOException {
        assertThat(KubernetesReader.note(recorded(PODS)))
                .isEqualTo(
                        "Services that are left out: 5, such as alias (ExternalName), portless and 1 more (no TCP port),"
                                + " mistyped (no TCP port with the name in rollcall/port), untargeted (no pod with the target port).");
        assertThat(KubernetesReader.note(map(service("manual", "", PORT)))).endsWith("manual (no EndpointSlice).");
    }

    @Test
    void external_addresses_are_load_balancers_or_else_node_ports() throws IOException {
        var content = recorded(new KubernetesSource(
                List.of("shop"), List.of(), true, List.of("n1", "fd02::1"), Optional.empty(), false));

        assertThat(lines(content))
                .isEqualTo(
                        """
                        IDLE/[fd02::1]:30080 http://[fd02::1]:30080 DOWN
                        IDLE/n1:30080 http://n1:30080 DOWN
                        ORDERS/192.0.2.1:80 http://192.0.2.1:80 UP
                        ORDERS/orders.example:80 http://orders.example:80 UP
                        SECURE/[fd02::1]:30043 https://[fd02::1]:30043 UP
                        SECURE/n1:30043 https://n1:30043 UP
                        """);
        assertThat(KubernetesReader.note(content)).contains("annotated and 6 more (no external address)");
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
        assertThat(KubernetesReader.note(content)).contains("1, such as wrong (", reason);
    }

    @Test
    void many_short_endpoints_count_towards_the_size_limit() {
        String[] pods = IntStream.range(0, 40).mapToObj(MockApiServer::pod).toArray(String[]::new);

        assertThatThrownBy(() -> map(service("orders", "", PORT), slice("orders", PORT, pods)))
                .hasCauseInstanceOf(TooLargeException.class);
    }
}
