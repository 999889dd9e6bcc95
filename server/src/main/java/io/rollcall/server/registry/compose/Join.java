package io.rollcall.server.registry.compose;

import io.rollcall.server.registry.view.RegistryView.Part;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Ranks the own and the joined instances of one application as a single source. Not thread-safe. */
final class Join {
    private static final int BYTES = 800;
    private static final long MIX = 0x9E3779B97F4A7C15L;
    private static final String ONLY_COPIES = "+";

    /** Held instances are hidden without a wait this many times in a row. */
    private static final int PROMPT_HIDINGS = 2;

    private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(30);

    /** Each union is null while it is not needed, because an outdated one would keep replaced instances in memory. */
    private @Nullable Union withOwn;

    private @Nullable Union withoutOwn;

    private int hidings;
    private long hiddenAtNanos;

    /** When the current backoff ends; null without one. */
    private @Nullable Long hideAtNanos;

    /**
     * What callers get unless another fallback has a better rank.
     *
     * @param source stays the same while the deltas of {@code part} are complete
     * @param filtered see {@link ReadinessFilter#effects}
     */
    record Result(Rank rank, String source, Part part, Set<ReadinessFilter.Effect> filtered) {}

    Result update(String name, AllSources sources, long nanos, long oldestNanos) {
        List<Part> parts = sources.ownAndJoined(name);
        Source own = sources.own(name).orElse(null);
        Rank ownRank = own == null ? Rank.NONE : own.ownRank();
        if (ownRank != Rank.OWN_HELD || hiddenAtNanos - oldestNanos < 0) {
            hidings = 0;
        }
        boolean copiesLive = false;
        if (ownRank == Rank.OWN) {
            withoutOwn = null;
        } else {
            withoutOwn = withoutOwn == null ? new Union(true) : withoutOwn;
            Part copies = withoutOwn.update(parts, nanos, oldestNanos);
            copiesLive = sources.doubts()
                            .censusOfCurrent(copies.listed(), any -> true)
                            .living()
                    > 0;
            if (own == null || (copiesLive && (withOwn == null || tryHiding(copies, nanos)))) {
                withOwn = null;
                hideAtNanos = null;
                return new Result(
                        copiesLive ? Rank.OWN : rankOfDoubtful(copies),
                        ONLY_COPIES,
                        copies,
                        sources.effectsOfReadiness(name));
            }
        }
        hideAtNanos = copiesLive ? hideAtNanos : null;
        withOwn = withOwn == null ? new Union(false) : withOwn;
        Part all = withOwn.update(parts, nanos, oldestNanos);
        Rank rank = ownRank == Rank.NONE ? rankOfDoubtful(all) : ownRank;
        return new Result(
                copiesLive ? Rank.OWN : rank,
                Objects.requireNonNull(own).application().name(),
                all,
                sources.effectsOfReadiness(name));
    }

    /**
     * Returns whether the own instances may be hidden now. Two registries that join each other take each other's held instances
     * for living ones. If both hide theirs at once, both lose the copies, show theirs again, and repeat this. A backoff that differs
     * between the registries lets one go first.
     */
    private boolean tryHiding(Part copies, long nanos) {
        if (hidings >= PROMPT_HIDINGS) {
            if (hideAtNanos == null) {
                long hash = (Objects.requireNonNull(copies.listed()).digest() ^ nanos) * MIX;
                hideAtNanos = nanos + Math.floorMod(hash, LONGEST_BACKOFF.toNanos());
            }
            if (nanos - hideAtNanos < 0) {
                return false;
            }
        }
        hidings++;
        hiddenAtNanos = nanos;
        return true;
    }

    /** Whether the result will change although no source does. */
    boolean isBackingOff() {
        return hideAtNanos != null;
    }

    private static Rank rankOfDoubtful(Part part) {
        return part.listed() != null && part.listed().hasUp() ? Rank.STALE_FALLBACK : Rank.NONE;
    }

    long bytes() {
        return BYTES + (withOwn == null ? 0 : withOwn.bytes()) + (withoutOwn == null ? 0 : withoutOwn.bytes());
    }
}
