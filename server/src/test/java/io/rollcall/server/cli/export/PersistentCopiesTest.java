package io.rollcall.server.cli.export;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.client.internal.net.OutgoingRequest;
import io.rollcall.server.api.Documents;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosHttp;
import io.rollcall.server.protocol.nacos.servers.NacosOpenApi;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Writes to a Nacos 2 in memory, with one service. As at the real server, its list lags behind its writes. */
class PersistentCopiesTest {
    private static final ServiceName DB = new ServiceName("", "db");

    private final Map<Integer, NacosInstance> stored = new TreeMap<>();
    private List<NacosInstance> listed = List.of();
    private final List<String> writes = new ArrayList<>();
    private final Set<String> silentServers = new HashSet<>();
    private final Set<String> leaderlessServers = new HashSet<>();
    private int refusedPort;
    private boolean deniesWrites;
    private long nanos;
    private final PersistentCopies export =
            new PersistentCopies(List.of(server("a"), server("b")), () -> List.of(DB), () -> nanos);

    private NacosOpenApi server(String name) {
        var source =
                new ServerReader.Source(URI.create("http://127.0.0.1/nacos/"), Optional.empty(), "public", List.of());
        return new NacosOpenApi(new NacosHttp(request -> () -> answer(name, request), source), "public");
    }

