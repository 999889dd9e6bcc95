package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.config.rules.Issuer;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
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

/** Tests where the values of the chart arrive, and which combinations it refuses. */
@Tag("system")
class ChartValuesTest {
    static final String USUAL = """
            replicaCount: 5
            fullnameOverride: finder
            image: {pullPolicy: Always}
            autoscaling: {enabled: false}
            serviceAccount: {create: true, annotations: {role: reader}}
            commonLabels: {team: platform}
            podLabels: {tier: base}
            podAnnotations: {scrape: true}
            openshift: true
            securityContext: {readOnlyRootFilesystem: false}
            livenessProbe: {tcpSocket: {port: https}}
            priorityClassName: high
            envFrom: [{secretRef: {name: more}}]
            env: {A: 1000000, B: false, C: {valueFrom: {fieldRef: {fieldPath: status.podIP}}}}
            initContainers: [{name: copy, image: agent}]
            volumes: [{name: agent, emptyDir: {}}]
            volumeMounts: [{name: agent, mountPath: /agent}]
            affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack}]}}
            service: {type: NodePort, port: 443}
            ingress: {enabled: true, className: nginx, hosts: [{host: registry.example.org}]}
            """;

    @BeforeAll
    static void needsHelm() {
        Chart.helm("version");
    }

    private static JsonNode yaml(String text) throws IOException {
        return Chart.parse(text).objects().get(0);
    }

    @Test
    void the_usual_values_reach_their_objects() throws IOException {
        Chart chart = Chart.render(USUAL, "httpRoute.enabled=true,httpRoute.parentRefs[0].name=edge");
        JsonNode given = yaml(USUAL);

        assertThat(chart.objects()).allSatisfy(one -> {
            assertThat(one.at("/metadata/name").asText()).startsWith("finder");
            assertThat(one.at("/metadata/namespace").asText()).isEqualTo("registry");
            assertThat(one.at("/metadata/labels/team").asText()).isEqualTo("platform");
            assertThat(one.findValuesAsText("app.kubernetes.io/name")).isSubsetOf("finder");
        });
        assertThat(chart.first("StatefulSet").at("/spec/replicas").asInt()).isEqualTo(5);
        assertThat(chart.first("StatefulSet").at("/spec/template/metadata"))
                .isEqualTo(
                        yaml(
                                "{labels: {app.kubernetes.io/name: finder, team: platform, tier: base}, annotations: {scrape: 'true'}}"));
        for (String field : List.of("affinity", "priorityClassName", "initContainers", "envFrom")) {
            assertThat(chart.pod().findValue(field)).isEqualTo(given.get(field));
        }
        for (String field : List.of("volumes", "volumeMounts")) {
            assertThat(chart.pod().findValue(field)).contains(given.get(field).get(0));
        }
        assertThat(chart.pod().path("serviceAccountName").asText()).isEqualTo("finder");
        assertThat(chart.pod().path("securityContext").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("runAsNonRoot", "seccompProfile", "fsGroupChangePolicy");
        assertThat(chart.container().path("securityContext"))
                .isEqualTo(
                        yaml(
                                "{readOnlyRootFilesystem: false, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}"));
        assertThat(chart.container().path("livenessProbe"))
                .isEqualTo(yaml("{tcpSocket: {port: https}, timeoutSeconds: 5, failureThreshold: 6}"));
        assertThat(chart.container().path("env"))
                .contains(yaml("{name: A, value: '1000000'}"), yaml("{name: B, value: 'false'}"));
        assertThat(chart.first("Service").at("/spec/ports/0"))
                .isEqualTo(yaml("{name: https, port: 443, targetPort: 8761}"));
        assertThat(chart.first("Ingress").findValue("service")).isEqualTo(yaml("{name: finder, port: {name: https}}"));
        assertThat(chart.first("HTTPRoute").findValue("port").asInt()).isEqualTo(443);
    }

    /** Argo CD compares these lists as a whole, so it shows each default of the API server as drift. */
    @Test
    void routes_and_volume_claims_spell_out_their_defaults() throws IOException {
        Chart chart = Chart.render(
                "httpRoute: {enabled: true, parentRefs: [{name: edge}, {name: mesh, group: '', kind: Service}]}", "");

        assertThat(chart.first("HTTPRoute").path("spec")).isEqualTo(yaml("""
                                parentRefs:
                                  - {name: edge, group: gateway.networking.k8s.io, kind: Gateway}
                                  - {name: mesh, group: '', kind: Service}
                                rules:
                                  - matches: [{path: {type: PathPrefix, value: /}}]
                                    backendRefs: [{group: '', kind: Service, name: rollcall, port: 8761, weight: 1}]
                                """));
        JsonNode claim = chart.first("StatefulSet").at("/spec/volumeClaimTemplates/0");
        assertThat(claim.path("apiVersion").asText()).isEqualTo("v1");
        assertThat(claim.path("kind").asText()).isEqualTo("PersistentVolumeClaim");
    }

    @Test
    void a_node_reads_settings_with_numbers_and_booleans(@TempDir Path folder) throws IOException {
        Chart chart = Chart.render(
                "settings: {limits: {instances: 2000000}, delta.enabled: false, sync.timeout: 1m}", "trial=true");
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), chart.settings());

