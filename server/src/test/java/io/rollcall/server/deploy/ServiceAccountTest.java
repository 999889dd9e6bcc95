package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.LongRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in with the service-account tokens of a real Kubernetes API server. */
@Tag("system")
@LongRun
class ServiceAccountTest {
    /** The files token and ca.crt are those that a pod gets. The node's account has no role binding. */
    private static final String ACCOUNTS = """
            kubectl create namespace registry
            kubectl create namespace shop
            kubectl create serviceaccount rollcall
            kubectl -n shop create serviceaccount orders
            kubectl create token rollcall >token
            cp tls/apiserver.crt ca.crt
            echo 'pods register@{ns}={app} kube:sub=system:serviceaccount:{ns}:{app}' >access
            """;

    @Test
    void a_pod_registers_only_its_own_application(@TempDir Path folder) throws IOException {
        try (Shell shell = new Shell(folder)) {
            ControlPlane.start(shell, folder.toString());
            shell.run(ACCOUNTS);
            String token = shell.run("kubectl -n shop create token orders --audience=rollcall")
                    .strip();
            String forApi = shell.run("kubectl -n shop create token orders").strip();
            String api = "https://127.0.0.1:" + shell.environment.get("API");
            String ofChart = issuersOfChart(api, folder);
            String byDiscovery = ofChart.replaceFirst("keys=\\S+", "");

            for (String issuers : List.of(ofChart, byDiscovery)) {
                try (LocalNode node = LocalNode.with(
                                "issuers=" + issuers,
                                "access.file=" + folder.resolve("access"),
                                "data-dir=" + Files.createTempDirectory(folder, "data"))
                        .on(new VirtualTime(Instant.now()))
                        .start()) {
                    register(node, token, "shop", "ORDERS").expect(204);
                    register(node, token, "shop", "PAYMENT")
                            .expectProblem(403, "kube:system:serviceaccount:shop:orders");
                    register(node, token, "bank", "ORDERS").expect(403);
                    register(node, forApi, "shop", "ORDERS").expectProblem(401, "audience", api);
                    assertThat(node.node.issuers().orElseThrow().warnings()).isEmpty();
                }
            }
        }
    }

    /** Returns the chart's setting, with the address and the files of this test in place of a pod's. */
    private static String issuersOfChart(String api, Path folder) throws IOException {
        String yaml = Chart.render(Chart.GUIDE.text("service-accounts"), "kubernetesIssuer.url=" + api)
                .settings()
                .replace("https://kubernetes.default.svc", api)
                .replace("/var/run/secrets/kubernetes.io/serviceaccount", folder.toString());
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), yaml);
        return Features.resolve(Optional.of(file), Map.of(), Map.of("access.file", "access"))
                .setting(Keys.ISSUERS)
                .text();
    }

    private static HttpAnswer register(LocalNode node, String token, String namespace, String app) {
        String body = InstanceBody.up(app, "one").toString();
        return node.send(
                "POST",
                "/ns/" + namespace + "/eureka/apps/" + app,
                body,
                "Content-Type",
                "application/json",
                "Authorization",
                "Bearer " + token);
    }
}
