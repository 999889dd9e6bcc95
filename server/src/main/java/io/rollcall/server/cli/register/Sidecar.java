package io.rollcall.server.cli.register;

import io.rollcall.client.RegistryClient;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.platform.logging.StandardStreams;
import io.rollcall.server.platform.logging.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an instance registered beside a program. On a signal to stop, this process first cancels the registration
 * and then passes the signal on, so that callers leave before the program does. Thread-safe, because the signal arrives
 * on a thread of its own.
 */
final class Sidecar {
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(100);

    private final Supplier<RegistryClient> startClient;
    private final Instance instance;
    private final Console console;
    private @Nullable RegistryClient client;
    private boolean cancelled;

    Sidecar(Supplier<RegistryClient> startClient, Instance instance, Console console) {
        this.startClient = startClient;
        this.instance = instance;
        this.console = console;
    }

    /** Keeps the instance registered until this process receives a signal to stop. */
    int run() {
        NodeProcess.closeAtExit(this::cancel);
        register();
        return NodeProcess.awaitExit();
    }

    /** Runs a program with the streams of this process, and returns its exit code. */
    int run(List<String> command, boolean awaitsPort, PortProbe port) {
        if (awaitsPort && port.answers()) {
            throw new CommandFailedException(
                    "port " + port.port()
                            + " accepts connections before the program has started: stop the process that uses it, or register with --now");
        }
        Process program = start(command);
        NodeProcess.exitWith(() -> {
            cancel();
            program.destroy();
            return awaitEnd(program);
        });
        while (awaitsPort && program.isAlive() && !port.answers()) {
            console.sleep(PROBE_INTERVAL);
        }
        if (program.isAlive()) {
            register();
        }
        int code = awaitEnd(program);
        cancel();
        return code;
    }

    private static Process start(List<String> command) {
        try {
            return new ProcessBuilder(command).inheritIO().start();
        } catch (IOException failed) {
            throw new CommandFailedException(
                    "cannot start the program: " + Words.printable(String.valueOf(failed.getMessage())));
        }
    }

    private static int awaitEnd(Process program) {
        // No interruption ends this wait, because the exit code of the program is the result.
        return program.onExit().join().exitValue();
    }

    private synchronized void register() {
        if (!cancelled) {
            // Queue the output. Otherwise a full pipe would block the thread that renews the lease.
            StandardStreams.queue();
            RegistryClient started = startClient.get();
            client = started;
            var _ = started.readyAsync()
                    .thenRun(() -> console.warn("registered " + instance.app() + " " + instance.id() + " at "
                            + HostAndPort.join(
                                    instance.hostName(), instance.port().number())));
        }
    }

    private synchronized void cancel() {
        cancelled = true;
        if (client != null) {
            client.close();
        }
    }
}
