package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.directory.InstanceIndex;
import io.rollcall.client.internal.directory.Outline;
import io.rollcall.client.internal.directory.RecentPeak;
import io.rollcall.client.internal.settings.Distrust;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current {@link Directory}. If an answer removes too many instances at once, they are kept until {@link
 * Distrust} allows their removal. The rule counts the whole registry, also if the client follows
 * only some applications. Written on the loop, readable from any thread.
 */
final class RegistryCache {
    private static final SafeLog log = SafeLog.of(RegistryCache.class);

    private final InstanceIndex.Selection selection;
    private final Distrust distrust;
    private final RecentPeak peak;
    private final EventCounter events;
    private final BiConsumer<Directory, Directory> whenChanged;
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private volatile Known known;
    /** Start of an uninterrupted period in which servers report a doubtful list; null if there is none. */
    private @Nullable Long doubtSinceNanos;

    /** Number of instances at that time. When half as many are listed again, the server's list is accepted. */
    private int sizeBeforeDoubt;

    /** The last state reported by a watch. */
    private @Nullable Directory watched;

    private boolean isServerBehind;

    /** The part of the registry that has been loaded from servers. */
    private Extent extent = Extent.NOTHING;

    /** The part of the registry that the live watch updates. Polls must not overwrite it. */
    private Extent pushed = Extent.NOTHING;

    /** {@code ageWhenRead} is more than zero only for a snapshot from disk. */
    record Known(Directory directory, Freshness.Source source, boolean stale, long atNanos, Duration ageWhenRead) {
        Freshness freshness(long nowNanos) {
            return new Freshness(source, stale, source == Freshness.Source.NONE ? Duration.ZERO : age(nowNanos));
        }

        Duration age(long nowNanos) {
            return ageWhenRead.plusNanos(nowNanos - atNanos);
        }

        /** Its age stays that of the last confirmed directory. */
        Known unconfirmed(Directory next) {
            return new Known(next, source, true, atNanos, ageWhenRead);
        }
    }

    /** @param whenChanged receives the directories before and after a change, on the loop */
    RegistryCache(
            InstanceIndex.Selection selection,
            Distrust distrust,
            long nowNanos,
            EventCounter events,
            BiConsumer<Directory, Directory> whenChanged) {
        this.selection = selection;
        this.distrust = distrust;
        this.known = new Known(Directory.empty(selection), Freshness.Source.NONE, true, nowNanos, Duration.ZERO);
        this.peak = new RecentPeak(distrust.window(), nowNanos);
        this.events = events;
        this.whenChanged = whenChanged;
    }

    Known known() {
        return known;
    }

    CompletableFuture<Void> loaded() {
        return loaded;
    }

    Directory directoryOf(Stream<RegisteredInstance> instances) {
        return Directory.of(instances, selection);
    }

    /** Returns the instances of a reply as a directory, or null if the reply is not a list of instances. */
    @Nullable
    Directory directoryOf(RegistryReply reply) {
        if (reply instanceof RegistryReply.Selected part) {
            return directoryOf(part.instances().stream()).partOf(Outline.EMPTY.after(part.overview()));
        }
        return reply instanceof RegistryReply.Listed listed
                ? directoryOf(listed.applications().instances())
                : null;
    }

    Extent extent() {
        return extent;
    }

    /**
     * Returns the directory with an answer merged in. A name changes only if it is in {@code answered} and not in
     * {@code kept}.
     */
    private Directory after(Directory answer, Extent answered, Extent kept) {
        return answered.covers(extent) && kept.equals(Extent.NOTHING)
                ? answer
                : patched(answer, answered, kept, answer.registrySize());
    }

    private Directory patched(Directory answer, Extent answered, Extent kept, int registrySize) {
        boolean bringsNames = answered.covers(Extent.ALL_NAMES) && !kept.covers(Extent.ALL_NAMES);
        return known.directory
                .withPart(instance -> answered.includes(instance) && !kept.includes(instance), answer)
                .partOf(new Outline(registrySize, (bringsNames ? answer : known.directory).registryNames()));
    }

    /** Adds the names of an answer that are not loaded yet. This does not reset the age of the data. */
    void add(Directory answer, Extent answered) {
        if (!extent.covers(answered)) {
            Directory next =
                    patched(answer, answered, extent, Math.max(answer.registrySize(), known.directory.registrySize()));
            swap(new Known(next, known.source, known.stale, known.atNanos, known.ageWhenRead));
            extent = extent.plus(answered);
        }
    }

    void restore(Directory directory, Duration age, long nowNanos) {
        swap(new Known(directory, Freshness.Source.DISK, true, nowNanos, age));
        loaded.complete(null);
    }

    /** A server that has just started lists few instances until its clients have registered again. */
    boolean isDoubtful(long listed) {
        if (known.source == Freshness.Source.DISK) {
            // A snapshot file may be days old, so only an empty list is doubtful compared with it.
            return listed == 0 && known.directory.registrySize() > 0;
        }
        return listed * 2 < (doubtSinceNanos == null ? known.directory.registrySize() : sizeBeforeDoubt);
    }

