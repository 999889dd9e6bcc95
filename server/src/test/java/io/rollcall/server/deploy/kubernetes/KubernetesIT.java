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
            "helm upgrade rollcall rollcall-0.1.0/deploy/helm/rollcall --reset-then-reuse-values ";

    /** Four pods must fit on two processors. */
    private static final String TEST_VALUES =
            """
            tls: {existingSecret: rollcall-tls}
            minReadySeconds: 1
            resources: {requests: {cpu: 300m, memory: 512Mi}, limits: {memory: 512Mi}}
            """;

    /** Does the work of cert-manager. */
    private static final String CERTIFICATE =
            """
            new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90'
            $new -subj /CN=ca -keyout ca.key -out ca.crt
            $new -subj /CN=rollcall -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE \\
              -addext 'subjectAltName=DNS:rollcall.registry.svc,DNS:*.rollcall-nodes.registry.svc'
            kubectl create secret generic rollcall-tls --from-file=tls.key,tls.crt,ca.crt
            """;

    private static final String POD_WITH_TOKEN =
            """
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

    /** The service borrows the Java runtime of Rollcall's image. */
    private static final String ORDERS_CONTAINER =
            """
            image: registry.example.org/rollcall:new
            command: [/opt/java/bin/java, -Xmx32m, -cp, /classes, io.rollcall.server.deploy.kubernetes.OrdersService]
            resources: {requests: {cpu: 100m}}
            volumeMounts: [{name: classes, mountPath: /classes}]
            """;

    @AutoClose
    private KubernetesCluster cluster;

    @BeforeAll
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void startCluster() throws IOException {
        Path last = Needs.file(
                Path.of(RollcallJar.LAST.file().toString().replaceFirst("jar$", "tar.gz")), ".ci/build-releases last");
        Path current = ReleaseArchive.newest();
        cluster = new KubernetesCluster();
        cluster.awaitReady();
        cluster.load(last, "0.1.0");
        cluster.load(current, "new");
    }

    @AfterEach
    void deletePods() {
        cluster.run("kubectl delete statefulsets,deployments --all -A; kubectl delete pods --all -A --now");
    }

    @Test
    void instances_and_entries_survive_upgrades_lost_pods_lost_volumes_and_scaling() {
        installLastRelease();
        TestProcess user = cluster.start(KubernetesCluster.java(RegistryUser.class));
        check(user, 3, "installation");

        unpack("new");
        mistypeSettingAndDeleteOldPod();
        cluster.run(GUIDE.text("upgrade").replace("--reset-then-reuse-values", "-f values.yaml"));
        check(user, 3, "upgrade");
        assertImages("new");
        assertThat(cluster.run("kubectl logs rollcall-0"))
                .contains("has loaded BoringSSL")
                .doesNotContain("The heap may grow");
        assertThat(cluster.run(GUIDE.text("status"))).contains("rollcall-0");
        logInWithToken();

        mistypeSettingAndDeleteOldPod();
        cluster.run(UPGRADE + "--reset-values -f values.yaml --set image.tag=new");
        check(user, 3, "wrong setting");

        cluster.run("kubectl delete pod rollcall-0");
        check(user, 3, "one deleted pod");
        cluster.run("kubectl delete pods --all");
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

        cluster.run("helm rollback rollcall 1");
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
    }

    @Test
    void a_service_moves_into_a_deployment_and_is_rolled_out_without_a_failed_call() {
        Guide move = new Guide("docs/kubernetes-services.md");
        String url = "http://rollcall.trial.svc:8761";
        String atTrial = "export ROLLCALL_AT=" + url + "\n";
        unpack("new");
        cluster.write("values.yaml", "{trial: true, image: {tag: new}}");
        cluster.write("pods.yaml", move.text("values"));
        cluster.run("kubectl create namespace shop; kubectl create namespace trial");
        cluster.run(move.text("upgrade").replace("-n registry", "-n trial").replace("upgrade", "install"));
        cluster.start(atTrial
                + "echo $$ >orders.pid; exec env HOSTNAME=machine rollcall register orders --id orders-1 --port 8080 -- "
                + KubernetesCluster.java(OrdersService.class));
        cluster.await("curl -sf " + url + "/eureka/apps/ORDERS/orders-1");
        TestProcess caller = cluster.start(KubernetesCluster.java(OrdersCaller.class) + " " + url + "/eureka/");
        awaitAnswer(caller, "machine");

        cluster.write(
                "orders.yaml",
                move.text("deployment")
                                .replace(
                                        "image: registry.example.org/orders:1",
                                        ORDERS_CONTAINER.indent(10).strip())
                        + "\n      volumes: [{name: classes, hostPath: {path: " + cluster.run("pwd") + "/classes}}]");
        cluster.run(move.text("deploy"));
        ordersPods().forEach(pod -> awaitAnswer(caller, pod));
        assertThat(cluster.run(atTrial + move.text("list")))
                .contains("orders-1")
                .contains(ordersPods());

        cluster.run(atTrial + move.text("maintenance"));
        cluster.run("kill $(cat orders.pid)");
        cluster.await("! curl -s localhost:8080");

        List<String> old = ordersPods();
        cluster.run(move.text("rollout"));
        cluster.run("kubectl -n shop wait --for delete --timeout 5m pods " + String.join(" ", old));
        assertThat(ordersPods()).hasSize(2).allSatisfy(pod -> awaitAnswer(caller, pod));
        long calls = caller.output().lines().count();
        Eventually.until(
                "calls after the old pods have ended",
                () -> caller.output().lines().count() > calls + 10);
        assertEndsWithoutFault(caller);
    }

    private List<String> ordersPods() {
        return cluster.run("kubectl -n shop get pods -o name")
                .replace("pod/", "")
                .lines()
                .toList();
    }

    private static void awaitAnswer(TestProcess caller, String host) {
        caller.awaitLine(Pattern.compile("answer of " + host), KubernetesCluster.PATIENCE);
    }

    private void unpack(String tag) {
        cluster.run("rm -rf rollcall-0.1.0; tar xf " + tag + ".tar.gz --no-same-owner");
    }

    private void installLastRelease() {
        unpack("0.1.0");
        cluster.write(
                "values.yaml",
                GUIDE.text("production").replace("certManager:\n  enabled: true\n", TEST_VALUES) + "\n"
                        + GUIDE.text("service-accounts"));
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
        cluster.run(UPGRADE + "--set settings.limits.instance=1");
        cluster.await("kubectl logs rollcall-2 | grep -w limits.instance");
        cluster.run("kubectl delete pod rollcall-0");
        cluster.await("kubectl wait pod/rollcall-0 --for condition=Ready");
    }

    private void logInWithToken() {
        cluster.run(POD_WITH_TOKEN);
        cluster.await(
                "curl -sf --cacert trusted.pem -u $(cat ops) https://rollcall.registry.svc:8761/ns/registry/eureka/apps | grep -o billing-1");
        cluster.run("kubectl delete pod billing");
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
