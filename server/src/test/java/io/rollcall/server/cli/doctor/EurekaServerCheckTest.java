package io.rollcall.server.cli.doctor;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.notFound;
import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.cli.PatientMock;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EurekaServerCheckTest {
    private static EurekaServerCheck check(String url) {
        return new EurekaServerCheck(
                config("eureka-peers=" + url),
                List.of(new PeerAddress(url)),
                new RegistryHttp(Eventually.PATIENCE, Eventually.PATIENCE, Optional.empty()));
    }

    @Test
    void a_node_in_place_of_a_eureka_server_is_found_also_if_it_is_secured(@TempDir Path folder) {
        try (LocalNode open = new LocalNode();
                LocalNode secured = new LocalNode("access.file="
                        + new AccessList(folder).add("ops", "operate").path())) {
            for (LocalNode node : new LocalNode[] {open, secured}) {
                assertProblem(
                        check(node.serviceUrl()),
                        "eureka-peers names a Rollcall node: " + node.serviceUrl(),
                        "peers: " + node.url() + "   (and remove it from eureka-peers)");
            }
        }
    }

    @Test
    void a_eureka_server_is_no_problem() {
        try (PatientMock eureka = new PatientMock()) {
            eureka.stubFor(get(anyUrl()).willReturn(notFound()));
            String url = eureka.baseUrl() + "/eureka/";
            assertThat(check(url).run()).containsExactly(Finding.ok(url + " responds, and is no Rollcall node."));
        }
    }

    @Test
    void a_server_that_does_not_answer_is_found() {
        String url = "http://127.0.0.1:" + Ports.refusing() + "/eureka/";
        assertProblem(check(url), "cannot connect to " + url, "--eureka-peers " + url);
    }

    @Test
    void a_url_without_a_port_is_corrected() {
        assertThat(check("http://eureka/eureka/").correction("http://eureka/eureka/"))
                .isEqualTo("--eureka-peers http://eureka:8761/eureka/");
    }
}
