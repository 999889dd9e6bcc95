package io.rollcall.server.remotes.kubernetes;

import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.node.VirtualNode.Link;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.remotes.RemotesFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One remote reads the namespaces {@code bank} and {@code shop}. */
@Tag("system")
class SeveralNamespacesTest {
    @AutoClose
    private final NamespacedApiServer api = new NamespacedApiServer();

    @AutoClose
    private final VirtualCluster cluster;

    SeveralNamespacesTest(@TempDir Path folder) throws IOException {
        api.put("bank", "pay", pod(1));
        api.put("shop", "orders", pod(2));
        cluster = new VirtualCluster(folder, 2)
                .set(api.setting("bank,shop"), "fallback=public=+pods spare", "remotes-keep=2m");
        cluster.members().forEach(member -> member.linkToRemotes(Link.OPEN));
    }

    private void pass(int seconds) {
        cluster.time.pass(Duration.ofSeconds(seconds));
    }

    private void assertOffered(String... ids) {
        for (LocalNode node : cluster.nodes()) {
            assertThat(node.json("/eureka/apps").findParents("instanceId"))
                    .filteredOn(each -> each.path("status").asText().equals("UP"))
                    .map(each -> each.path("instanceId").asText())
                    .containsExactlyInAnyOrder(ids);
        }
    }

    private RemoteReport report() {
        return cluster.node("a").node.report().remotes().get(0);
    }

    private void restartAfter(Duration downtime) {
        cluster.members().forEach(VirtualNode::stop);
        cluster.time.pass(downtime);
        cluster.start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bank,shop", "*"})
    void services_with_the_same_name_form_one_application_and_lose_no_pod(String namespaces) {
        api.put("bank", "orders", pod(2).replace("10.1.", "10.2."), pod(3));
        cluster.set(api.setting(namespaces)).start();

        assertOffered("pod-1", "pod-2.bank", "pod-2.shop", "pod-3");
        assertThat(CommandRun.at(cluster.node("a"), "doctor").out())
                .containsIgnoringWhitespaces("shop/orders of remote pods shares its calls with bank/orders");
    }

    @Test
    void a_refused_namespace_keeps_its_pods_for_remotes_keep_despite_a_restart_and_the_other_stays_current() {
        cluster.start();
        api.forbid("bank");
        api.put("shop", "orders", pod(3));
        pass(30);
        assertOffered("pod-1", "pod-3");
        assertThat(report().failure()).contains("except bank: it responds with 403");

        restartAfter(Duration.ofSeconds(30));
        pass(10);
        assertOffered("pod-1", "pod-3");

        pass(60);
        assertOffered("pod-3");
        assertThat(report().readMillisAgo()).isGreaterThan(120_000);
        assertThat(cluster.node("a").get("/metrics").text())
                .contains(
                        "registry_remote_up{remote=\"pods\"} 0",
                        "registry_remote_joined_keep_seconds{remote=\"pods\"} 120")
                .containsPattern("registry_application_verdict.*PAY.*unavailable.* 1");

        api.put("bank", "pay", pod(4));
        pass(6);
        assertOffered("pod-3", "pod-4");
        assertThat(report().failure()).isNull();
        assertThat(report().readMillisAgo()).isLessThan(6_000);
    }

    @Test
    void why_names_the_refused_namespace_for_an_application_without_instances() {
        api.forbid("bank");
        cluster.start();
        pass(10);

        assertThat(CommandRun.at(cluster.node("a"), "why", "pay").out())
                .containsIgnoringWhitespaces("except bank: it responds with 403");
    }

    @Test
    void only_the_applications_of_a_refused_namespace_fail_over_also_at_a_node_that_copies_a_peer() {
        cluster.member("b").linkToRemotes(Link.CUT);
        cluster.start();
        for (String name : List.of("PAY", "ORDERS")) {
            cluster.node("a").register(Backends.in("spare", Backends.at(name, "spare", "10.9.0.1", 80)));
        }
        api.forbid("bank");
        pass(8);
        assertOffered("pod-1", "pod-2");

        pass(12);
        assertOffered("spare", "pod-2");
    }

    @Test
    void a_deleted_namespace_offers_neither_terminating_pods_nor_those_of_a_moved_service() {
        api.put("bank", "cards", pod(3, "'terminating':true"));
        cluster.start();
        assertOffered("pod-1", "pod-2", "pod-3");

        api.forbid("bank");
        api.put("shop", "pay", pod(4));
        pass(6);
        assertOffered("pod-2", "pod-4");
    }

    @Test
    void doctor_reports_a_namespace_that_was_never_readable() {
        assertThat(new RemotesFeature(NacosReader::new)
                        .examine(Features.config(LocalNode.settings(api.setting("shop,typo")))))
                .map(Finding::what)
                .singleElement()
                .asString()
                .contains("Remote pods cannot be read", "except typo");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 23})
    void a_saved_copy_lasts_a_day_by_default_and_hides_no_registration_at_a_reused_address(int hours) {
        api.put("shop", "orders", pod(2), pod(3, "'terminating':true"));
        cluster.members().forEach(member -> member.unset("remotes-keep"));
        cluster.start();
        cluster.members().forEach(member -> member.linkToRemotes(Link.CUT));

        restartAfter(Duration.ofHours(hours));
        cluster.node("a").register(Backends.at("ORDERS", "new", "10.1.0.3", 80));
        pass(1);
        assertOffered("pod-1", "pod-2", "new");

        restartAfter(Duration.ofHours(25L - hours));
        assertOffered();
    }

    @Test
    void a_registration_follows_its_pod_until_no_node_reads_the_api_server() {
        api.put("shop", "orders", pod(2), pod(3, "'terminating':true"));
        cluster.member("b").linkToRemotes(Link.CUT);
        cluster.start().node("a").register(Backends.at("ORDERS", "registered", "10.1.0.3", 80));
        pass(3);
        assertOffered("pod-1", "pod-2");

        cluster.member("a").linkToRemotes(Link.CUT);
        pass(20);
        assertOffered("pod-1", "pod-2", "registered");
    }

    @Test
    void why_names_the_pod_as_the_reason_for_a_hidden_registration() {
        api.put("shop", "orders", pod(2), pod(3, "'ready':false"));
        LocalNode node = cluster.start().node("a");
        node.register(Backends.at("ORDERS", "ready", "10.1.0.2", 80));
        node.register(Backends.at("ORDERS", "failing", "10.1.0.3", 80));
        pass(1);

        assertThat(CommandRun.at(node, "why", "orders", "ready").out()).contains("callers see it as up");
        assertThat(CommandRun.at(node, "why", "orders", "failing").out())
                .containsIgnoringWhitespaces("because its pod terminates or is not ready");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'ready':false", "'terminating':true"})
    void the_pods_of_a_refused_namespace_get_the_calls_while_no_other_pod_is_ready(String conditions) {
        api.put("shop", "pay", pod(4));
        cluster.start();
        api.forbid("bank");
        pass(20);
        assertOffered("pod-2", "pod-4");
        assertThat(cluster.node("a").get("/api/v1/applications/pay/verdict").text())
                .contains("1 of 2 up, 1 in a stale copy");

        restartAfter(Duration.ofSeconds(1));
        api.put("shop", "pay", pod(4, conditions));
        pass(10);
        assertOffered("pod-1", "pod-2");

        cluster.node("a").register(Backends.in("spare", Backends.at("PAY", "spare", "10.9.0.1", 80)));
        api.put("shop", "pay", pod(4));
        pass(10);
        assertOffered("pod-2", "pod-4");
    }
}
