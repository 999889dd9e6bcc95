package io.rollcall.server.cli.why;

import static io.rollcall.server.cli.why.Machines.register;
import static io.rollcall.server.cli.why.Machines.renew;
import static io.rollcall.server.cli.why.Machines.shop;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.http.TestProofs;
import io.rollcall.testkit.RawRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code why}, the page and {@code doctor} say about addresses, without a setting. */
@Tag("system")
class ExplainedAddressesTest {
    private static final Instance FIRST = shop("s", "one.example", "10.0.3.7");
    private static final Instance SECOND = shop("s", "two.example", "10.0.3.8");
    private static final String RIVALS = "10.0.3.7 (as one.example) and 10.0.3.8 (as two.example)";

    @AutoClose
    private final LocalNode node = new LocalNode("name=a");

    /** Returns the output of {@code why}, after checking that the page says the same. */
    private static String why(LocalNode at) {
        JsonNode story = at.json("/page/story?app=SHOP&id=s");
        JsonNode printed = CommandRun.at(at, "why", "SHOP", "s", "--json").json();
        assertThat(printed.path("address")).isEqualTo(story.path("address"));
        assertThat(printed.path("cause")).isEqualTo(story.path("cause"));
        return CommandRun.at(at, "why", "SHOP", "s").out();
    }

    private static List<String> notes(LocalNode... nodes) {
        String urls = Stream.of(nodes).map(LocalNode::url).collect(Collectors.joining(","));
        return CommandRun.of("doctor", "--json", "--at", urls).json().findValuesAsText("what").stream()
                .filter(what -> what.contains("SHOP"))
                .toList();
    }

    @Test
    void why_names_a_container_id_the_address_of_each_caller_and_the_setting() {
        register(node, "10.0.3.7", shop("s", "3f2a9c1b7d4e", "172.17.0.2").withSecurePort(new Port(8_443, true)));

        assertThat(why(node).lines())
                .startsWith(
                        "SHOP s is listed, and callers see it as up, as the instance says itself. But calls may fail: its"
                                + " host name 3f2a9c1b7d4e looks like a container id.",
                        "If they do, set eureka.instance.ip-address to an address that callers reach, and"
                                + " eureka.instance.prefer-ip-address=true. The starter also has both below"
                                + " spring.cloud.rollcall.instance.",
                        "How callers reach it:",
                        "- Spring with Eureka's client or Rollcall's starter calls 3f2a9c1b7d4e:8443, which looks like a"
                                + " container id.",
                        "- Nacos, DNS and the Consul catalog give 172.17.0.2:8080, which looks like an address inside Docker.",
                        "- It registered from 10.0.3.7.",
                        "At node a now:");
    }

    @ParameterizedTest
    @CsvSource({
        "localhost,    10.0.3.7,     10.0.3.7,   localhost",
        "shop.example, 127.0.1.1,    10.0.3.7,   127.0.1.1",
        "0.0.0.0,      0.0.0.0,      10.0.3.7,   0.0.0.0",
        "[::1],        ::1,          fd00::7,    [::1]",
        "shop.example, fe80::1%eth0, 10.0.3.7,   fe80::1%eth0",
        "169.254.3.4,  169.254.3.4,  10.0.3.7,   169.254.3.4",
        "localhost,    127.0.0.1,    ::1,",
        "169.254.3.4,  169.254.3.4,  127.0.0.1,",
        "3f2a9c1b7d4e, 172.18.0.5,   172.18.0.5,",
        "shop.example, 10.0.3.7,     192.0.2.1,"
    })
    void a_local_address_is_noted_only_from_another_machine(
            String host, String ip, String source, @Nullable String noted) {
        register(node, source, shop("s", host, ip));

        if (noted == null) {
            assertThat(notes(node)).isEmpty();
            assertThat(why(node)).doesNotContain("calls may fail");
        } else {
            assertThat(notes(node))
                    .singleElement()
                    .asString()
                    .contains("loopback or link-local", "SHOP s (" + noted + " from ");
            assertThat(node.json("/page/findings").findValuesAsText("what")).containsAll(notes(node));
            assertThat(why(node)).contains("calls may fail: it registered " + noted);
        }
    }

    @Test
    void a_fleet_behind_two_proxies_gets_no_note() {
        for (String proxy : List.of("192.0.2.1", "192.0.2.2", "192.0.2.1")) {
            register(node, proxy, FIRST);
            register(node, proxy, shop("t", "two.example", "10.0.3.8"));
        }

        assertThat(notes(node)).isEmpty();
        assertThat(why(node)).contains("It registered from 192.0.2.1.").doesNotContain("calls may fail");
    }

    @Test
    void an_id_that_moves_is_noted_only_while_its_first_machine_still_renews() {
        Instance first = register(node, "10.0.3.7", FIRST);
        Instance second = register(node, "10.0.3.8", SECOND);
        renew(node, "10.0.3.8", second);
        assertThat(notes(node)).isEmpty();

        renew(node, "10.0.3.7", first);
        assertThat(notes(node)).singleElement().asString().endsWith("SHOP s from " + RIVALS + ".");
        assertThat(why(node)).contains("two machines use its id, " + RIVALS, "its own eureka.instance.instance-id");

        for (int minute = 0; minute <= 60; minute++) {
            node.pass(Duration.ofMinutes(1));
            renew(node, "10.0.3.8", second);
        }
        assertThat(notes(node)).isEmpty();
    }

