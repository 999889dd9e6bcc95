package io.rollcall.server.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.server.deploy.ReleaseArchive;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Follows the manual on a real cluster. The image of the last release has the tag 0.1.0, and the current one the tag new. */
@Tag("system")
@LongRun
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
@Timeout(value = 1, unit = TimeUnit.HOURS)
class KubernetesIT {
    private static final Guide GUIDE = new Guide("docs/kubernetes.md");
    private static final String UPGRADE =
            "helm upgrade rollcall rollcall-0.9.0/deploy/helm/rollcall --reset-then-reuse-values ";

    /** Four pods must fit on two processors. */
    private static final String TEST_VALUES = """
            tls: {existingSecret: rollcall-tls}
            minReadySeconds: 1
            resources: {requests: {cpu: 300m, memory: 512Mi}, limits: {memory: 512Mi}}
            serviceAccount: {create: true}
            kubernetesRemote: {namespaces: [default]}
            """;

    /** A password, and a remote in the form of release 7. */
    private static final String TEST_SETTINGS = """
            settings:
              health.checks: ['UNUSED: http header=X-Key:sesame']
              remotes: {pods: kubernetes namespace=default}
            """;

    /** Does the work of cert-manager. */
    private static final String CERTIFICATE = """
            new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90'
            $new -subj /CN=ca -keyout ca.key -out ca.crt
            $new -subj /CN=rollcall -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE \\
              -addext 'subjectAltName=DNS:rollcall.registry.svc,DNS:*.rollcall-nodes.registry.svc'
            kubectl create secret generic rollcall-tls --from-file=tls.key,tls.crt,ca.crt
            """;

    private static final String POD_WITH_TOKEN = """
            kubectl create serviceaccount billing
            kubectl create -f - <<END
            apiVersion: v1
            kind: Pod
            metadata: {name: billing}
            spec:
              serviceAccountName: billing
              containers:
                - name: billing
                  image: registry.example.org/rollcall:new
                  args: [register, billing, --id=billing-1, --port=80, --host=billing, --namespace=registry,
                    "--at=rollcall.registry.svc:8761", --credentials-file=/login/token, --trusted-file=/login/ca.crt]
                  resources: {requests: {cpu: 300m}}
                  volumeMounts: [{name: login, mountPath: /login}]
              volumes:
                - name: login
                  projected:
                    sources:
                      - serviceAccountToken: {audience: rollcall, path: token}
                      - secret: {name: rollcall-tls, items: [{key: ca.crt, path: ca.crt}]}
            END
            """;

    /** Writes 10 Services with 10 pods each into each of 50 namespaces. The pods' names and addresses contain $version. */
    private static final String MANY_PODS = """
            for team in {1..50}; do for app in {1..10}; do
              name=app-$team-$app
              metadata="{name: $name, namespace: team-$team, labels: {rollcall: 'true', kubernetes.io/service-name: $name}}"
              echo "---
            kind: Service
            apiVersion: v1
            metadata: $metadata
            spec: {clusterIP: None, ports: [{name: http, port: 8080}]}
            ---
            kind: EndpointSlice
            apiVersion: discovery.k8s.io/v1
            metadata: $metadata
            addressType: IPv4
            ports: [{name: http, port: 8080}]
            endpoints:"
              for pod in {0..9}; do
                echo "- {addresses: [10.$version.$team.$app$pod], nodeName: worker-$pod, zone: zone-a,
                  conditions: {ready: true, serving: true, terminating: false}, targetRef: {kind: Pod, namespace: team-$team,
                  name: $name-$pod-version-$version, uid: 0e1f6a52-7c1d-4b5e-9a43-2f8d6c0b7e19}}"
              done
            done; done | kubectl apply --server-side -f - >/dev/null
            """;

    private static final String LIST_OBJECTS =
            "kubectl get -A -o name $(kubectl api-resources --verbs list -o name | grep -v ^events | paste -sd,)";

    @AutoClose
    private KubernetesCluster cluster;

