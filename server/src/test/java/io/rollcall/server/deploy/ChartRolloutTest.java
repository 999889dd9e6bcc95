package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies the chart to a real API server with its controllers. The test marks pods as ready; no container runs. */
@Tag("system")
@LongRun
class ChartRolloutTest {
    private static final String READY = """
            kubectl patch pod $pod --subresource=status -p '{"status": {"phase": "Running", "conditions":
              [{"type": "Ready", "status": "True", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}]}}'
            """;

    /** Declares the two cert-manager resource types that the chart uses, without their schemas. */
    private static final String CERT_MANAGER_KINDS = """
            for kind in Certificate Issuer; do
            kubectl create -f - <<END
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: { name: ${kind,}s.cert-manager.io }
            spec:
              group: cert-manager.io
              scope: Namespaced
              names: { kind: $kind, plural: ${kind,}s }
              versions:
                - name: v1
                  served: true
                  storage: true
                  schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
            END
            done
            until kubectl get certificates,issuers; do :; done
            """;

    private static final String EARLIER_VALUES = "image.tag=old,minReadySeconds=1,secretPrefix=keys-,heap=512m,"
            + "storage.className=fast,env.ROLLCALL_LOG_FORMAT=json,nodeSelector.pool=a,nacos.enabled=true,dns.enabled=true,dns.allow=10.244.0.0/16";

    /** Prints the StatefulSet without the variables for commands, which the first chart lacks. The added variable
     * is there because kubectl prints only changed objects. */
    private static final String STATEFUL_SET = """
            kubectl get statefulset rollcall -o yaml |
              kubectl set env --local -f - -o 'jsonpath={.spec}' HOSTNAME- POD_NAMESPACE- ROLLCALL_AT- ROLLCALL_TRUSTED_FILE- ADDED=1
            """;

    private static final String SECRET_SETTINGS =
            "kubectl get secrets -l rollcall/settings-of -o 'go-template={{range .items}}{{range .data}}{{base64decode .}}{{end}}{{end}}'";

    @AutoClose
    private final Shell shell;

    ChartRolloutTest(@TempDir Path folder) {
        shell = new Shell(folder);
        shell.environment.put("FOLDER", folder.toString());
        shell.environment.put("DEPLOY", Path.of("deploy").toAbsolutePath().toString());
    }

    @BeforeEach
    void startControlPlane() {
        ControlPlane.start(shell, String.valueOf(shell.environment.get("FOLDER")));
    }

    private void helm(String values) {
        shell.run("helm upgrade --install rollcall $DEPLOY/helm/rollcall --create-namespace --reset-then-reuse-values "
                + values);
    }

    /** Waits until the pods have these image tags, in the order of their names. */
    private void awaitTags(String... tags) {
        Eventually.asserted(
                () -> assertThat(shell.run("kubectl get pods -o 'jsonpath={.items[*].spec.containers[0].image}'")
                                .replaceAll("\\S+:", ""))
                        .isEqualTo(String.join(" ", tags)));
    }

    private void markReady(int... numbers) {
        for (int number : numbers) {
            shell.run("pod=rollcall-" + number + "\n" + READY);
        }
    }

    private void replacePods() {
        awaitTags("old", "old", "new");
        markReady(2);
        awaitTags("old", "new", "new");
        markReady(1);
        awaitTags("new", "new", "new");
        markReady(0);
        awaitRollout();
    }

    private void awaitRollout() {
        shell.run("kubectl rollout status statefulset/rollcall");
    }