    @Test
    void an_id_that_returns_after_a_cancellation_has_no_rival() {
        register(node, "10.0.3.7", FIRST);
        node.cancel(FIRST.key());
        register(node, "10.0.3.8", SECOND);
        node.cancel(FIRST.key());
        register(node, "10.0.3.7", FIRST);

        assertThat(notes(node)).isEmpty();
    }

    @Test
    void two_docker_hosts_with_the_same_address_are_noted() {
        Instance nacos = shop("s", "172.17.0.2", "172.17.0.2").withMetadata(Map.of("rollcall.protocol", "nacos"));
        register(node, "10.0.3.7", nacos);
        assertThat(notes(node)).isEmpty();

        register(node, "10.0.3.8", nacos);

        assertThat(notes(node))
                .singleElement()
                .asString()
                .contains("10.0.3.7 (as 172.17.0.2) and 10.0.3.8 (as 172.17.0.2)");
        assertThat(why(node)).contains("On each machine, set spring.cloud.nacos.discovery.ip");
    }

    @Test
    void any_node_explains_what_happened_at_the_others(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3)
                .set("addresses.allow=public=10.0.0.0/16")
                .start()) {
            LocalNode a = cluster.node("a");
            LocalNode b = cluster.node("b");
            LocalNode c = cluster.node("c");
            register(a, "10.0.3.7", FIRST);
            register(b, "10.0.3.8", SECOND);
            register(a, "10.0.3.7", FIRST);
            register(b, "192.0.2.9", shop("laptop", "laptop", "192.0.2.9"));
            cluster.settle();

            assertThat(why(c))
                    .contains(
                            "moved to node b: it registered there",
                            "It registered from 10.0.3.7.",
                            "two machines use its id, " + RIVALS);
            assertThat(notes(a, b, c)).singleElement().asString().contains(RIVALS);
            assertThat(CommandRun.at(c, "why", "SHOP").out()).containsOnlyOnce("at b: laptop was rejected");
            assertThat(CommandRun.of("why", "SHOP", "laptop", "--at", c.url() + "," + b.url())
                            .expect(1)
                            .out())
                    .containsOnlyOnce("at b: was rejected")
                    .doesNotContain("Not asked");
        }
    }

    @Test
    void a_reader_sees_no_source(@TempDir Path folder) {
        try (LocalNode secured = new AccessList(folder).add("team", "read").node("access.anonymous=all")) {
            register(secured, "10.0.3.7", shop("s", "localhost", "127.0.0.1"));
            String url = secured.url().replace("//", "//team:" + AccessList.secret("team") + "@");

            assertThat(CommandRun.of("why", "SHOP", "s", "--at", url).out())
                    .contains("Only the roles operate and admin see")
                    .doesNotContain("10.0.3.7");
            assertThat(CommandRun.of("doctor", "--at", url).out())
                    .contains("Some addresses were not checked")
                    .doesNotContain("10.0.3.7");
            assertThat(secured.get("/page/findings", "Authorization", AccessList.basic("team"))
                            .text())
                    .doesNotContain("10.0.3.7");
        }
    }

    @Test
    void an_instance_that_a_fallback_hides_is_not_called_listed() {
        try (LocalNode borrowing = new LocalNode("fallback=public=shared")) {
            borrowing.register(FIRST.withStatus(InstanceStatus.DOWN));
            assertThat(why(borrowing)).startsWith("SHOP s receives no traffic from most clients, because it is down");

            borrowing.register(new Namespace("shared").stored(shop("t", "two.example", "10.0.3.8")));

            assertThat(why(borrowing))
                    .startsWith("SHOP s is hidden, and callers get the instances of shared instead. It is down");
            assertThat(CommandRun.at(borrowing, "why", "SHOP", "t").out()).startsWith("SHOP t is listed");
        }
    }

    @Test
    void an_operator_sees_no_source_in_a_namespace_that_it_only_reads(@TempDir Path folder) throws Exception {
        try (TestProofs proofs = new TestProofs(folder).permit("alice", "read").permit("alice", "operate@dev");
                LocalNode secured = proofs.node("access.anonymous=all").start()) {
            register(secured, "10.0.3.7", shop("s", "localhost", "127.0.0.1"));
            var alice = proofs.client(secured, TestProofs.Kind.SIGN_IN, "alice");

            for (String path : List.of("/ns/dev/api/v1/addresses", "/ns/dev/page/findings")) {
                assertThat(secured.get(path).text()).contains("10.0.3.7");
                assertThat(alice.apply(RawRequest.of("GET", path)).expect(200).text())
                        .doesNotContain("10.0.3.7");
            }
        }
    }
}
