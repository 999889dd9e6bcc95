package io.rollcall.server.system.proxies;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A {@link Backend} in a process that a test can kill. It registers and renews with Eureka's default intervals. */
final class BackendProcess {
    private BackendProcess() {}

    static String id(int port) {
        return "orders-" + port;
    }

    static TestProcess start(HttpTarget node, int port) {
        return TestProcess.java(List.of(
                "-Xmx32m",
                "-cp",
                System.getProperty("java.class.path"),
                BackendProcess.class.getName(),
                node.url(),
                Integer.toString(port)));
    }

    /** Takes the URL of a node, and its own port. */
    public static void main(String[] arguments) throws IOException {
        HttpTarget node = () -> arguments[0];
        int port = Integer.parseInt(arguments[1]);
        try (Backend backend = new Backend(id(port), port)) {
            Instance instance =
                    Backends.at("ORDERS", backend.id, "127.0.0.1", port).withLease(LeaseTerms.DEFAULT);
            node.post("/eureka/apps/ORDERS", InstanceBody.of(instance)).expect(204);
            while (true) {
                Eventually.pass(Duration.ofSeconds(instance.lease().renewalSeconds()));
                node.put("/eureka/apps/" + instance.key()).expect(200);
            }
        }
    }
}