    /** Whether the registry has lost only a few instances beside those of one application, which the client follows. */
    private boolean isLossOfOneApplication(Directory next) {
        Directory before = known.directory;
        if (doubtSinceNanos != null || !before.isPart()) {
            return false;
        }
        int loss = next.largestLossSince(before);
        int others = before.registrySize() - loss;
        // In a small registry, a few instances may be all that a restarted server has lost.
        boolean looksRestarted = loss > 0 && next.registrySize() * 2L < others;
        return others - next.registrySize() <= distrust.few() && !looksRestarted;
    }

    private boolean isDoubtfulChange(int left, long nowNanos) {
        int most = peak.at(nowNanos);
        return left * 2L < most && most - left > distrust.few();
    }

    /** Applies a full list. Returns false if it is not accepted yet. */
    boolean full(Directory answer, Extent answered, long nowNanos) {
        Directory directory = after(answer, answered, pushed);
        extent = extent.plus(answered);
        if (isDoubtful(directory.registrySize())
                && !acceptsDoubtful(directory, known.directory.registrySize(), nowNanos)) {
            merge(directory);
            return false;
        }
        events.fullFetches.increment();
        accept(directory, nowNanos);
        return true;
    }

    /** Applies a delta. Returns false if a full list is needed instead. */
    boolean delta(Applications delta, long nowNanos) {
        Directory next = known.directory.with(delta);
        if (!next.appsHashCode().equals(delta.appsHashCode())) {
            log.debug("delta leads to {}, the server has {}", next.appsHashCode(), delta.appsHashCode());
            events.hashMismatches.increment();
            return false;
        }
        if (doubtSinceNanos != null || isDoubtfulChange(next.registrySize(), nowNanos)) {
            return false;
        }
        events.deltas.increment();
        accept(next, nowNanos);
        return true;
    }

    /**
     * Applies the state of a watch. Calls without changes keep the data fresh, and let the time of distrust end.
     *
     * @param list whether the state is a new snapshot, and not the result of changes
     */
    void watched(Directory answer, Extent answered, Standing standing, boolean list, long nowNanos) {
        boolean isMerged = answer == watched && doubtSinceNanos != null;
        Directory state = after(answer, answered, Extent.NOTHING);
        watched = answer;
        pushed = answered;
        extent = extent.plus(answered);
        isServerBehind = standing != Standing.CURRENT;
        boolean doubtful = (list || doubtSinceNanos != null)
                ? isDoubtful(state.registrySize())
                : state != known.directory && isDoubtfulChange(state.registrySize(), nowNanos);
        int before = Math.max(known.directory.registrySize(), peak.at(nowNanos));
        if (!doubtful || acceptsDoubtful(state, before, nowNanos)) {
            accept(state, nowNanos);
        } else if (!isMerged) {
            merge(state);
        }
    }

    /** Returns whether a doubtful list is accepted now. The first one starts the time of distrust. */
    private boolean acceptsDoubtful(Directory list, int before, long nowNanos) {
        int listed = list.registrySize();
        if (distrust.time().isZero() || isLossOfOneApplication(list)) {
            peak.reset(listed);
            return true;
        }
        if (doubtSinceNanos == null) {
            doubtSinceNanos = nowNanos;
            sizeBeforeDoubt = before;
            log.warn(
                    "a server suddenly lists {} instances instead of {}; those that are missing are kept for {} s",
                    listed,
                    before,
                    distrust.time().toSeconds());
        }
        if (nowNanos - doubtSinceNanos < distrust.time().toNanos()) {
            return false;
        }
        log.info("accepting a list of {} instances instead of {}", listed, sizeBeforeDoubt);
        peak.reset(listed);
        return true;
    }

    /** Adds the listed instances, and keeps those that the list leaves out. */
    private void merge(Directory doubtful) {
        events.distrustedAnswers.increment();
        swap(known.unconfirmed(doubtful.keeping(known.directory)));
    }

    /** Records that no watch is live. */
    void unwatched() {
        pushed = Extent.NOTHING;
        isServerBehind = false;
    }

    /** Records that no server answered. The time of distrust starts again with the next doubtful list. */
    void notRefreshed(long nowNanos) {
        if (doubtSinceNanos != null) {
            doubtSinceNanos = nowNanos;
        }
        known = known.unconfirmed(known.directory);
    }

    private void accept(Directory directory, long nowNanos) {
        doubtSinceNanos = null;
        peak.note(directory.registrySize(), nowNanos);
        swap(new Known(directory, Freshness.Source.SERVER, isServerBehind, nowNanos, Duration.ZERO));
        loaded.complete(null);
    }

    private void swap(Known next) {
        Directory before = known.directory;
        known = next;
        if (before != next.directory) {
            whenChanged.accept(before, next.directory);
        }
    }
}
