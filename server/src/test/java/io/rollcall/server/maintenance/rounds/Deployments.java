package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.protocol.v1.operators.MaintenanceQuery;
import io.rollcall.server.registry.Caller;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Registers instances, and runs requests without HTTP, so that only the node's own waits move the clock. */
final class Deployments {
    /** The lease of a process that no test renews. */
    static final LeaseTerms KILLED = new LeaseTerms(30, 89);

    private final VirtualTime time;

    /** Runs all the time while {@code off} waits. */
    private final Runnable renewals;

    Deployments(VirtualTime time, Runnable renewals) {
        this.renewals = renewals;
        this.time = time;
    }

    /** A process that has just started on the host web-NUMBER. */
    Instance process(String app, String id, int host) {
        time.pass(Duration.ofMillis(1));
        return Instance.of(
                        app,
                        id,
                        "web-" + host,
                        "10.0.0." + host,
                        new Port(8000 + Math.floorMod(id.hashCode(), 1000), true))
                .withLease(new LeaseTerms(30, 3_000))
                .withLastDirtyTimestamp(time.millis());
    }

    /** Runs a line such as "on app=orders host=web-1". Returns the state or the problem's code, with all texts. */
    String run(LocalNode at, String line) {
        CompletableFuture<String> answer = start(at, line, () -> false);
        time.passUntil(() -> {
            if (line.startsWith("off ")) {
                renewals.run();
            }
            return answer.isDone();
        });
        return answer.join();
    }

    CompletableFuture<String> start(LocalNode at, String line, BooleanSupplier hasHungUp) {
        MultivaluedMap<String, String> query = new MultivaluedHashMap<>();
        Stream.of(line.split(" ", -1))
                .skip(1)
                .map(word -> word.split("=", 2))
                .forEach(pair -> query.add(pair[0], pair.length == 1 ? "true" : pair[1]));
        var request = MaintenanceQuery.parse(query, List.copyOf(query.keySet()), Namespace.PUBLIC, Caller.NODE);
        Coordinator coordinator = at.node.maintenance().coordinator();
        return (line.startsWith("on ") ? coordinator.on(request, hasHungUp) : coordinator.off(request, hasHungUp))
                .thenApply(Deployments::describe)
                .exceptionally(failure -> {
                    if (failure.getCause() instanceof ProblemException refusal) {
                        return refusal.problem().code() + ": " + refusal.getMessage();
                    }
                    throw new AssertionError(failure);
                })
                .toCompletableFuture();
    }

    private static String describe(MaintenanceDocument answer) {
        return Objects.requireNonNullElse(answer.waitsFor(), answer.state()) + ": " + answer.message()
                + answer.instances().stream()
                        .filter(row -> row.problem() != null)
                        .map(row -> "\n" + row.instance().id() + " " + row.problem())
                        .collect(Collectors.joining())
                + answer.warnings().stream().map(warning -> "\n" + warning).collect(Collectors.joining());
    }

    /** Renews the instances of a home, except those that stand for killed processes. */
    static void renewAll(LocalNode at) {
        at.replica.leases().ownInstances().stream()
                .filter(key -> at.stored(key).lease().duration().toSeconds() != KILLED.durationSeconds())
                .forEach(at::renew);
    }

    /** The ids of ORDERS that get calls. */
    static List<String> up(LocalNode at) {
        return at.node.reader().list(Namespace.PUBLIC).instances("ORDERS").stream()
                .filter(each -> each.status() == InstanceStatus.UP)
                .map(each -> each.key().id())
                .toList();
    }
}
