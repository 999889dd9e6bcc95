package io.rollcall.benchmarks;

import io.rollcall.client.wire.EurekaJson;
import io.rollcall.server.registry.view.Query;
import org.HdrHistogram.Histogram;

/**
 * Measures how soon a change can be read. Registers an instance again with other metadata, and times the registration,
 * the next full answer and the next delta, both compressed. All other registrations are older than the changes in a
 * delta.
 */
final class ViewsCommand {
    private static final int WARM_UP = 2_000;
    private static final int ROUNDS = 2_000;

    private ViewsCommand() {}

    static void run() {
        System.out.println(Machine.describe());
        System.out.printf("after %d warm-up changes, %d changes; times in ms%n%n", WARM_UP, ROUNDS);
        System.out.println("| registry | what | median | p99 | worst | bytes |");
        System.out.println("|---|---|---|---|---|---|");
        measure(new Fleet(100, 100));
        measure(new Fleet(1, 10_000));
    }

    private static void measure(Fleet fleet) {
        InProcess node = new InProcess();
        node.registerAll(fleet);
        node.outliveDeltas();
        Histogram change = new Histogram(3);
        Histogram full = new Histogram(3);
        Histogram delta = new Histogram(3);
        int fullBytes = 0;
        int deltaBytes = 0;
        for (int turn = 0; turn < WARM_UP + ROUNDS; turn++) {
            byte[] body = EurekaJson.registration(fleet.changed((int) (turn * 7_919L % fleet.size()), turn));
            long started = System.nanoTime();
            node.register(body);
            long registered = System.nanoTime();
            fullBytes = node.read(Query.ALL).length();
            long fullRead = System.nanoTime();
            deltaBytes = node.read(Query.DELTA).length();
            long deltaRead = System.nanoTime();
            if (turn >= WARM_UP) {
                change.recordValue(registered - started);
                full.recordValue(fullRead - registered);
                delta.recordValue(deltaRead - fullRead);
            }
            node.outliveDeltas();
        }
        String name = fleet.applications() + " x " + fleet.perApplication();
        print(name, "registering the change", change, 0);
        print(name, "next full answer", full, fullBytes);
        print(name, "next delta (one change)", delta, deltaBytes);
    }

    private static void print(String fleet, String what, Histogram nanos, int bytes) {
        Figures.say(
                "| %s | %s | %.3f | %.3f | %.3f | %d |",
                fleet, what, Figures.millis(nanos, 50), Figures.millis(nanos, 99), Figures.millis(nanos, 100), bytes);
    }
}
