package io.rollcall.replication.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows that the simulator finds planted faults: each breaks one of its rules. {@code -Dmutant=floor} selects the faults
 * by a pattern for their names, and {@code -Dmutant=.} tries all of them.
 */
@Tag("system")
class MutantsTest {
    private static final int AT_ONCE = 2;
    /** The rarest fault needs over 700 histories, which take five minutes on an idle processor. */
    private static final long MOST_SECONDS = 900;

    @Test
    void every_mutant_compiles(@TempDir Path work) throws IOException {
        try (Laboratory laboratory = new Laboratory(work, MOST_SECONDS)) {
            for (Mutant mutant : PlantedFaults.all()) {
                assertThat(laboratory.compile(mutant.name(), mutant)).isNotEmptyDirectory();
            }
        }
    }

    @Test
    void the_simulator_finds_the_planted_faults() throws Exception {
        Pattern wanted = Pattern.compile(System.getProperty("mutant", "never-evicted|passed-on"));
        List<Mutant> mutants = PlantedFaults.all().stream()
                .filter(mutant -> wanted.matcher(mutant.name()).find())
                .toList();
        assertThat(mutants.stream().map(Mutant::name)).isNotEmpty().doesNotHaveDuplicates();
        Laboratory laboratory = new Laboratory(Files.createDirectories(Path.of("target/mutants")), MOST_SECONDS);
        List<Laboratory.Finding> findings = new ArrayList<>();
        ExecutorService runners = Executors.newFixedThreadPool(AT_ONCE);
        try (laboratory) {
            List<Future<Laboratory.Finding>> running = new ArrayList<>();
            for (Mutant mutant : mutants) {
                running.add(runners.submit(() -> laboratory.examine(mutant)));
            }
            for (Future<Laboratory.Finding> each : running) {
                findings.add(each.get());
                System.out.println(findings.get(findings.size() - 1));
            }
        } finally {
            runners.shutdownNow();
        }
        assertThat(findings).as("every mutant is caught").allMatch(finding -> finding.fate() == Laboratory.Fate.CAUGHT);
    }
}