    @Test
    void an_installation_of_the_last_chart_keeps_its_services_secrets_and_volumes() {
        Path last = Needs.file(
                Path.of(System.getProperty("releases", "../target/releases"), "chart-29e053fa"), ".ci/build-releases");
        shell.run("helm install rollcall " + last.toAbsolutePath() + " --create-namespace --set " + EARLIER_VALUES);
        awaitTags("old", "old", "old");
        markReady(0, 1, 2);
        awaitRollout();
        String spec = "kubectl get service,networkpolicy,pdb -o 'jsonpath={.items[*].spec}'; " + STATEFUL_SET;
        String kept =
                "kubectl get pvc -o 'jsonpath={..uid}'; kubectl get pods -o 'jsonpath={..claimName} {..secretName}'";
        String specBefore = shell.run(spec);
        String keptBefore = shell.run(kept);

        for (String values : List.of("--reuse-values", "--reset-then-reuse-values", "--set " + EARLIER_VALUES)) {
            shell.run("helm upgrade rollcall $DEPLOY/helm/rollcall " + values);
            assertThat(shell.run(spec)).as(values).isEqualTo(specBefore);
            shell.run("helm rollback rollcall 1");
        }
        assertThatThrownBy(() -> helm("--set trial=true")).hasMessageContaining("cannot become a trial");

        helm("--set image.tag=new,commonLabels.team=a,podAnnotations.team=a,settings.log.requests=true");
        replacePods();
        assertThat(shell.run(kept)).contains("data-rollcall-2", "keys-2").isEqualTo(keptBefore);
    }

    @Test
    void the_api_server_accepts_a_trial_and_the_usual_values_as_restricted_pods() {
        shell.run(
                "kubectl create namespace registry; kubectl label namespace registry pod-security.kubernetes.io/enforce=restricted");
        helm("--set trial=true,image.tag=trial");
        awaitTags("trial");

        shell.environment.put("VALUES", ChartValuesTest.USUAL);
        shell.run("""
                kubectl create priorityclass high --value=1000
                helm install finder $DEPLOY/helm/rollcall -f - --set replicaCount=2,image.tag=usual,initContainers=null \\
                  --set tls.existingSecret=tls,access.existingSecret=keys,clusterSecret.existingSecret=keys <<<"$VALUES"
                """);
        awaitTags("usual", "usual", "trial");
    }

    @Test
    void a_secret_with_settings_stays_while_a_pod_may_mount_it() {
        helm("--set minReadySeconds=1,image.tag=old" + password("first"));
        awaitTags("old", "old", "old");
        markReady(0, 1, 2);
        awaitRollout();

        helm("--set image.tag=wrong" + password("second"));
        awaitTags("old", "old", "wrong");
        helm("--set image.tag=new" + password("third"));
        assertThat(shell.run(SECRET_SETTINGS)).contains("a:first", "a:second", "a:third");

        replacePods();
        helm("");
        assertThat(shell.run(SECRET_SETTINGS)).contains("a:third").doesNotContain("a:first", "a:second");

        shell.run("helm rollback rollcall 1");
        assertThat(shell.run(SECRET_SETTINGS)).contains("a:first");
        shell.run("helm uninstall rollcall");
        assertThat(shell.run("kubectl get secrets,configmaps -o name")).isEmpty();
    }

    private static String password(String password) {
        return ",settings.eureka-peers=http://a:" + password + "@b/eureka/";
    }

    @Test
    void the_commands_for_production_install_three_pods_and_change_their_logins() {
        shell.run(CERT_MANAGER_KINDS);
        shell.environment.put("VALUES", Chart.GUIDE.text("production"));
        shell.run("mkdir rollcall-0.9.0; cp -r $DEPLOY rollcall-0.9.0; printenv VALUES >values.yaml");

        shell.run(Chart.GUIDE.text("install"));
        awaitTags("0.9.0", "0.9.0", "0.9.0");

        shell.run("rollcall access add reports read --file access");
        shell.run(Chart.GUIDE.text("change"));
        assertThat(shell.run("kubectl get secret rollcall-secrets -o 'jsonpath={.data.access}' | base64 -d"))
                .contains("ops", "clients", "reports");
    }

    @Test
    void an_installation_is_upgraded_pod_by_pod_and_scaled() {
        helm(
                "--set-string image.tag=old --set minReadySeconds=1,nacos.enabled=true,dns.enabled=true,dns.allow=10.244.0.0/16");
        awaitTags("old", "old", "old");
        markReady(0, 1, 2);
        awaitRollout();

        helm("--set-string image.tag=new");
        replacePods();

        helm("--set replicas=4,updateStrategy=OnDelete");
        awaitTags("new", "new", "new", "new");
        assertThat(shell.run("kubectl get pod rollcall-3 -o 'jsonpath={..secretName}'")
                        .split(" ", -1))
                .containsExactlyElementsOf(List.of("rollcall-0", "rollcall-1", "rollcall-2", "rollcall-3"));
    }
}