    private ServerReader.Answer answer(String server, OutgoingRequest request) {
        if (silentServers.contains(server)) {
            throw new CommandFailedException("no response");
        }
        if (request.uri().getPath().endsWith("/list")) {
            JsonNode hosts = Documents.tree(
                    listed.stream().filter(NacosInstance::enabled).toList());
            if (listed.stream().noneMatch(NacosInstance::healthy)) {
                // The protection threshold is reached.
                hosts.forEach(host -> ((ObjectNode) host).put("healthy", true));
            }
            return answer(200, Map.of("hosts", hosts));
        }
        if (request.method().equals("GET")) {
            JsonNode hosts = Documents.tree(listed);
            hosts.forEach(host -> ((ObjectNode) host).set("valid", ((ObjectNode) host).remove("healthy")));
            return answer(
                    200,
                    List.of(Map.of(
                            "serviceName",
                            "db",
                            "groupName",
                            DB.group(),
                            "clusterMap",
                            Map.of("DEFAULT", Map.of("hosts", hosts)))));
        }
        boolean isPost = request.method().equals("POST");
        String form = isPost
                ? new String(Objects.requireNonNull(request.body()), StandardCharsets.UTF_8)
                : request.uri().getRawQuery();
        NacosInstance instance = NacosJson.read(Fields.of(Stream.of(form.split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(
                        pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)))));
        writes.add(request.method() + " " + instance.port());
        if (deniesWrites) {
            return answer(403, "authorization failed!");
        }
        if (instance.port() == refusedPort || leaderlessServers.contains(server)) {
            return answer(500, "no");
        }
        stored.compute(instance.port(), (port, old) -> isPost ? instance : null);
        return answer(200, "ok");
    }

    private static ServerReader.Answer answer(int status, Object body) {
        return new ServerReader.Answer(status, Documents.tree(body).toString().getBytes(StandardCharsets.UTF_8));
    }

    private static NacosInstance original(int port) {
        return new NacosInstance("10.0.0.1", port, "", 1, true, true, false, Map.of());
    }

    private static NacosInstance entry(int port) {
        return CopyMark.copyOf(original(port));
    }

    private static NacosInstance copy(int port) {
        return CopyMark.followed(entry(port));
    }

    private void atNacos(NacosInstance... instances) {
        Stream.of(instances).forEach(instance -> stored.put(instance.port(), instance));
        listed = List.copyOf(stored.values());
    }

    private void want(NacosInstance... entries) {
        export.want(Map.of(DB, List.of(entries)));
        export.work();
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            nanos += Duration.ofSeconds(1).toNanos();
            listed = List.copyOf(stored.values());
            export.work();
        }
    }

    @Test
    void originals_stay_and_a_copy_follows_when_one_leaves() {
        atNacos(original(1), original(2).disabled());
        want(entry(1), entry(2), entry(3));
        pass(100);
        assertThat(writes).containsExactly("POST 3");
        assertThat(export.status().line())
                .isEqualTo("3 instances of 1 service: 1 copied; 2 registered at Nacos itself");

        stored.remove(1);
        pass(5);
        assertThat(stored.values()).containsExactly(copy(1), original(2).disabled(), copy(3));

        want();
        pass(1);
        assertThat(stored.values()).containsExactly(original(2).disabled());
    }

    @Test
    void a_process_that_has_just_replaced_its_copy_is_not_removed() {
        want(entry(1));
        pass(10);

        stored.put(1, original(1));
        want();
        pass(100);

        assertThat(stored.values()).containsExactly(original(1));
    }

    @Test
    void a_copy_is_removed_although_nacos_did_not_list_it_when_its_entry_went() {
        want(entry(1));
        want();
        pass(1);

        assertThat(writes).containsExactly("POST 1", "DELETE 1");
    }

    @Test
    void an_unhealthy_entry_has_a_disabled_copy_until_it_recovers_or_goes() {
        want(entry(1).unhealthy(), entry(2).unhealthy());
        pass(100);
        assertThat(writes).containsExactly("POST 1", "POST 2");
        assertThat(stored.values()).extracting(NacosInstance::enabled).containsExactly(false, false);

        want(entry(1));
        pass(1);
        assertThat(stored.values()).containsExactly(copy(1));
    }

    @Test
    void the_copy_of_an_unhealthy_entry_is_removed_if_an_operator_has_enabled_its_address() {
        want(entry(1).unhealthy());
        atNacos(copy(1));

        pass(100);
        assertThat(writes).containsExactly("POST 1", "DELETE 1");

        want(entry(1));
        pass(1);
        assertThat(stored.values()).containsExactly(copy(1));
    }

    @Test
    void an_update_keeps_the_result_of_the_check_at_nacos() {
        atNacos(original(2));
        atNacos(copy(1).withMetadata(Map.of(CopyMark.KEY, "follow", "v", "1")).unhealthy());

        want(entry(1));

        assertThat(stored.values()).containsExactly(copy(1).unhealthy(), original(2));
    }

    @Test
    void a_new_export_removes_the_copy_of_a_drained_entry_but_not_a_process_that_inherits_its_mark() {
        atNacos(copy(1));
        want(entry(1).disabled());
        pass(1);
        assertThat(stored).isEmpty();

        atNacos(copy(1));
        want();
        pass(100);
        assertThat(stored).containsOnlyKeys(1);
    }

    @Test
    void a_new_export_removes_dead_leftovers_names_healthy_ones_and_keeps_the_copies_of_a_single_run() {
        atNacos(copy(1).unhealthy(), copy(2), entry(3).unhealthy());

        pass(65);

        assertThat(writes).containsExactly("DELETE 1");
        assertThat(export.status().problems())
                .singleElement()
                .asString()
                .startsWith("db: 10.0.0.1:2: Nacos still lists a copy");
    }

    @Test
    void a_dead_leftover_is_removed_although_the_protection_threshold_lists_it_as_healthy() {
        atNacos(copy(1).unhealthy());

        pass(65);

        assertThat(stored).isEmpty();
    }

    @Test
    void only_an_export_with_a_current_list_restores_a_copy() {
        want(entry(1));
        export.pauseIf(true);
        stored.clear();
        pass(100);
        assertThat(stored).isEmpty();

        export.pauseIf(false);
        pass(1);
        assertThat(stored).containsOnlyKeys(1);
    }

    @Test
    void a_refused_copy_is_named_and_keeps_no_other_copy_out() {
        refusedPort = 1;
        want(IntStream.rangeClosed(1, 250).mapToObj(PersistentCopiesTest::entry).toArray(NacosInstance[]::new));
        pass(3);

        assertThat(stored).hasSize(249);
        assertThat(export.status().problems())
                .containsExactly("db: 10.0.0.1:1: Nacos responds with 500. It says: \"no\"");
    }

    @Test
    void a_service_with_ephemeral_instances_is_named_and_gets_no_copy() {
        atNacos(new NacosInstance("10.0.0.1", 2, "", 1, true, true, true, Map.of()));

        want(entry(1));

        assertThat(writes).isEmpty();
        assertThat(export.status().problems()).singleElement().asString().contains("Nacos allows one mode");
    }

    @Test
    void a_removal_outlasts_an_outage_and_uses_the_server_that_answers() {
        want(entry(1));
        silentServers.addAll(List.of("a", "b"));
        want();
        pass(100);
        assertThat(export.status().problems()).containsExactly("db: no response");

        silentServers.remove("b");
        pass(10);
        assertThat(stored).isEmpty();
    }

    @Test
    void a_refused_write_is_repeated_at_the_next_server() {
        leaderlessServers.add("a");
        want(entry(1));
        pass(7);

        assertThat(export.status().line()).isEqualTo("1 instance of 1 service: 1 copied");
    }

    @Test
    void a_denied_service_keeps_its_ephemeral_copies_and_gets_persistent_ones_if_nacos_lists_none() {
        deniesWrites = true;
        want(entry(1));
        atNacos(entry(1).asEphemeral());
        deniesWrites = false;
        pass(90);
        assertThat(export.denied()).containsExactly(DB);
        assertThat(writes).containsExactly("POST 1");

        stored.clear();
        pass(30);

        assertThat(export.denied()).isEmpty();
        assertThat(stored.values()).containsExactly(copy(1));
    }

    @Test
    void a_service_with_persistent_copies_keeps_its_mode_and_its_removals_during_a_denial() {
        want(entry(1));
        pass(2);
        deniesWrites = true;
        want(entry(2));
        pass(10);
        assertThat(export.denied()).isEmpty();
        assertThat(export.status().problems()).singleElement().asString().contains("403");

        deniesWrites = false;
        pass(10);

        assertThat(stored.values()).containsExactly(copy(2));
    }
}