    @BeforeAll
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void startCluster() throws IOException {
        Path last = Needs.file(
                Path.of(RollcallJar.LAST.file().toString().replaceFirst("jar$", "tar.gz")), ".ci/build-releases");
        Path current = ReleaseArchive.newest();
        cluster = new KubernetesCluster();
        cluster.awaitReady();
        cluster.load(last, "0.1.0");
        cluster.load(current, "new");
    }

    @AfterEach
    void deletePods() {
        cluster.run("kubectl delete statefulsets,deployments --all -A; kubectl delete pods --all -A --now");
        cluster.run("kubectl delete namespaces east west shop --ignore-not-found");
    }

    @Test
    void instances_and_entries_survive_upgrades_lost_pods_lost_volumes_and_scaling() {
        installLastRelease();
        TestProcess user = cluster.start(KubernetesCluster.java(RegistryUser.class));
        check(user, 3, "installation");

        cluster.unpack("new");
        mistypeSettingAndDeleteOldPod();
        cluster.run(GUIDE.text("upgrade").replace("--reset-then-reuse-values", "-f values.yaml"));
        check(user, 3, "upgrade");
        assertImages("new");
        assertThat(cluster.run("kubectl logs rollcall-0"))
                .contains("has loaded BoringSSL")
                .doesNotContain("The heap may grow");
        assertThat(cluster.run(GUIDE.text("status"))).contains("rollcall-0");
        logInWithToken();
        awaitListed("pods", "KUBERNETES");

        mistypeSettingAndDeleteOldPod();
        cluster.run(UPGRADE + "--reset-values -f values.yaml --set image.tag=new");
        check(user, 3, "wrong setting");
        assertThat(cluster.run("kubectl get configmaps,pods -o yaml")).doesNotContain("sesame");

        replacePods("rollcall-0");
        check(user, 3, "one deleted pod");
        replacePods("rollcall-{0..2}");
        check(user, 3, "all deleted pods");
        cluster.run(GUIDE.text("replace-volume"));
        check(user, 3, "lost volume");

        cluster.run(UPGRADE + "--set replicas=4");
        cluster.await(
                "kubectl logs rollcall-3 | grep 'Eureka clients' && kubectl exec rollcall-0 -- grep rollcall-3 peers");
        cluster.run(GUIDE.text("add"));
        check(user, 4, "added pod");
        cluster.run(GUIDE.text("remove"));
        cluster.run(UPGRADE + "--set replicas=3");
        check(user, 3, "removed pod");

        // The rollback deletes the Secret of this pod's revision, so the pod must wait for its turn.
        cluster.run("helm rollback rollcall 1");
        replacePods("rollcall-0");
        awaitPods(3);
        // A recovery loses the writes that have not reached the remaining member.
        user.say("stop writing");
        check(user, 3, "rollback");
        assertImages("0.1.0");

        cluster.run(UPGRADE + "--set image.tag=new");
        cluster.run(GUIDE.text("stop-all"));
        cluster.run(GUIDE.text("recover") + " <<<yes");
        cluster.run(GUIDE.text("start-all"));
        check(user, 3, "lost majority");
        assertEndsWithoutFault(user);

        cluster.run(GUIDE.text("uninstall"));
        assertThat(cluster.run(LIST_OBJECTS).lines().filter(name -> name.contains("rollcall")))
                .containsExactlyInAnyOrder(
                        "secret/rollcall-secrets",
                        "secret/rollcall-tls",
                        "persistentvolumeclaim/data-rollcall-0",
                        "persistentvolumeclaim/data-rollcall-1",
                        "persistentvolumeclaim/data-rollcall-2",
                        "persistentvolumeclaim/data-rollcall-3");
    }

