package io.rollcall.server.system.clients;

import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.Wiretap;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The set-up for tests of real clients with one server. The tests run in parallel, so each one reads a registry that the
 * others change.
 */
@Execution(ExecutionMode.CONCURRENT)
@ExtendWith(ServerOfClass.class)
public abstract class ClientContract {
    /** The server itself. Its requests are not recorded. */
    public ServerProcess server;

    /** Its service URL. */
    public HttpTarget wire;

    /** Records what the clients send, and the answers. */
    @AutoClose
    public Wiretap tap;

    /** The service URL for clients, which leads through the tap. */
    public String serviceUrl;

    @BeforeAll
    static void bePatient() {
        Awaitility.setDefaultTimeout(Eventually.PATIENCE);
    }

    @BeforeEach
    void reach(ServerProcess server) {
        this.server = server;
        wire = server.eureka();
        tap = new Wiretap(server);

        serviceUrl = server.serviceUrl().replace(":" + server.port() + "/", ":" + tap.port() + "/");
        // A client with an empty list never requests a delta.
        InstanceShapes.register(wire, "SEED", "seed-1");
    }

    /** Returns how often such a request was answered with that status. */
    public int answered(String method, String path, int status) {
        return tap.answered(method, path, status);
    }
}
