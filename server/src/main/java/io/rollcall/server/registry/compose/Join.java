package io.rollcall.server.registry.compose;

import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Ranks the own and the joined instances of one application as a single source. Not thread-safe. */
final class Join {
    private static final int BYTES = 800;
    private static final String ONLY_COPIES = "+";

    /** Each union is null while it is not needed, because an outdated one would keep replaced instances in memory. */
    private @Nullable Union withOwn;

    private @Nullable Union withoutOwn;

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
        if (ownRank == Rank.OWN) {
            withoutOwn = null;
        } else {
            withoutOwn = withoutOwn == null ? new Union(true) : withoutOwn;
            Part copies = withoutOwn.update(parts, nanos, oldestNanos);
            boolean copiesLive = sources.doubts()
                            .censusOfCurrent(copies.listed(), any -> true)
                            .living()
                    > 0;
            if (own == null || copiesLive) {
                withOwn = null;
                return new Result(
                        copiesLive ? Rank.OWN : rankOfDoubtful(copies),
                        ONLY_COPIES,
                        copies,
                        sources.effectsOfReadiness(name));
            }
        }
        withOwn = withOwn == null ? new Union(false) : withOwn;
        Part all = withOwn.update(parts, nanos, oldestNanos);
        return new Result(
                ownRank == Rank.NONE ? rankOfDoubtful(all) : ownRank,
                Objects.requireNonNull(own).application().name(),
                all,
                sources.effectsOfReadiness(name));
    }

    private static Rank rankOfDoubtful(Part part) {
        return part.listed() != null && part.listed().hasUp() ? Rank.STALE_FALLBACK : Rank.NONE;
    }

    long bytes() {
        return BYTES + (withOwn == null ? 0 : withOwn.bytes()) + (withoutOwn == null ? 0 : withoutOwn.bytes());
    }
}