    @Test
    void a_service_moves_into_a_deployment_and_is_rolled_out_without_a_failed_call() throws IOException {
        Trial east = new Trial(cluster, "east");
        MovedService orders = new MovedService(cluster);
        east.installWithHelm("");
        orders.startMachine(east);
        TestProcess caller = orders.startCaller(east);
        awaitAnswer(caller, "machine");

        orders.deploy();
        orders.pods().forEach(pod -> awaitAnswer(caller, pod));
        assertThat(east.run(MovedService.GUIDE.text("list")))
                .contains("orders-1")
                .contains(orders.pods());
        assertThat(east.run("rollcall ls")).doesNotContain("CALLER");

        east.run(MovedService.GUIDE.text("maintenance"));
        orders.stopMachine();

        List<String> old = orders.pods();
        cluster.run(MovedService.GUIDE.text("rollout"));
        cluster.run("kubectl -n shop wait --for delete --timeout 5m pods " + String.join(" ", old));
        assertThat(orders.pods()).hasSize(2).allSatisfy(pod -> awaitAnswer(caller, pod));
        long calls = caller.output().lines().count();
        Eventually.until(
                "calls after the old pods have ended",
                () -> caller.output().lines().count() > calls + 10);
        assertEndsWithoutFault(caller);
        assertThat(east.run("rollcall why orders")).contains("ORDERS is healthy");
    }

    @Test
    void another_region_gets_shared_pods_and_takes_over_when_they_fail() throws IOException {
        Trial east = new Trial(cluster, "east");
        Trial west = new Trial(cluster, "west");
        MovedService orders = new MovedService(cluster);
        String eastValues = "settings: {remotes: {west: '" + west.url() + "'}, fallback: public=+pods west}\n";
        east.installWithHelm(eastValues);
        // These values make kubectl apply a Secret, and a Role in another namespace.
        west.installWithKubectl("""
                settings: {remotes: {east: '%s'}, fallback: public=east, health.checks: ['UNUSED: http header=X-Key:sesame']}
                serviceAccount: {create: true}
                kubernetesRemote: {name: local, namespaces: [shop]}
                """.formatted(east.url()));
        orders.deploy();
        west.await("/ns/local/eureka/apps", "ORDERS");
        orders.pods().forEach(pod -> east.await("/eureka/apps", pod));
        // Changes arrive in order, so the west would get the pods before this entry.
        east.run("rollcall register later --id later-1 --host localhost --port 1 --persistent");
        west.await("/ns/east/eureka/apps", "later-1");
        assertThat(west.run("rollcall ls")).doesNotContain("ORDERS");

        east.installWithHelm(eastValues + MovedService.GUIDE.text("shared"));
        orders.pods().forEach(pod -> west.await("/eureka/apps", pod));

        orders.startMachine(west);
        east.await("/ns/west/eureka/apps", "orders-1");
        TestProcess caller = orders.startCaller(east);
        orders.pods().forEach(pod -> awaitAnswer(caller, pod));
        assertThat(caller.output()).doesNotContain("FAULT", "answer of machine");

        orders.togglePods();
        east.await("/metrics", "^registry_failover_applications.*west.* 1");
        awaitAnswer(caller, "machine");
        caller.say("exit");

        orders.stopMachine();
        east.await("/metrics", "^registry_application_verdict.*ORDERS.*unavailable.* 1");
        east.await("/metrics", "^registry_application_up_instances.*ORDERS.* 0");
        assertThat(east.run("rollcall why orders"))
                .contains("ORDERS is unavailable")
                .contains(orders.pods());

        orders.togglePods();
        east.await("/metrics", "^registry_application_up_instances.*ORDERS.* 2");
    }

    @Test
    void one_remote_with_50_namespaces_and_5000_pods_fits_the_default_heap() {
        Trial east = new Trial(cluster, "east");
        cluster.run(
                "printf -- '---\\nkind: Namespace\\napiVersion: v1\\nmetadata: {name: %s}\\n' team-{1..50} | kubectl create -f -");
        String named = "kubernetesRemote: {namespaces: [" + cluster.run("echo team-{1..50},") + "]}";

        int version = 0;
        for (String values : List.of(named, MovedService.GUIDE.text("all"))) {
            east.installWithHelm(values);
            version++;
            cluster.run("version=" + version + "\n" + MANY_PODS);
            cluster.await("curl -sf " + east.url() + "/eureka/apps | grep -o 'version-" + version
                    + "</instanceId>' | wc -l | grep -x 5000");

            east.await("/metrics", "^registry_remote_up.* 1");
            // RollcallRemoteNearlyTooLarge fires above this share.
            assertThat(east.metric("registry_remote_heap_used_bytes"))
                    .isLessThan(0.8 * east.metric("registry_remote_heap_capacity_bytes"));
            assertThat(cluster.run("kubectl -n east get pods -o 'jsonpath={..restartCount}'"))
                    .isEqualTo("0");
        }
        cluster.run("helm uninstall rollcall -n east");
        assertThat(
                        cluster.run(
                                "kubectl get roles,clusterroles,clusterrolebindings -A -o name | grep -c rollcall.east || true"))
                .isEqualTo("0");
    }

