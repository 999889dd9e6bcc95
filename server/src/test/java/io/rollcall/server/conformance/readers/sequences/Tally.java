package io.rollcall.server.conformance.readers.sequences;

import java.util.Set;

/**
 * Counts the comparisons by how strictly the model defined the expected answer. This keeps a test from passing only
 * because the model allowed everything.
 */
final class Tally {
    private static final int MOST_SKIPPED_PERCENT = 10;

    private int all;
    private int several;
    private int skipped;

    void count(Set<Answer> allowed) {
        all++;
        several += allowed.size() > 1 ? 1 : 0;
        skipped += allowed.isEmpty() ? 1 : 0;
    }

    void requireFewSkipped() {
        if (100 * skipped > MOST_SKIPPED_PERCENT * all) {
            throw new AssertionError(this + "; the limit is " + MOST_SKIPPED_PERCENT + " %");
        }
    }

    @Override
    public String toString() {
        return "%d comparisons, %d with several answers, %d skipped (%d %%)"
                .formatted(all, several, skipped, 100 * skipped / Math.max(1, all));
    }
}
