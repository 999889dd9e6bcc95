package io.rollcall.server.conformance.readers.sequences;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs sequences, each in a new cluster below the folder. A failure names the shortest sequence that still fails. */
public final class Sequences {
    private final Path folder;
    private int runs;

    record Failure(Sequence sequence, Mismatch mismatch) {}

    public Sequences(Path folder) {
        this.folder = folder;
    }

    public void checkSeed(Topology topology, long seed) {
        System.out.println("seed " + seed + " on " + topology);
        RandomSteps steps = new RandomSteps(seed);
        Sequence empty = topology.emptySequence();
        if (empty.hasRegions()) {
            run(empty, steps::playInRegions).ifPresent(this::report);
        } else {
            run(empty, SequenceRun::new, run -> {
                        steps.play(run);
                        System.out.println(run.tally());
                        run.tally().requireFewSkipped();
                    })
                    .ifPresent(this::report);
        }
    }

    /** Also fails if the run skips a step, because the sequence would then test less than it says. */
    public void check(String text) {
        Sequence sequence = Sequence.parse(text);
        run(
                        sequence,
                        run -> sequence.steps().forEach(step -> {
                            if (!run.take(step)) {
                                throw new AssertionError(
                                        "the step is impossible, or too near to a border of time: " + step);
                            }
                        }))
                .ifPresent(this::report);
    }

    Optional<Failure> run(Sequence sequence, Consumer<Run> steps) {
        return run(sequence, sequence.hasRegions() ? RegionRun::new : SequenceRun::new, steps);
    }

    private <R extends Run> Optional<Failure> run(
            Sequence sequence, BiFunction<Sequence, Path, R> kind, Consumer<R> steps) {
        try (R run = kind.apply(sequence, Files.createDirectories(folder.resolve("run-" + runs++)))) {
            try {
                run.start();
                steps.accept(run);
                run.compare();
                return Optional.empty();
            } catch (Mismatch mismatch) {
                return Optional.of(new Failure(sequence.with(run.taken()), mismatch));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    void report(Failure first) {
        List<Failure> failures = new ArrayList<>(List.of(first));
        Predicate<Sequence> fails =
                sequence -> run(sequence, run -> sequence.steps().forEach(run::take))
                        .map(failures::add)
                        .isPresent();
        Sequence alone = first.sequence.with(first.sequence.steps().stream()
                .filter(step -> first.sequence.hasRegions()
                        || step.instance() == 0
                        || step.instance() == first.mismatch.instance)
                .toList());
        Sequence failing = !alone.equals(first.sequence) && fails.test(alone) ? alone : first.sequence;
        if (!Boolean.getBoolean("unshrunk")) {
            failing.shrink(fails);
        }
        Failure shortest = failures.get(failures.size() - 1);
        throw new AssertionError(
                "%s\nreplay: mvn test -pl server -am -Psystem -Dtest='AllReadersTest#*fixed*' -Dsteps='%s'"
                        .formatted(shortest.mismatch.getMessage(), shortest.sequence),
                first.mismatch);
    }
}
