package io.rollcall.server.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.deploy.Chart;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the remote and the rights that the chart writes from {@code kubernetesRemote}. */
@Tag("system")
class ChartRemoteTest {
    private static final String ACCOUNT = "serviceAccount.name=finder";

    private final Path file;

    ChartRemoteTest(@TempDir Path folder) {
        file = folder.resolve("file.yaml");
    }

    @BeforeAll
    static void needsHelm() {
        Chart.helm("version");
    }

    private void assertRemotes(Chart chart, String expected) throws IOException {
        Files.writeString(file, chart.settings());
        Key<?> remotes = Features.KEYS.all().stream()
                .filter(key -> key.name().equals("remotes"))
                .findFirst()
                .orElseThrow();
        assertThat(Features.resolve(Optional.of(file), Map.of(), Map.of())
                        .setting(remotes)
                        .value())
                .isEqualTo(Features.resolve(Optional.empty(), Map.of(), Map.of("remotes", expected))
                        .setting(remotes)
                        .value());
        assertThat(chart.pod().path("automountServiceAccountToken").booleanValue())
                .isTrue();
    }

    private String notes(String values, String namespaces) throws IOException {
        return Chart.helm(
                "install",
                "any",
                Chart.FOLDER,
                "--dry-run=client",
                "--values=" + Files.writeString(file, values),
                "--set=" + ACCOUNT + ",kubernetesRemote.namespaces={" + namespaces + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"remotes: {west: 'http://west'}", "remotes.west: 'http://west'"})
    void the_remote_is_added_to_the_configured_remotes(String others) throws IOException {
        String values = """
                kubernetesRemote:
                  {name: pods, namespaces: [shop, '010', shop], labels: [a=b, '!c'], shared: true, addresses: external, nodeHosts: [d]}
                """;

        assertRemotes(
                Chart.render(values + "settings: {" + others + "}", ACCOUNT),
                "pods=kubernetes namespace=shop namespace=010 label=a=b label=!c shared=true addresses=external node-host=d; west=http://west");
    }

    @Test
    void without_a_name_the_chart_only_grants_rights_in_the_named_namespaces() throws IOException {
        Chart chart = Chart.render(
                "settings: {remotes: {pods: kubernetes namespace=shop}}",
                ACCOUNT + ",kubernetesRemote.namespaces={shop,bank}");

        assertRemotes(chart, "pods=kubernetes namespace=shop");
        for (String kind : List.of("Role", "RoleBinding")) {
            assertThat(chart.all(kind))
                    .map(one -> one.at("/metadata/namespace").asText())
                    .containsExactly("shop", "bank");
            assertThat(chart.all("Cluster" + kind)).isEmpty();
            assertThat(Chart.render("", ACCOUNT).all(kind)).isEmpty();
        }
        assertThat(chart.first("Role").path("rules"))
                .containsExactlyElementsOf(Chart.parse("""
                - {apiGroups: [''], resources: [services], verbs: [list]}
                - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list]}
                """).objects());
        assertThat(chart.first("RoleBinding").path("subjects"))
                .containsExactlyElementsOf(Chart.parse("{kind: ServiceAccount, name: finder, namespace: registry}")
                        .objects());
    }

    @Test
    void a_star_reads_all_namespaces_with_a_cluster_role() throws IOException {
        Chart chart = Chart.render("kubernetesRemote: {name: pods, namespaces: ['*']}", ACCOUNT);

        assertRemotes(chart, "pods=kubernetes namespace=*");
        assertThat(chart.first("ClusterRole").path("metadata").has("namespace")).isFalse();
        assertThat(chart.first("ClusterRoleBinding").at("/roleRef/kind").asText())
                .isEqualTo("ClusterRole");
        assertThat(chart.all("Role")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "settings: {remotes: {pods: kubernetes namespace=shop, west: 'http://west'}}",
                "settings: {remotes: {pods: {kind: kubernetes, namespace: [bank, shop]}}}",
                "settings: {remotes: [pods=kubernetes namespace=shop]}",
                "settings: {remotes: 'west=http://west; pods=kubernetes namespace=shop'}",
                "settings: {remotes.pods.kind: kubernetes, remotes.pods.namespace: shop}",
                "env: {ROLLCALL_REMOTES: pods=kubernetes namespace=shop}"
            })
    void a_configured_remote_is_refused_without_a_token_and_gets_a_warning_without_a_role(String values)
            throws IOException {
        assertThatThrownBy(() -> Chart.render(values, "")).hasMessageContaining("needs a token and a Role");
        assertThat(notes(values, "bank")).contains("WARNING: a remote reads the namespace shop");
        assertThat(notes(values, "bank,shop")).doesNotContain("WARNING");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "settings: {remotes: {edge: 'kubernetes https://api namespace=shop'}}",
                "settings: {remotes: {edge: kubernetes token-file=token trusted-file=ca namespace=shop}}",
                "settings: {remotes.west.url: 'http://west', remotes.west.namespace: shop}",
                "settings: {remotes: {west: '${WEST} namespace=shop'}}",
                "settings: {remotes: null}",
                "{settings: {remotes.pods: kubernetes namespace=shop}, serviceAccount: {automount: true}}"
            })
    void a_remote_with_its_own_rights_needs_no_role_of_the_chart(String values) throws IOException {
        assertThat(Chart.render(values, "").all("Role")).isEmpty();
    }

    @Test
    void rights_without_a_remote_get_a_warning() throws IOException {
        assertThat(notes("", "shop")).contains("Set kubernetesRemote.name");
        assertThat(notes("kubernetesRemote: {name: pods}", "shop")).doesNotContain("WARNING");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serviceAccount.name= | set serviceAccount.create
            serviceAccount.name=default | set serviceAccount.create
            kubernetesRemote.namespaces={shop-*} | /kubernetesRemote/namespaces
            kubernetesRemote.namespaces={*,shop} | means all namespaces
            kubernetesRemote.namespaces=null | must list the namespaces
            kubernetesRemote.labels={a b} | /kubernetesRemote/labels
            kubernetesRemote.nodeHosts={a} | addresses=external
            kubernetesRemote.name=,kubernetesRemote.shared=true | set kubernetesRemote.name
            settings.remotes.pods=a | the chart sets remotes.pods
            settings.remotes\\.pods\\.label=a | the chart sets remotes.pods
            settings.remotes=a | as a map
            env.ROLLCALL_REMOTES=a | would override kubernetesRemote
            """)
    void wrong_values_are_refused(String set, String message) {
        assertThatThrownBy(
                        () -> Chart.render("kubernetesRemote: {name: pods, namespaces: [shop]}", ACCOUNT + "," + set))
                .hasMessageContaining(message);
    }
}
