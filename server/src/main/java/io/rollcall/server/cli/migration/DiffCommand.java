package io.rollcall.server.cli.migration;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.console.Subcommand;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        exitCodeList = {"0:the registries are equal", "1:the registries differ", "2:a registry cannot be read"},
        description = "Compares two registries. Each may be a Rollcall node, a Eureka server or a Nacos server.")
public final class DiffCommand implements Subcommand {
    private static final int DIFFERENT = 1;
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);
    private static final String URL =
            "URL of a registry, with credentials as in https://name:password@host/. The URL of a Nacos server ends with /nacos.";

    @Parameters(index = "0", paramLabel = "FIRST", description = URL)
    private String firstUrl = "";

    @Parameters(index = "1", paramLabel = "SECOND", description = URL)
    private String secondUrl = "";

    @Option(
            names = "--first-credentials-file",
            paramLabel = "FILE",
            description = "Replaces --credentials-file for FIRST.")
    private @Nullable Path firstCredentials;

    @Option(
            names = "--watch",
            description = "Compares every second, until the registries have been equal for the time in --for.")
    private boolean watches;

    @Option(
            names = "--except",
            paramLabel = "APP",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            description = "Applications to leave out, such as the Eureka servers' own.")
    private List<String> excepted = List.of();

    @Option(names = "--json", description = "Prints only JSON on standard output.")
    private boolean json;

    @Mixin
    private final MigrationOptions options = new MigrationOptions();

    private @Nullable Duration equalFor;
    private @Nullable Duration timeout;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "How long the registries must stay equal. Default: 10s.")
    void setEqualFor(String typed) {
        equalFor = OptionValue.duration("for", typed, "0s", "1h");
    }

    @Option(names = "--timeout", paramLabel = "TIME", description = "The timeout of --watch. Default: 5m.")
    void setTimeout(String typed) {
        timeout = OptionValue.duration("timeout", typed, "1s", "24h");
    }

    @Override
    public int run(Console console) {
        NodeAccess access = options.access.open(console);
        RegistryHttp http = access.http(options.within);
        RegistryAddress one = access.withCredentials("--first-credentials-file", firstCredentials)
                .anyRegistry("FIRST", firstUrl, console.environment());
        RegistryAddress other = access.anyRegistry("SECOND", secondUrl, console.environment());
        options.checkGroups(one, other);
        Supplier<Listing> first = options.reader(one, access, http, console);
        Supplier<Listing> second = options.reader(other, access, http, console);
        Set<String> unchecked = new LinkedHashSet<>(excepted);
        Supplier<DiffReport> comparison = () -> compare(first.get(), second.get(), unchecked, console);
        if (watches) {
            return watch(comparison, console);
        }
        if (equalFor != null || timeout != null) {
            throw new CommandFailedException((equalFor != null ? "--for" : "--timeout") + " goes with --watch only");
        }
        DiffReport report = comparison.get();
        print(report, console);
        return report.isEqual() ? 0 : DIFFERENT;
    }

    /** @param unchecked the names of {@code --except} that no comparison has looked for yet, so that a watch warns once */
    private DiffReport compare(Listing first, Listing second, Set<String> unchecked, Console console) {
        unchecked.stream()
                .filter(name -> !first.has(name) && !second.has(name))
                .forEach(name -> console.warn(
                        "neither registry has the application '" + name + "'; --except takes whole names"));
        unchecked.clear();
        return DiffReport.of(first.without(excepted), second.without(excepted));
    }

    /** Compares until the registries were equal without a break. Progress goes to standard error, apart from the report. */
    private int watch(Supplier<DiffReport> comparison, Console console) {
        Duration length = Objects.requireNonNullElse(equalFor, Duration.ofSeconds(10));
        Duration limit = Objects.requireNonNullElse(timeout, Duration.ofMinutes(5));
        long start = console.nanos().getAsLong();
        @Nullable Duration equalSince = null;
        String lastProgress = "";
        while (true) {
            Duration comparedAt = console.since(start);
            @Nullable DiffReport report = null;
            String progress;
            try {
                report = comparison.get();
                progress = report.summary();
            } catch (CommandFailedException unread) {
                progress = unread.getMessage();
            }
            // The time starts after both answers have arrived: the state before that is unknown.
            equalSince = report != null && report.isEqual()
                    ? Objects.requireNonNullElse(equalSince, console.since(start))
                    : null;
            if (!progress.equals(lastProgress)) {
                console.err().println("after " + comparedAt.toSeconds() + " s: " + progress);
                lastProgress = progress;
            }
            if (report != null
                    && equalSince != null
                    && comparedAt.minus(equalSince).compareTo(length) >= 0) {
                print(report, console);
                return 0;
            }
            if (console.since(start).compareTo(limit) >= 0) {
                return giveUp("given up after " + limit.toSeconds() + " s: ", report, progress, console);
            }
            console.sleep(WATCH_INTERVAL);
        }
    }

    private int giveUp(String givenUp, @Nullable DiffReport report, String trouble, Console console) {
        if (report == null) {
            throw new CommandFailedException(givenUp + trouble);
        }
        print(report, console);
        console.warn(givenUp + (report.isEqual() ? "not equal for long enough" : "still different"));
        return DIFFERENT;
    }

    private void print(DiffReport report, Console console) {
        if (json) {
            report.printJson(console.out());
        } else {
            report.print(console.out());
        }
    }
}