        Config config = Features.resolve(Optional.of(file), Map.of(), Map.of());

        assertThat(config.get(Keys.LIMIT_INSTANCES)).isEqualTo(2_000_000);
        assertThat(config.get(Keys.DELTA_ENABLED)).isFalse();
        assertThat(chart.container().path("env").findValuesAsText("name")).containsExactly("ROLLCALL_NAME");
    }

    @Test
    void the_output_depends_only_on_the_values_and_a_new_setting_replaces_the_pods() throws IOException {
        Chart chart = Chart.production("");

        assertThat(Chart.production("")).isEqualTo(chart);
        assertThat(chart.all("Secret")).isEmpty();
        assertThat(Chart.production("settings.workers=8").first("StatefulSet"))
                .isNotEqualTo(chart.first("StatefulSet"));
    }

    @Test
    void a_certificate_of_the_company_does_not_open_the_raft_port() throws IOException {
        Chart chart = Chart.production("certManager.issuerRef.name=company");

        assertThat(chart.all("Certificate"))
                .map(one -> one.at("/spec/secretName").asText() + " by "
                        + one.at("/spec/issuerRef/name").asText())
                .contains("rollcall-tls by company", "rollcall-raft-tls by rollcall-ca");
        assertThat(chart.pod().findValues("secret"))
                .filteredOn(secret -> secret.findValuesAsText("path").contains("raft-trusted.pem"))
                .map(secret -> secret.path("name").asText())
                .containsExactly("rollcall-raft-tls");
    }

    @Test
    void a_trial_is_one_marked_pod_without_secrets() throws IOException {
        Chart chart = Chart.render("", "trial=true,serviceMonitor.enabled=true");

        assertThat(chart.first("StatefulSet").at("/spec/replicas").asInt()).isEqualTo(1);
        assertThat(chart.objects())
                .allSatisfy(one -> assertThat(one.toString())
                        .contains("insecure-trial")
                        .doesNotContain("secret", "https", "volumeClaimTemplates"));
        assertThat(Chart.helm("install", "any", Chart.FOLDER, "--dry-run=client", "--set=trial=true"))
                .contains(
                        "TRIAL",
                        "port-forward service/rollcall 8761:8761",
                        "defaultZone=http://rollcall.registry.svc:8761/eureka/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "issuers: {company: {url: 'https://sso.test', audience: a}}",
                "issuers.company: 'https://sso.test audience=a'"
            })
    void the_kubernetes_issuer_is_added_to_the_configured_issuers(String others, @TempDir Path folder)
            throws IOException {
        Chart chart =
                Chart.render("settings: {" + others + "}", "kubernetesIssuer.enabled=true,kubernetesIssuer.grace=1h");
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), chart.settings());

        List<Issuer> issuers = Features.resolve(Optional.of(file), Map.of(), Map.of("access.file", "access"))
                .get(Keys.ISSUERS);

        assertThat(issuers).extracting(Issuer::name).containsExactly("company", "kube");
        assertThat(issuers.get(1).grace()).hasHours(1);
        assertThat(chart.pod().path("automountServiceAccountToken").asBoolean()).isTrue();
    }

    @Test
    void the_ca_of_clients_is_mounted_where_the_setting_looks() throws IOException {
        String value = "tls.clientCaSecret=workloads";
        JsonNode source = yaml("{name: workloads, items: [{key: ca.crt, path: client-trusted.pem}]}");
        Map.of("", Chart.production(value), "../settings/", Chart.render("", value))
                .forEach((folder, chart) -> {
                    assertThat(chart.pod().findValues("secret")).contains(source);
                    assertThat(chart.settings().lines())
                            .contains("tls.client-trusted-file: " + folder + "client-trusted.pem");
                });
    }

    @Test
    void a_parent_chart_gets_the_alerts_of_the_release(@TempDir Path parent) throws IOException {
        Files.writeString(parent.resolve("Chart.yaml"), """
                {apiVersion: v2, name: shop, version: 1.0.0,
                 dependencies: [{name: rollcall, version: '*', condition: rollcall.enabled}]}
                """);
        Path charts = Files.createDirectory(parent.resolve("charts"));
        TestProcess.run(Eventually.PATIENCE, List.of("cp", "-R", Chart.FOLDER, charts.toString()));

        Chart chart = Chart.parse(Chart.helm(
                "template",
                parent.toString(),
                "--set=global.team=shop,rollcall.enabled=true,rollcall.prometheusRule.enabled=true"));

        assertThat(chart.first("PrometheusRule").path("spec"))
                .isEqualTo(yaml(Files.readString(Path.of("deploy/prometheus-rules.yml"))));
    }

    @ParameterizedTest
    @CsvSource({
        "640m,1Gi,640m",
        "768m,1Gi,640m",
        "300m,512Mi,300m",
        "8g,10Gi,8g",
        "8g,null,8g",
        "1g,1073741824,640m",
        "1536m,1.5Gi,1024m",
        "256m,256Mi,144m"
    })
    void a_heap_is_lowered_only_if_it_leaves_too_little_memory(String heap, String limit, String expected)
            throws IOException {
        assertThat(Chart.render("resources: {limits: {memory: " + limit + "}}", "heap=" + heap)
                        .container()
                        .findValuesAsText("value"))
                .contains("-Xmx" + expected);
    }

    @Test
    void the_notes_name_a_lowered_heap_and_each_secret_once() {
        assertThat(Chart.helm(
                        "install",
                        "any",
                        Chart.FOLDER,
                        "--dry-run=client",
                        "--set=env._JAVA_OPTIONS=-XX:MaxHeapSize=1g -Da=b",
                        "--set=tls.existingSecret=tls,access.existingSecret=keys,clusterSecret.existingSecret=keys"))
                .contains("these Secrets: tls, keys.", "lowered the heap to -Xmx640m", "-Xmx640m -Da=b");
    }

    @Test
    void pods_mount_no_config_map_that_a_setting_changes() throws IOException {
        Chart chart = Chart.production(
                "settings.eureka-peers-credentials-file=login,settings.fallback-except={PAY@@ORDERS,TOKEN-DB}");

        assertThat(chart.settings().lines()).contains("eureka-peers-credentials-file: login");
        assertThat(chart.pod().findValues("configMap")).containsExactly(yaml("name: rollcall-peers"));
        assertThat(chart.first("ConfigMap")).isEqualTo(Chart.production("").first("ConfigMap"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "eureka-peers: 'http://a:sesame@b/eureka/'",
                "health.checks: ['*: http header=X-Key:sesame']",
                "health.checks: ['*: http path=/up?key=sesame']",
                "remotes: {west: {Password: sesame}}"
            })
    void settings_with_a_password_get_a_secret_for_each_revision(String setting) throws IOException {
        Chart chart = Chart.render("settings: {" + setting + "}", "");
        JsonNode mounted = chart.pod().findValue("projected").findValue("secret");

        assertThat(chart.toString()).doesNotContain("sesame", "helm.sh/hook");
        assertThat(chart.first("Secret").at("/metadata/name")).isEqualTo(mounted.get("name"));
        assertThat(chart.first("Secret").at("/data/rollcall.yaml").binaryValue())
                .asString()
                .contains("sesame");
        assertThat(Chart.render("settings: {" + setting + "}", "settings.workers=8")
                        .pod()
                        .findValues("secret"))
                .doesNotContain(mounted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            heap=1025m | above resources.limits.memory
            heap=1g,resources.limits.memory=1G | above resources.limits.memory
            heap=256m,env.ROLLCALL_JAVA_OPTS=-Xmx2G | above resources.limits.memory
            env.JAVA_TOOL_OPTIONS=-XX:MaxHeapSize=2g | above resources.limits.memory
            heap=256m,env._JAVA_OPTIONS=-Xmx2g | above resources.limits.memory
            trial=true,service.type=LoadBalancer | stays inside the cluster
            trial=true,ingress.enabled=true,ingress.hosts[0].host=a | stays inside the cluster
            trial=true,certManager.enabled=true | uses no Secrets
            trial=true,replicas=5 | has one node
            trial=true,kubernetesIssuer.enabled=true | has no accounts
            trial=true,tls.clientCaSecret=a | has no accounts
            kubernetesIssuer.enabled=true,settings.issuers=a | as a map
            kubernetesIssuer.enabled=true,settings.issuers.kube.grace=1h | the chart sets issuers.kube
            kubernetesIssuer.enabled=true,env.ROLLCALL_ISSUERS=a | would override kubernetesIssuer
            certManager.enabled=true | access.existingSecret must
            certManager.issuerRef.name=a | need certManager.enabled
            access.existingSecret=a | need tls.existingSecret
            autoscaling.enabled=true | only by command
            replicas=5,replicaCount=7 | set only one
            podLabels.app\\.kubernetes\\.io/name=a | the selectors use it
            livenessProbe.httpGet.port=http | is called https
            trial=true,env.ROLLCALL_NAME=a | remove env.ROLLCALL_NAME
            settings.nacos.port=1 | the chart sets nacos.port
            settings.log.level=warn,env.ROLLCALL_LOG_LEVEL=info | would override settings.log.level
            """)
    void values_that_do_not_fit_together_are_refused(String values, String message) {
        assertThatThrownBy(() -> Chart.render("", values)).hasMessageContaining(message);
    }
}
