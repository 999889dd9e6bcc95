package io.rollcall.server.remotes.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.CommandRun;
import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.server.deploy.ControlPlane;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.JdkServer;
import io.rollcall.testkit.LongRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a real API server with the chart's Role. The real controller writes the EndpointSlices. */
@Tag("system")
@LongRun
class KubernetesRemoteTest {
    private static final Guide GUIDE = new Guide("docs/kubernetes-services.md");

    private static final String ACCOUNTS = """
            kubectl create namespace registry
            kubectl create namespace shop
            kubectl create serviceaccount rollcall
            kubectl create token rollcall >token
            kubectl -n shop wait --for=create serviceaccount/default --timeout=100s
            """;

    private final Path folder;

    @AutoClose
    private final Shell shell;

    KubernetesRemoteTest(@TempDir Path folder) {
        this.folder = folder;
        shell = new Shell(folder);
    }

    @Test
    void the_charts_role_lets_a_node_list_the_pods_and_its_loss_empties_no_list() throws IOException {
        ControlPlane.start(shell, folder.toString());
        shell.run(ACCOUNTS);
        shell.run(Files.readString(RecordedLists.FOLDER.resolve("create-objects")));
        writeRoles();
        String remote =
                "kubernetes https://127.0.0.1:%s namespace=shop label=rollcall=true token-file=%s trusted-file=%s"
                        .formatted(
                                shell.environment.get("API"),
                                folder.resolve("token"),
                                folder.resolve("tls/apiserver.crt"));
        try (LocalNode node = LocalNode.with(
                        "remotes=pods=" + remote + "; edge=" + remote + " addresses=external; some=" + remote
                                + " namespace=missing; all=" + remote.replace("=shop", "=*"),
                        "fallback=public=+pods; vms=+edge",
                        "remotes-keep=168h")
                .on(new VirtualTime(Instant.now()))
                .start()) {
            awaitMissingRole(node);

            shell.run("kubectl create -f roles.yaml");
            pollUntil(node, () -> assertThat(lines(node, "public")).isEqualTo(RecordedLists.PODS));
            if (Boolean.getBoolean("rollcall.record")) {
                save(MockApiServer.SERVICES, "services.json");
                save(MockApiServer.SLICES, "endpointslices.json");
            }
            callThroughLoadBalancer(node);
            readSeveralNamespaces(node);

            shell.run("kubectl delete -f roles.yaml");
            awaitMissingRole(node);
            node.pass(Duration.ofSeconds(30));
            assertThat(lines(node, "public")).isEqualTo(RecordedLists.PODS);
        }
    }

    private void readSeveralNamespaces(LocalNode node) {
        pollUntil(node, () -> assertThat(lines(node, "some")).isEqualTo(RecordedLists.PODS));
        assertThat(CommandRun.at(node, "cluster").out())
                .contains("except missing: it responds with 403", "the account needs a ClusterRole");

        shell.run("kubectl create clusterrole all --verb=list --resource=services,endpointslices");
        shell.run("kubectl create clusterrolebinding all --clusterrole=all --serviceaccount=registry:rollcall");
        pollUntil(node, () -> assertThat(lines(node, "all")).isEqualTo(RecordedLists.PODS));
        shell.run("kubectl delete clusterrolebinding all");
    }

    private void writeRoles() throws IOException {
        Files.writeString(folder.resolve("pods.yaml"), GUIDE.text("values"));
        shell.run("helm template '" + Path.of("deploy/helm/rollcall").toAbsolutePath()
                + "' -n registry -f pods.yaml --set trial=true --show-only templates/roles.yaml >roles.yaml");
    }

    /** A slice cannot have a loopback address, but the status of a load balancer can. */
    private void callThroughLoadBalancer(LocalNode node) throws IOException {
        try (JdkServer balancer = new JdkServer(exchange -> exchange.sendResponseHeaders(204, -1))) {
            shell.run("""
                    kubectl -n shop patch service orders --type=json -p '[{op: replace, path: /spec/ports/1/port, value: %d}]'
                    kubectl -n shop patch service orders --subresource=status --type=merge \
                      -p 'status: {loadBalancer: {ingress: [{ip: 127.0.0.1}]}}'
                    """.formatted(balancer.port()));
            String address = "127.0.0.1:" + balancer.port();
            pollUntil(
                    node,
                    () -> assertThat(lines(node, "vms"))
                            .isEqualTo("ORDERS/" + address + " http://" + address + " UP\n"));

            Instance listed =
                    applications(node, "vms").get(0).instances().get(0).instance();
            HttpTarget.of(RecordedLists.url(listed)).get("/").expect(204);
        }
    }

    private static void awaitMissingRole(LocalNode node) {
        pollUntil(
                node,
                () -> assertThat(node.node.report().remotes().get(0).failure())
                        .contains(
                                "\"system:serviceaccount:registry:rollcall\" cannot list", "the account needs a Role"));
    }

    private static void pollUntil(LocalNode node, Runnable assertion) {
        Eventually.asserted(() -> {
            node.pass(Duration.ofSeconds(1));
            assertion.run();
        });
    }

    private static List<Application> applications(LocalNode node, String namespace) {
        byte[] json = node.getJson("/ns/" + namespace + "/eureka/apps").content();
        return EurekaJson.readApplications(new ByteArrayInputStream(json)).applications();
    }

    private static String lines(LocalNode node, String namespace) {
        return RecordedLists.describe(applications(node, namespace));
    }

    private void save(String path, String file) throws IOException {
        String list = shell.run("kubectl get --raw '" + path + "?labelSelector=rollcall'");
        Files.writeString(RecordedLists.FOLDER.resolve(file), list.replace("{\"metadata\":", "\n{\"metadata\":"));
    }
}
