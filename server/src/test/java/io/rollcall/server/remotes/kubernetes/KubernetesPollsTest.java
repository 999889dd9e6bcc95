package io.rollcall.server.remotes.kubernetes;

import static io.rollcall.server.remotes.kubernetes.MockApiServer.list;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.page;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.service;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.server.feature.ServerReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KubernetesPollsTest {
    private static final ServerAddress SERVER = ServerAddress.parse("https://api.example", "");
    private static final KubernetesSource SOURCE =
            new KubernetesSource(List.of("shop"), List.of(), false, List.of(), Optional.empty(), false);

    private String services = list("ServiceList", "", service("orders", "", "{'port':80}"));
    private String slices = page("", pod(1));
    private int requests;
    private long nanos;

    private final KubernetesPolls polls = new KubernetesPolls(
            server -> new KubernetesReader(
                    server.base(),
                    SOURCE,
                    Optional.empty(),
                    request -> () -> answer(request),
                    () -> nanos,
                    this::sleep,
                    10_000),
            () -> nanos,
            note -> {},
            MappedServices::applications);

    private void sleep(Duration time) {
        nanos += time.toNanos();
    }

    /** A reader of 50 namespaces, at a server that refuses each request whose number is a multiple of {@code period}. */
    private KubernetesReader throttled(int period) {
        List<String> names =
                IntStream.range(0, 50).mapToObj(number -> "team-" + number).toList();
        var source = new KubernetesSource(names, List.of(), false, List.of(), Optional.empty(), false);
        ServerReader.Http busy = request -> () -> {
            ServerReader.Answer usual = answer(request);
            return requests % period == 0
                    ? new ServerReader.Answer(429, Map.of("Retry-After", "1"), new byte[0])
                    : usual;
        };
        requests = 0;
        return new KubernetesReader(SERVER.base(), source, Optional.empty(), busy, () -> nanos, this::sleep, 10_000);
    }

    @Test
    void a_reading_repeats_only_the_requests_that_a_busy_server_has_refused() {
        throttled(20).read();

        assertThat(requests).isEqualTo(105);
        assertThat(Duration.ofNanos(nanos)).hasSeconds(5);
    }

    @Test
    void a_reading_fails_after_it_has_waited_for_half_a_minute() {
        assertThatThrownBy(throttled(1)::read).hasMessageContaining("429");

        assertThat(Duration.ofNanos(nanos)).hasSeconds(30);
    }

    private ServerReader.Answer answer(OutgoingRequest request) {
        requests++;
        String json = (request.uri().getPath().endsWith("/services") ? services : slices)
                .replace("\"continue\"", "\"resourceVersion\":\"" + requests + "\",\"continue\"");
        return new ServerReader.Answer(200, json.getBytes(StandardCharsets.UTF_8));
    }

    private RegistryReply delta() {
        return polls.answer(SERVER, new RegistryRequest.FetchDelta());
    }

    private List<String> fullList() {
        var listed = (RegistryReply.Listed) polls.answer(SERVER, new RegistryRequest.FetchAll());
        return listed.applications().instances().map(each -> each.key().id()).toList();
    }

    @BeforeEach
    void readOnce() {
        assertThat(fullList()).containsExactly("pod-1");
    }

    @Test
    void the_same_items_with_a_new_resource_version_are_an_empty_delta() {
        assertThat(delta()).isEqualTo(new RegistryReply.Listed(new Applications("1", "UP_1_", List.of())));
    }

    @Test
    void a_change_costs_only_one_reading() {
        slices = page("", pod(2));

        assertThat(delta()).isEqualTo(new RegistryReply.Unknown());
        assertThat(fullList()).containsExactly("pod-2");
        assertThat(requests).isEqualTo(4);
    }

    @Test
    void a_late_request_for_the_full_list_gets_a_new_reading() {
        services = services.replace("80", "81");
        assertThat(delta()).isEqualTo(new RegistryReply.Unknown());
        slices = page("", pod(3));
        nanos += Duration.ofSeconds(1).toNanos();

        assertThat(fullList()).containsExactly("pod-3");
    }

    @Test
    void a_page_may_name_the_next_one_after_its_items() {
        String json = "{\"kind\":\"ServiceList\",\"items\":[{}],\"metadata\":{\"continue\":\"more\"}}";

        assertThat(new ListPage(json.getBytes(StandardCharsets.UTF_8), "ServiceList").next())
                .isEqualTo("more");
    }

    @Test
    void fifty_namespaces_take_a_seventh_of_the_round_trips_of_their_requests() {
        List<String> names =
                IntStream.range(0, 50).mapToObj(number -> "team-" + number).toList();
        long roundTrip = Duration.ofMillis(200).toNanos();
        ServerReader.Http slow = request -> {
            long arrival = nanos + roundTrip;
            return () -> {
                nanos = Math.max(nanos, arrival);
                return answer(request);
            };
        };
        var source = new KubernetesSource(names, List.of(), false, List.of(), Optional.empty(), false);
        requests = 0;

        new KubernetesReader(SERVER.base(), source, Optional.empty(), slow, () -> nanos, this::sleep, 10_000).read();

        assertThat(requests).isEqualTo(100);
        assertThat(nanos / roundTrip).isEqualTo(14);
    }
}
