package io.rollcall.server.system.hosts;

import com.sun.net.httpserver.HttpServer;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Vips;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instances of ORDERS on one host. Each answers calls, and renews with Eureka's default intervals in every registry.
 * They begin at different nodes, and try the next node after the time-out that the manual advises.
 */
public final class HostFleet {
    static final int SIZE = 21;
    private static final Duration TIME_OUT = Duration.ofSeconds(2);

    private HostFleet() {}

    /** Takes the host's address, and for each registry the URLs of its nodes with commas between. */
    public static void main(String[] arguments) throws IOException {
        for (int i = 0; i < SIZE; i++) {
            int port = 9_000 + i;
            HttpServer server = HttpServer.create(new InetSocketAddress(port), 16);
            server.createContext("/", exchange -> {
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
            Instance instance = Backends.at("ORDERS", port + "-" + arguments[0], arguments[0], port)
                    .withVips(new Vips("orders", "orders"))
                    .withLease(LeaseTerms.DEFAULT);
            for (String urls : List.of(arguments).subList(1, arguments.length)) {
                List<HttpTarget> nodes = Stream.of(urls.split(",", -1))
                        .map(HttpTarget::of)
                        .collect(Collectors.toCollection(ArrayList::new));
                Collections.rotate(nodes, i);
                new Thread(() -> keepRegistered(instance, nodes)).start();
            }
            Eventually.pass(
                    Duration.ofSeconds(LeaseTerms.DEFAULT.renewalSeconds()).dividedBy(SIZE));
        }
    }

    private static void keepRegistered(Instance instance, List<HttpTarget> nodes) {
        while (true) {
            HttpAnswer answer = nodes.get(0).trySend("PUT", "/eureka/apps/" + instance.key(), "", TIME_OUT);
            if (answer.status() == 404) {
                answer = nodes.get(0)
                        .trySend(
                                "POST",
                                "/eureka/apps/ORDERS",
                                InstanceBody.of(instance).toString(),
                                TIME_OUT);
            }
            if (!answer.isGood()) {
                Collections.rotate(nodes, 1);
            }
            Eventually.pass(
                    Duration.ofSeconds(answer.isGood() ? instance.lease().renewalSeconds() : 1));
        }
    }
}
