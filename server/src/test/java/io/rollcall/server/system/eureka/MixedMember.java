package io.rollcall.server.system.eureka;

import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.traffic.ShowsInstances;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One member of a mixed cluster, Rollcall or Spring. It can be stopped, and started again at its address. */
final class MixedMember implements ShowsInstances, AutoCloseable {
    private final String name;
    private final String serviceUrl;
    private final boolean ours;
    private final Supplier<ServerProcess> start;
    private volatile @Nullable ServerProcess server;
    private volatile boolean wasComplete;

    MixedMember(String name, String serviceUrl, boolean ours, Supplier<ServerProcess> start) {
        this.name = name;
        this.serviceUrl = serviceUrl;
        this.ours = ours;
        this.start = start;
    }

    @Override
    public String url() {
        return serviceUrl.replace("/eureka/", "");
    }

    String serviceUrl() {
        return serviceUrl;
    }

    /** Starts the member and waits until it answers. */
    void start() {
        wasComplete = false;
        server = start.get();
    }

    private ServerProcess running() {
        ServerProcess started = server;
        if (started == null) {
            throw new IllegalStateException(name + " does not run");
        }
        return started;
    }

    void kill() {
        running().kill();
        server = null;
    }

    void stop() {
        running().stop();
        server = null;
    }

    String output() {
        ServerProcess started = server;
        return started == null ? "" : started.output();
    }

    /**
     * Whether clients can rely on this member. A Rollcall node reports this itself. A Spring server does not: it
     * answers from an empty registry right after its start, so it counts as ready once it has shown all instances.
     */
    @Override
    public boolean isReady() {
        if (server == null) {
            return false;
        }
        return ours ? ShowsInstances.super.isReady() : wasComplete;
    }

    /** Marks the member as having shown all instances. */
    void isComplete() {
        wasComplete = true;
    }

    @Override
    public void close() {
        ServerProcess started = server;
        if (started != null) {
            started.kill();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
