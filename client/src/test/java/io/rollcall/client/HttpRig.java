package io.rollcall.client;

import static io.rollcall.testkit.Eventually.PATIENCE;

import io.rollcall.client.internal.http.RealEnvironment;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.loop.Loop;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;

/** A ready client with real threads and sockets. Its renewals, polls and retries run in virtual time. */
public final class HttpRig implements Loop, AutoCloseable {
    final RegistryClient client;
    private final ClientEnvironment real;
    /** Confined to the real loop. */
    private final ManualLoop timers = new ManualLoop();

    HttpRig(ClientSettings.Builder builder) {
        ClientSettings settings = builder.build();
        real = RealEnvironment.open(settings);
        client = RegistryClient.start(
                settings,
                new ClientEnvironment(
                        this,
                        timers,
                        real.random(),
                        real.randomOfCaller(),
                        real.transport(),
                        real.background(),
                        real.callbacks(),
                        real.closing()));
        client.awaitReady(PATIENCE);
    }

    /** Returns settings whose timeouts only end a test that would wait forever. */
    public static ClientSettings.Builder patient() {
        return ClientSettings.builder()
                .connectTimeout(PATIENCE)
                .requestTimeout(PATIENCE)
                .fetchTimeout(PATIENCE)
                .closeTimeout(PATIENCE);
    }

    /** Advances the time after the client's current task. Returns at once. */
    void advance(Duration time) {
        execute(() -> timers.advance(time));
    }

    @Override
    public long nanos() {
        return timers.nanos();
    }

    @Override
    public void execute(Runnable task) {
        real.loop().execute(task);
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        return timers.after(delay, task);
    }

    @Override
    public void close() {
        client.close();
    }
}
