package io.rollcall.client.internal.servers;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.Backoff;
import io.rollcall.client.ClientRig;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.ScriptedServers;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.LeaseTerms;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which server is called, and how long a failed server is avoided. */
class FailoverTest {
    private static final RegistryReply ACCEPTED = new RegistryReply.Accepted();
    private static final RegistryReply DOWN = new RegistryReply.Unreachable("refused");

    private final ClientRig rig = rig(3);
    private final String home = hosts(rig).get(0);

    private static ClientSettings.Builder settings() {
        return ClientSettings.builder()
                .zone("east")
                .serverOfZone("west", "http://west-1/eureka/")
                .serverOfZone("east", "http://east-1/eureka/")
                .serverOfZone("east", "http://east-2/eureka/")
                .instance(up("SHOP", "shop-1").withLease(new LeaseTerms(10, 30)))
                .withoutLookUp();
    }

    private static ClientRig rig(long seed) {
        return new ClientRig(
                settings(),
                servers -> List.of("west-1", "east-1", "east-2").forEach(host -> servers.answer(host, ACCEPTED)),
                seed);
    }

    private static List<String> hosts(ClientRig rig) {
        return rig.servers.takeAsked().stream().map(ScriptedServers.Asked::host).toList();
    }

    private static String other(String east) {
        return east.equals("east-1") ? "east-2" : "east-1";
    }

    @Test
    void clients_spread_over_the_servers_of_their_own_zone() {
        Map<String, Integer> firsts = new HashMap<>();
        for (long seed = 0; seed < 200; seed++) {
            firsts.merge(hosts(rig(seed)).get(0), 1, Integer::sum);
        }
        assertThat(firsts).containsOnlyKeys("east-1", "east-2");
        assertThat(firsts.get("east-1")).isBetween(60, 140);
    }

    @Test
    void a_client_stays_with_a_working_server() {
        rig.advance(Duration.ofMinutes(10));
        assertThat(hosts(rig)).hasSize(60).containsOnly(home);
    }

    @Test
    void after_a_failure_the_next_server_is_asked_at_once_own_zone_first() {
        rig.servers.answer(home, DOWN);

        rig.advance(Duration.ofSeconds(10));
        assertThat(hosts(rig)).containsExactly(home, other(home));

        rig.servers.answer(other(home), DOWN);
        rig.advance(Duration.ofSeconds(10));
        List<String> asked = hosts(rig);
        assertThat(asked.get(asked.size() - 1)).isEqualTo("west-1");
        assertThat(rig.client.counts().failovers()).isGreaterThanOrEqualTo(2);
    }

    @Test
    void a_failed_server_is_avoided_longer_each_time() {
        rig.servers.answer(home, DOWN);

        rig.advance(Duration.ofHours(2));

        // A call every 10 s for two hours makes 720. In quarantine for up to 5 min, the first server gets few of them.
        long tries = hosts(rig).stream().filter(home::equals).count();
        assertThat(tries).isBetween(20L, 60L);
    }

    @Test
    void the_backoff_doubles_up_to_its_limit_and_has_jitter() {
        Backoff backoff = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(5));
        SplittableRandom random = new SplittableRandom(1);
        long[] whole = {5, 10, 20, 40, 80, 160, 300, 300};
        for (int failures = 1; failures <= whole.length; failures++) {
            long most = Duration.ofSeconds(whole[failures - 1]).toNanos();
            long least = Long.MAX_VALUE;
            long greatest = 0;
            for (int i = 0; i < 200; i++) {
                long wait = Delays.after(backoff, failures, random).toNanos();
                least = Math.min(least, wait);
                greatest = Math.max(greatest, wait);
            }
            assertThat(least).isBetween(most / 2, most * 6 / 10);
            assertThat(greatest).isBetween(most * 9 / 10, most);
        }
    }

    @Test
    void a_client_returns_to_its_preferred_server() {
        rig.servers.answer(home, DOWN);
        rig.servers.answer(other(home), DOWN);
        rig.advance(Duration.ofSeconds(60));
        assertThat(hosts(rig)).contains("west-1");

        rig.servers.answer(home, ACCEPTED);
        rig.advance(Duration.ofMinutes(6));
        hosts(rig);
        rig.advance(Duration.ofMinutes(1));
        assertThat(hosts(rig)).containsOnly(home);
    }

    @Test
    void servers_in_quarantine_are_tried_once_per_request_if_there_is_no_other() {
        ClientRig cutOff = new ClientRig(settings(), servers -> {}, 3);
        assertThat(hosts(cutOff)).containsExactlyInAnyOrder("west-1", "east-1", "east-2");

        cutOff.advance(Duration.ofSeconds(1));
        assertThat(hosts(cutOff)).containsExactlyInAnyOrder("west-1", "east-1", "east-2");
    }

    @Test
    void the_server_whose_quarantine_ends_first_is_tried_first() {
        List<ServerAddress> given = List.of(
                ServerAddress.parse("http://a/", ""),
                ServerAddress.parse("http://b/", ""),
                ServerAddress.parse("http://c/", ""));
        ServerList servers = new ServerList(
                given, "", new Backoff(Duration.ofSeconds(8), Duration.ofMinutes(5)), new SplittableRandom(1));
        List<ServerAddress> order = servers.inOrder(0);
        // In quarantine until 8 to 16 s, 4 to 8 s, and 24 to 28 s.
        servers.failed(order.get(0), 0);
        servers.failed(order.get(0), 0);
        servers.failed(order.get(1), 0);
        servers.failed(order.get(2), Duration.ofSeconds(20).toNanos());

        assertThat(servers.inOrder(Duration.ofSeconds(1).toNanos()))
                .containsExactly(order.get(1), order.get(0), order.get(2));
    }

    @Test
    void a_success_resets_earlier_failures() {
        ServerAddress one = ServerAddress.parse("http://a/", "");
        ServerList servers = new ServerList(
                List.of(one), "", new Backoff(Duration.ofSeconds(8), Duration.ofMinutes(5)), new SplittableRandom(1));
        assertThat(servers.failed(one, 0).failures()).isEqualTo(1);
        assertThat(servers.failed(one, 0).failures()).isEqualTo(2);
        assertThat(servers.succeeded(one)).isTrue();
        assertThat(servers.succeeded(one)).isFalse();
        assertThat(servers.failed(one, 0).failures()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 401, 403, 429, 500, 503})
    void a_refused_request_is_sent_to_the_next_server(int status) {
        rig.servers.answer(home, new RegistryReply.Refused(status));
        rig.advance(Duration.ofSeconds(10));
        assertThat(hosts(rig)).containsExactly(home, other(home));
    }

    @Test
    void an_unknown_lease_is_not_a_server_failure() {
        rig.servers.acceptAllBut(home, RegistryRequest.Renew.class, new RegistryReply.Unknown());

        rig.advance(Duration.ofSeconds(10));

        assertThat(hosts(rig)).containsExactly(home, home);
    }

    @Test
    void a_wrong_base_url_is_a_server_failure() {
        ClientRig misled = new ClientRig(
                ClientSettings.builder().server("http://a/wrong/").server("http://b/eureka/"), servers -> {
                    servers.answer("a", new RegistryReply.Unknown());
                    servers.list("b", up("ORDERS", "o-1"));
                });

        misled.advance(Duration.ofSeconds(1));

        assertThat(misled.client.application("ORDERS")).hasSize(1);
    }
}
