package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.HostAndPort;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The lists that Kubernetes gives after the script {@code create-objects}, and the instances that they must map to. */
final class RecordedLists {
    static final Path FOLDER = Path.of("src/test/resources/fixtures/kubernetes").toAbsolutePath();

    static final String PODS = """
            DUAL/one http://[fd01::4]:80 UP
            EAGER/orders-a http://10.1.0.1:8080 UP
            EAGER/orders-b http://10.1.0.2:8080 DOWN
            EAGER/orders-c http://10.1.0.3:8080 OUT_OF_SERVICE
            FIRST/one https://10.1.0.4:7 UP
            MANUAL/10.2.0.1:5432 http://10.2.0.1:5432 UP
            MIXED/mixed-a http://10.1.0.5:8001 UP
            MIXED/mixed-b http://10.1.0.6:8002 UP
            ORDERS/orders-a http://10.1.0.1:8080 UP
            ORDERS/orders-b http://10.1.0.2:8080 DOWN
            ORDERS/orders-c http://10.1.0.3:8080 OUT_OF_SERVICE
            PAY_MENTS/one http://10.1.0.4:9090 UP
            REUSED/reused-b http://10.1.0.8:80 UP
            SECURE/one https://10.1.0.4:8443 UP
            """;

    private RecordedLists() {}

    /** Returns one line for each instance, sorted. */
    static String describe(List<Application> applications) {
        return applications.stream()
                .flatMap(application -> application.instances().stream())
                .map(listed -> listed.key() + " " + url(listed.instance()) + " "
                        + listed.instance().status() + "\n")
                .sorted()
                .collect(Collectors.joining());
    }

    static String url(Instance instance) {
        Destination to = Destination.of(instance);
        return (to.isSecure() ? "https://" : "http://") + HostAndPort.join(to.hostName(), to.port());
    }
}
