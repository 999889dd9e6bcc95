package io.rollcall.server;

import io.rollcall.server.cli.Commands;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.platform.discovery.JdkDns;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.time.InstantSource;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** Entry point of the command line. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        JdkDns.forgetSoon();
        enableCommonPool(System.getProperties(), Runtime.getRuntime().availableProcessors());
        Console console = new Console(
                System.getenv(),
                writer(System.out),
                writer(System.err),
                InstantSource.system(),
                System::nanoTime,
                duration -> TimeUnit.NANOSECONDS.sleep(duration.toNanos()),
                usual -> usual);
        System.exit(Commands.run(console, arguments));
    }

    /**
     * With one or two processors, Java 17 does without its common pool, and its HTTP client starts a thread for each answer
     * of a peer. Must run before the first use of that pool.
     */
    static void enableCommonPool(Properties system, int processors) {
        if (processors <= 2) {
            system.putIfAbsent("java.util.concurrent.ForkJoinPool.common.parallelism", "2");
        }
    }

    private static PrintWriter writer(OutputStream stream) {
        return new PrintWriter(stream, true, Charset.defaultCharset());
    }
}
