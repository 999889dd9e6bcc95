package io.rollcall.server.system.clients;

import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.Wiretap;
import java.net.URI;
import java.time.Duration;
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
    public ServerProcess wire;

    /** Records what the clients send, and the answers. */
    @AutoClose
    public Wiretap tap;

    /** The service URL for clients, which leads through the tap. */
    public String serviceUrl;

    @BeforeAll
    static void bePatient() {
        // Long, because the build machine may be busy. These tests do not measure speed.
        Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
    }

    @BeforeEach
    void reach(ServerProcess server) {
        wire = server;
        tap = new Wiretap(server);
        int port = URI.create(server.serviceUrl()).getPort();
        serviceUrl = server.serviceUrl().replace(":" + port + "/", ":" + tap.port() + "/");
        // A client with an empty list never requests a delta.
        InstanceShapes.register(wire, "SEED", "seed-1");
    }

    /** Returns how often such a request was answered with that status. */
    public int answered(String method, String path, int status) {
        return tap.answered(method, path, status);
    }
}
