package io.rollcall.server.cli.migration;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code rollcall diff}: lists the differences between two registries, once or until they stay equal. */
record RegistryDiff(Console console, boolean json) {
    static final int EQUAL = 0;
    /** Exit code: the registries differ; with {@code --watch}, they still differed at the timeout. */
    static final int DIFFERENT = 1;

    /** Exit code: a registry could not be read. */
    static final int TROUBLE = 2;

    private static final Duration BETWEEN = Duration.ofSeconds(1);

    int once(Supplier<Listing> first, Supplier<Listing> second) {
        DiffReport report = DiffReport.of(first.get(), second.get());
        print(report);
        return report.isEqual() ? EQUAL : DIFFERENT;
    }

    private void print(DiffReport report) {
        if (json) {
            report.printJson(console.out());
        } else {
            report.print(console.out());
        }
    }

    /** Compares every second, until the registries were equal for {@code length} without interruption. */
    int watch(Supplier<Listing> first, Supplier<Listing> second, Duration length, Duration timeout) {
        long start = console.nanos().getAsLong();
        long equalSince = -1;
        String lastProgress = "";
        while (true) {
            @Nullable DiffReport report = null;
            String trouble = "";
            long comparedAt = console.nanos().getAsLong();
            try {
                report = DiffReport.of(first.get(), second.get());
            } catch (CommandFailedException unread) {
                trouble = unread.getMessage();
            }
            boolean equal = report != null && report.isEqual();
            if (!equal) {
                equalSince = -1;
            } else if (equalSince < 0) {
                // The time starts after both answers have arrived: the state before that is unknown.
                equalSince = console.nanos().getAsLong();
            }
            lastProgress = printProgress(lastProgress, report == null ? trouble : report.summary(), comparedAt - start);
            if (report != null && equal && comparedAt - equalSince >= length.toNanos()) {
                print(report);
                return EQUAL;
            }
            if (console.since(start).compareTo(timeout) >= 0) {
                return giveUp(report, trouble, timeout);
            }
            console.sleep(BETWEEN);
        }
    }

    /** Prints progress to standard error, apart from the report, and only if it changed. */
    private String printProgress(String before, String now, long sinceNanos) {
        if (!now.equals(before)) {
            console.err().println("after " + Duration.ofNanos(sinceNanos).toSeconds() + " s: " + now);
        }
        return now;
    }

    private int giveUp(@Nullable DiffReport report, String trouble, Duration timeout) {
        String still = "rollcall: given up after " + timeout.toSeconds() + " s: ";
        if (report == null) {
            console.err().println(still + trouble);
            return TROUBLE;
        }
        print(report);
        console.err().println(still + (report.isEqual() ? "not equal for long enough" : "still different"));
        return DIFFERENT;
    }
}
