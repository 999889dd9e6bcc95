package io.rollcall.server.process;

import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.TestProcess;
import java.util.Optional;

/** A server of the Eureka protocol in its own process. Paths of requests are below its service URL. */
public abstract class ServerProcess implements HttpTarget, AutoCloseable {
    private final TestProcess process;
    private final String serviceUrl;

    ServerProcess(TestProcess process, String serviceUrl) {
        this.process = process;
        this.serviceUrl = serviceUrl;
    }

    /** How the server is secured; empty for plain HTTP without credentials. */
    public Optional<SecuredSetup> setup() {
        return Optional.empty();
    }

    /** The service URL to configure in clients, with the final slash, and with a name and a secret if it needs them. */
    public String serviceUrl() {
        return serviceUrl;
    }

    @Override
    public String url() {
        return serviceUrl;
    }

    public TestProcess process() {
        return process;
    }

    /** Returns everything that the process has printed. */
    public String output() {
        return process.output();
    }

    /** Kills the process, as in a crash. */
    public void kill() {
        process.kill();
    }

    /** Stops the process and returns its exit status. */
    public int stop() {
        return process.stop();
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            process.stop();
        }
    }
}