    private static void awaitAnswer(TestProcess caller, String host) {
        caller.awaitLine(Pattern.compile("answer of " + host), KubernetesCluster.PATIENCE);
    }

    private void installLastRelease() {
        cluster.unpack("0.1.0");
        cluster.write(
                "values.yaml",
                GUIDE.text("production")
                                .replace("certManager:\n  enabled: true\n", TEST_VALUES)
                                .replace("settings:\n", TEST_SETTINGS)
                        + "\n" + GUIDE.text("service-accounts"));
        cluster.write("access", "pods register@{ns}={app} kube:sub=system:serviceaccount:{ns}:{app}");
        cluster.run("kubectl config set-context --current --namespace registry");
        String printed = cluster.run(GUIDE.text("install"));
        cluster.write(
                "ops",
                "ops:"
                        + Pattern.compile("[\\w-]{32,}")
                                .matcher(printed)
                                .results()
                                .findFirst()
                                .orElseThrow()
                                .group());
        cluster.run(CERTIFICATE);
        cluster.run(GUIDE.text("trust"));
    }

    private void mistypeSettingAndDeleteOldPod() {
        cluster.run(UPGRADE + "--set image.tag=new --set settings.limits.instance=1");
        cluster.await("kubectl logs rollcall-2 | grep -w limits.instance");
        replacePods("rollcall-0");
        cluster.await("kubectl wait pod/rollcall-0 --for condition=Ready");
    }

    /**
     * Deletes pods of the StatefulSet, and waits until they have ended. The wait of kubectl can hang on the new pod
     * with the same name (kubernetes/kubernetes#135562).
     */
    private void replacePods(String names) {
        cluster.run("kubectl get pods " + names + " -o custom-columns=:metadata.uid --no-headers >old-pods");
        cluster.run("kubectl delete pods --wait=false " + names);
        cluster.await("kubectl get pods -o 'jsonpath={..uid}' >pods && ! grep -qFf old-pods pods");
    }

    private void logInWithToken() {
        cluster.run(POD_WITH_TOKEN);
        awaitListed("registry", "billing-1");
        cluster.run("kubectl delete pod billing");
    }

    private void awaitListed(String namespace, String text) {
        cluster.await("curl -sf --cacert trusted.pem -u $(cat ops) https://rollcall.registry.svc:8761/ns/" + namespace
                + "/eureka/apps | grep -o " + text);
    }

    private void assertImages(String tag) {
        assertThat(cluster.run("kubectl get pods -o 'jsonpath={..containers[0].image}'")
                        .replaceAll("\\S+:", ""))
                .isEqualTo(String.join(" ", tag, tag, tag));
    }

    private void awaitPods(int count) {
        cluster.run("kubectl rollout status statefulset/rollcall --timeout 10m");
        cluster.await("kubectl wait pod/rollcall-{0.." + (count - 1) + "} --for condition=Ready");
    }

    private void check(TestProcess user, int pods, String step) {
        awaitPods(pods);
        user.say(pods + " " + step);
        user.awaitLine(Pattern.compile("checked " + step), KubernetesCluster.PATIENCE);
    }

    private static void assertEndsWithoutFault(TestProcess client) {
        client.say("exit");
        assertThat(client.awaitEnd(Eventually.PATIENCE)).as(client::output).isZero();
        assertThat(client.output()).doesNotContain("FAULT");
    }
}
