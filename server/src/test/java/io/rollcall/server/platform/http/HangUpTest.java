package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.glassfish.grizzly.http.server.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HangUpTest {
    private final EndlessResource resource = new EndlessResource();

    @AutoClose
    private final LocalNode node = new LocalNode(later -> List.of(resource), "workers=1");

    /** Writes its answer until the connection is closed, and then once more. */
    @Path("endless")
    public static final class EndlessResource {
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
        public Response next() {
            return Response.noContent().build();
        }
    }

    @Test
    void a_client_that_hangs_up_during_an_answer_causes_no_log_line() throws IOException {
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
            try (HttpConnection client = new HttpConnection(node.port())) {
                client.send("POST /endless HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n");
                Eventually.until(() -> resource.hasBegun);
            }
            resource.hasClientLeft = true;

            // The pool has one worker, so this answer proves that the first request has ended.
            node.send("POST", "/endless/next", new byte[0]).expect(204);

            assertThat(lines).isEmpty();
        } finally {
            libraries.removeHandler(handler);
        }
    }
}
