package io.rollcall.server;

import io.rollcall.server.cli.Commands;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.Terminal;
import io.rollcall.server.platform.discovery.JdkDns;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.reflect.Field;
import java.nio.charset.Charset;
import java.time.InstantSource;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Entry point of the command line. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        JdkDns.forgetSoon();
        skipUnsafeWarning();
        enableCommonPool(System.getProperties(), Runtime.getRuntime().availableProcessors());
        // No option has such a type, and picocli would load these classes for each command.
        System.setProperty("picocli.converters.excludes", "java\\.sql\\..*");
        Console console = new Console(
                System.getenv(),
                writer(() -> System.out),
                writer(() -> System.err),
                InstantSource.system(),
                System::nanoTime,
                duration -> TimeUnit.NANOSECONDS.sleep(duration.toNanos()),
                usual -> usual,
                Terminal::prompt);
        System.exit(Commands.run(console, arguments));
    }

    /**
     * The JDK's HTTP client completes all responses in the common pool, which has one thread on one or two processors. A
     * second thread keeps one peer's long response from delaying the others. Must run before the first use of that pool.
     */
    static void enableCommonPool(Properties system, int processors) {
        if (processors <= 2) {
            system.putIfAbsent("java.util.concurrent.ForkJoinPool.common.parallelism", "2");
        }
    }

    /**
     * Ratis and Netty use {@code sun.misc.Unsafe}. The JVM warns of that in four lines that bypass the log's format, and
     * that no operator can act on. The start script has a flag against it, but a jar's manifest cannot set that flag.
     */
    private static void skipUnsafeWarning() {
        try {
            Field warned = Class.forName("sun.misc.Unsafe").getDeclaredField("memoryAccessWarned");
            warned.setAccessible(true);
            warned.setBoolean(null, true);
        } catch (ReflectiveOperationException _) {
            // A later Java prints its warning.
        }
    }

    /** Gets the stream again for each write, because a node replaces the standard streams when it starts. */
    private static PrintWriter writer(Supplier<PrintStream> stream) {
        OutputStream current = new OutputStream() {
            @Override
            public void write(int one) {
                stream.get().write(one);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                stream.get().write(bytes, offset, length);
            }

            @Override
            public void flush() throws IOException {
                // checkError() also flushes. The exception tells a command that its output pipe was closed.
                if (stream.get().checkError()) {
                    throw new IOException("the stream cannot be written");
                }
            }
        };
        return new PrintWriter(current, true, Charset.defaultCharset());
    }
}
