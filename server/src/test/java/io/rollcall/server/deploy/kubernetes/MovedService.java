package io.rollcall.server.deploy.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.conformance.guides.Guide;
import io.rollcall.server.deploy.Chart;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.util.List;

/** The service of the guide, as a process on the machine and as pods in the namespace {@code shop}. */
final class MovedService {
    static final Guide GUIDE = new Guide("docs/kubernetes-services.md");

    /** The service borrows the Java runtime of Rollcall's image. */
    private static final String CONTAINER = """
            image: registry.example.org/rollcall:new
            command: [/opt/java/bin/java, -Xmx32m, -cp, /classes, io.rollcall.server.deploy.kubernetes.OrdersService]
            resources: {requests: {cpu: 100m}}
            volumeMounts: [{name: classes, mountPath: /classes}]
            """;

    private final KubernetesCluster cluster;

    MovedService(KubernetesCluster cluster) {
        this.cluster = cluster;
        cluster.run("kubectl create namespace shop");
        cluster.write(
                "orders.yaml",
                GUIDE.text("deployment")
                                .replace(
                                        "image: registry.example.org/orders:1",
                                        CONTAINER.indent(10).strip())
                        + "\n      volumes: [{name: classes, hostPath: {path: " + cluster.run("pwd") + "/classes}}]");
    }

    void startMachine(Trial registry) {
        cluster.start(
                "echo $$ >orders.pid; exec env HOSTNAME=machine rollcall register orders --id orders-1 --port 8080 --at "
                        + registry.url() + " -- " + KubernetesCluster.java(OrdersService.class));
        registry.await("/eureka/apps", "orders-1");
    }

    void stopMachine() {
        cluster.run("kill $(cat orders.pid)");
        cluster.await("! curl -s localhost:8080");
    }

    /** The caller has the variable of the guide's pods, so it also stands for a service that keeps its client. */
    TestProcess startCaller(Trial registry) throws IOException {
        JsonNode variable = Chart.parse(GUIDE.text("deployment"))
                .first("Deployment")
                .findValue("env")
                .get(0);
        return cluster.start(
                variable.path("name").asText() + "=" + variable.path("value").asText() + " "
                        + KubernetesCluster.java(OrdersCaller.class) + " " + registry.url() + "/eureka/");
    }

    void deploy() {
        cluster.run(GUIDE.text("deploy"));
    }

    List<String> pods() {
        return cluster.run("kubectl -n shop get pods -o name")
                .replace("pod/", "")
                .lines()
                .toList();
    }

    /** Lets all pods fail their calls and readiness probes, or lets them recover. */
    void togglePods() {
        cluster.run("for ip in $(kubectl -n shop get pods -o 'jsonpath={..podIP}'); do curl -s $ip:8080/toggle; done");
    }
}
