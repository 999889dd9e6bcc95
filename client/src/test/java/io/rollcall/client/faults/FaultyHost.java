package io.rollcall.client.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.loop.Loop;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** The environment of a client in virtual time. It counts the calls that the client's tasks make, and throws from one. */
final class FaultyHost implements Loop {
    final ManualLoop time = new ManualLoop();
    private final Error fault = new OutOfMemoryError("planted");
    private final int faultyCall;
    private int calls;
    private boolean inTask;

    /** @param faultyCall counted from 1; with 0, no call throws */
    FaultyHost(int faultyCall) {
        this.faultyCall = faultyCall;
    }

    ClientEnvironment environment(RegistryTransport transport, RandomGenerator random) {
        return new ClientEnvironment(
                this,
                () -> counted(time.instant()),
                () -> counted(random.nextLong()),
                () -> random,
                transport,
                this::execute,
                this::execute,
                () -> {});
    }

    int calls() {
        return calls;
    }

    /** Its stack trace shows the call that threw. */
    Error fault() {
        return fault;
    }

    void count() {
        if (inTask && ++calls == faultyCall) {
            fault.fillInStackTrace();
            throw fault;
        }
    }

    private <T> T counted(T value) {
        count();
        return value;
    }

    /** Like a real loop, this one outlasts the planted fault. Any other exception fails the test. */
    Runnable task(Runnable body) {
        return () -> {
            inTask = true;
            try {
                body.run();
            } catch (OutOfMemoryError thrown) {
                assertThat(thrown).isSameAs(fault);
            } finally {
                inTask = false;
            }
        };
    }

    @Override
    public long nanos() {
        return counted(time.nanos());
    }

    @Override
    public void execute(Runnable body) {
        time.execute(counted(task(body)));
    }

    @Override
    public Timer after(Duration delay, Runnable body) {
        return time.after(delay, counted(task(body)));
    }

    @Override
    public Timer every(Duration interval, Runnable body) {
        return time.every(interval, counted(task(body)));
    }
}
