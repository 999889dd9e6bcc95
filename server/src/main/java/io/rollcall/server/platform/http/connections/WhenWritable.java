package io.rollcall.server.platform.http.connections;

import org.glassfish.grizzly.WriteHandler;

/** Runs a task once a client has read enough for the next write, or is gone. */
public record WhenWritable(Runnable task) implements WriteHandler {
    @Override
    public void onWritePossible() {
        task.run();
    }

    @Override
    public void onError(Throwable gone) {
        task.run();
    }
}
