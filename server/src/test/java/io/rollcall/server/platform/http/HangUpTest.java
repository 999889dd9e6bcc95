package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.http.workers.Workers;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.http.server.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class HangUpTest {
    private final EndlessResource resource = new EndlessResource();

    @AutoClose
    private final LocalNode node = new LocalNode(later -> List.of(resource), "workers=1");

    /** Writes its answer until the connection is closed, and then once more. */
    @Path("endless")
    public static final class EndlessResource {
        private final CompletableFuture<Connection<?>> connection = new CompletableFuture<>();
        private volatile boolean hasBegun;
        private volatile boolean hasClientLeft;

        @POST
        @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
        public Response post(@Context Request request) {
            byte[] part = new byte[16 << 10];
            StreamingOutput body = out -> {
                out.write(part);
                hasBegun = true;
                Eventually.until(() -> hasClientLeft);
                while (request.getRequest().getConnection().isOpen()) {
                    out.write(part);
                    out.flush();
                }
                out.write(part);
            };
            return Response.ok(body).type("text/plain").build();
        }

        @POST
        @Path("next")
        @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
        public Response next(@Context Request request) {
            connection.complete(request.getRequest().getConnection());
            return Response.noContent().build();
        }
    }

    @Test
    void a_client_that_hangs_up_during_an_answer_causes_no_log_line() throws Throwable {
        assertLogsNothing(() -> {
            try (HttpConnection client = new HttpConnection(node.port())) {
                client.send("POST /endless HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n");
                Eventually.until(() -> resource.hasBegun);
            }
            resource.hasClientLeft = true;

            // The pool has one worker, so this answer proves that the first request has ended.
            node.send("POST", "/endless/next", new byte[0]).expect(204);
        });
    }

    @Test
    void a_connection_that_closes_before_a_large_answer_causes_no_log_line() throws Throwable {
        for (int i = 0; i < 200; i++) {
            node.register("SHOP", "s-" + i);
        }
        Workers workers = node.node.http().workers();
        CompletableFuture<Void> release = new CompletableFuture<>();
        workers.executor(WorkerPool.READS).execute(release::join);
        Eventually.until(() -> !workers.isWaiting(WorkerPool.READS));
        assertLogsNothing(() -> {
            try (HttpConnection client = new HttpConnection(node.port())) {
                client.ask(HttpConnection.post("/endless/next", "", "")).expect(204);
                client.send(HttpConnection.get("/eureka/apps"));
                Eventually.until(() -> workers.isWaiting(WorkerPool.READS));
                resource.connection.join().terminate().get();
            } finally {
                release.complete(null);
            }
            CompletableFuture.runAsync(() -> {}, workers.executor(WorkerPool.READS))
                    .join();
        });
    }

    private static void assertLogsNothing(Executable calls) throws Throwable {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        Handler handler = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord line) {
                lines.add(line.getLevel() + " " + line.getMessage());
            }
        };
        Logger libraries = Logger.getLogger("org.glassfish");
        libraries.addHandler(handler);
        try {
            calls.execute();
            assertThat(lines).isEmpty();
        } finally {
            libraries.removeHandler(handler);
        }
    }
}
