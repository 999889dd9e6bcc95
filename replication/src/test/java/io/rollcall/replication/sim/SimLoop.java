package io.rollcall.replication.sim;

import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** The event loop of one run of a node. It runs nothing after the node has ended. */
final class SimLoop implements Loop {
    private final Kernel kernel;
    private final Machine machine;
    private final NodeLife life;
    /** Tasks keep their order, whatever their delays are. */
    private long lastTaskAt;

    private boolean isStuck;

    SimLoop(Kernel kernel, Machine machine, NodeLife life) {
        this.kernel = kernel;
        this.machine = machine;
        this.life = life;
    }

    /** Runs no more tasks. */
    void getStuck() {
        isStuck = true;
    }

    private void run(Runnable task) {
        if (!isStuck) {
            life.run(task);
        }
    }

    @Override
    public long nanos() {
        return machine.nanos();
    }

    @Override
    public void execute(Runnable task) {
        lastTaskAt = Math.max(lastTaskAt, kernel.now() + machine.lateness());
        kernel.at(lastTaskAt, machine, () -> run(task));
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        AtomicBoolean cancelled = new AtomicBoolean();
        long due = kernel.now() + Math.max(delay.toNanos(), 0) + machine.lateness();
        kernel.at(due, machine, () -> {
            if (!cancelled.get()) {
                run(task);
            }
        });
        return () -> cancelled.set(true);
    }
}
