package io.rollcall.spring;

import io.rollcall.spring.InstalledSample.Dependency;
import io.rollcall.spring.MeasuredRun.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints what callers notice of changes with the starter, and with the unchanged Netflix client in its place. Both run
 * at the same time, each with a node of its own, and have the same load. No build runs it; docs/spring-boot.md has the
 * command.
 */
class NetflixComparison {
    private static final String BOOT = "3.5.16";
    /** The Netflix client polls every 30 s, and Spring's load balancer keeps its answer for 35 s. */
    private static final Duration OLDEST_LIST = Duration.ofSeconds(66);

    @Test
    void prints_what_callers_notice(@TempDir Path folder) throws Exception {
        try (InstalledSample sample = new InstalledSample(folder)) {
            // One after the other, because the build needs the processors.
            Path starter = sample.built(BOOT, Dependency.STARTER);
            Path netflix = sample.built(BOOT, Dependency.NETFLIX);
            ExecutorService threads = Executors.newFixedThreadPool(2);
            try {
                Future<List<Outcome>> first = threads.submit(run(starter, sample.server()));
                Future<List<Outcome>> second = threads.submit(run(netflix, sample.server()));
                System.out.print(table(first.get(), second.get()));
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private static Callable<List<Outcome>> run(Path applications, Path server) {
        return () -> {
            Path jdk = Path.of(System.getProperty("java.home"));
            try (SampleProcesses processes = SampleProcesses.plain(jdk, applications, server);
                    MeasuredRun run = new MeasuredRun(processes, OLDEST_LIST, /* withCounter= */ false)) {
                return run.outcomes();
            }
        };
    }

    private static String table(List<Outcome> starter, List<Outcome> netflix) {
        StringBuilder table =
                new StringBuilder("| an instance | client | first call after | failed calls | during |\n");
        table.append("|---|---|---|---|---|\n");
        for (int event = 0; event < starter.size(); event++) {
            table.append(row("starter", starter.get(event))).append(row("Netflix", netflix.get(event)));
        }
        return table.toString();
    }

    private static String row(String client, Outcome outcome) {
        String firstCall = outcome.firstCallMillis() < 0 ? "" : seconds(outcome.firstCallMillis());
        String during = outcome.failures().isEmpty() ? "" : seconds(outcome.failingMillis());
        return String.format(
                "| %s | %s | %s | %d | %s |%n",
                outcome.event(), client, firstCall, outcome.failures().size(), during);
    }

    private static String seconds(long millis) {
        return millis < 1_000 ? millis + " ms" : Math.round(millis / 1_000.0) + " s";
    }
}
