package io.rollcall.server.maintenance.rules;

import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.selectors.EncodedWords;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a rule covered before the deployment. The end of the rule waits for as many new instances. */
public record Baseline(Map<StoredName, Counts> byApplication) {
    public static final Baseline EMPTY = new Baseline(Map.of());

    /** Begins the field of a row that has the processes. Release 8 passes that field on, or omits it. */
    static final String PROCESSES = "processes ";

    /**
     * The matching instances of one application.
     *
     * @param expected how many were living, or were announced
     * @param keptOut how many reported UP, but got no calls because of another rule, an override or a weight
     * @param newestDirty the newest lastDirtyTimestamp of all of them
     * @param processes a hash for each of them; null if one has named no process, or if there are too many
     */
    public record Counts(
            int expected,
            int keptOut,
            long newestDirty,
            @Nullable Set<Integer> processes) {
        public static final Counts NONE = new Counts(0, 0, 0, null);

        private static final int MOST_PROCESSES = 64;

        /** How many must run again before the rule ends. */
        public int running() {
            return expected + keptOut;
        }

        public Counts plus(Counts other) {
            Set<Integer> both = processes == null || other.processes == null
                    ? null
                    : Stream.concat(processes.stream(), other.processes.stream())
                            .collect(Collectors.toUnmodifiableSet());
            return new Counts(
                    expected + other.expected,
                    keptOut + other.keptOut,
                    Math.max(newestDirty, other.newestDirty),
                    both == null || both.size() > MOST_PROCESSES ? null : both);
        }
    }

    public Baseline {
        byApplication = Map.copyOf(byApplication);
    }

    public Counts of(StoredName application) {
        return byApplication.getOrDefault(application, Counts.NONE);
    }

    public List<StoredName> applications() {
        return byApplication.keySet().stream()
                .sorted(Comparator.comparing(StoredName::text))
                .toList();
    }

    /** Adds applications and processes, and advances timestamps. The numbers stay, because instances may have stopped since. */
    public Baseline updatedBy(Baseline later) {
        Map<StoredName, Counts> next = new HashMap<>(byApplication);
        later.byApplication.forEach((application, counts) -> next.merge(
                application, counts, (known, now) -> known.plus(new Counts(0, 0, now.newestDirty, now.processes))));
        return new Baseline(next);
    }

    public Baseline expecting(StoredName application, int instances) {
        Map<StoredName, Counts> next = new HashMap<>(byApplication);
        next.put(application, new Counts(instances, 0, of(application).newestDirty, of(application).processes));
        return new Baseline(next);
    }

    Baseline within(RuleTarget target) {
        Map<StoredName, Counts> next = new HashMap<>(byApplication);
        next.keySet().removeIf(application -> !target.covers(application.namespace()));
        return new Baseline(next);
    }

    String text() {
        return EncodedWords.join(applications().stream()
                .flatMap(app -> Stream.of(app, of(app).expected, of(app).keptOut, of(app).newestDirty)));
    }

    /** Empty if no application has known processes. */
    Optional<String> processesText() {
        String words = EncodedWords.join(applications().stream()
                .flatMap(app -> Stream.ofNullable(of(app).processes)
                        .flatMap(hashes -> Stream.of(
                                app,
                                hashes.stream()
                                        .sorted()
                                        .map(Integer::toHexString)
                                        .collect(Collectors.joining("."))))));
        return words.isEmpty() ? Optional.empty() : Optional.of(PROCESSES + words);
    }

    int processCount() {
        return byApplication.values().stream()
                .mapToInt(counts -> counts.processes == null ? 0 : counts.processes.size())
                .sum();
    }

    /** Parses {@link #text} and {@link #processesText}. Throws IllegalArgumentException for a malformed text. */
    static Baseline parse(String text, Optional<String> processesText) {
        Map<String, Set<Integer>> processes = new HashMap<>();
        for (List<String> words :
                EncodedWords.groups(processesText.orElse(PROCESSES).substring(PROCESSES.length()), 2)) {
            processes.put(
                    words.get(0),
                    Stream.of(words.get(1).split("[.]", -1))
                            .map(hash -> Integer.parseUnsignedInt(hash, 16))
                            .collect(Collectors.toUnmodifiableSet()));
        }
        Map<StoredName, Counts> counts = new HashMap<>();
        for (List<String> words : EncodedWords.groups(text, 4)) {
            counts.put(
                    new StoredName(words.get(0)),
                    new Counts(
                            Integer.parseInt(words.get(1)),
                            Integer.parseInt(words.get(2)),
                            Long.parseLong(words.get(3)),
                            processes.get(words.get(0))));
        }
        return new Baseline(counts);
    }
}
