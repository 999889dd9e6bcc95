package io.rollcall.server.registry.watch;

import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.WatchedList;
import io.rollcall.server.registry.view.Block;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Watchers with the same filter and format, which receive the same messages. Confined to the hub's loop, except for the
 * final fields.
 */
final class WatcherGroup {
    /** How long a snapshot is shared with further watchers. The changes since its start follow it. */
    private static final Duration SNAPSHOT_SHARED_FOR = Duration.ofSeconds(1);

    final WatchFilter filter;
    final WatchFormat format;

    /** Key of the group. Clients choose the filters, and a hash map stays fast for strings whose hash codes collide. */
    final String name;

    final int fingerprint;

    final Set<Watcher> watchers = new LinkedHashSet<>();
    private @Nullable Snapshot snapshot;
    private @Nullable WatchToken lastToken;
    private long lastTokenRound;

    /** It has no reference to its round, whose views would keep replaced instances that no pin counts. */
    record Snapshot(long round, WatchToken token, long startedAt, Frames<Block> frames, PinnedList.Pin pin) {}

    WatcherGroup(WatchFilter filter, WatchFormat format) {
        this.filter = filter;
        this.format = format;
        String text = filter.text();
        this.name = format + text;
        this.fingerprint = text.hashCode();
    }

    WatchToken token(Round round) {
        if (lastToken == null || lastTokenRound != round.number()) {
            lastToken = newToken(round);
            lastTokenRound = round.number();
        }
        return lastToken;
    }

    private WatchToken newToken(Round round) {
        WatchedList watched = round.watched(filter.namespace());
        CallerList list = watched.list();
        Interest interest = filter.interest();
        WatchToken token = position(round);
        if (interest != null) {
            token = token.withContent(watched.followed().digest(interest));
        } else if (list.isDerived()) {
            long digest = filter.apps().isEmpty() ? watched.digest() : list.digestOf(filter.apps());
            token = WatchToken.ofContent(fingerprint, round.minute(), digest);
        }
        return list.isDerived() ? token.withListHash(watched.hash()) : token;
    }

    private WatchToken position(Round round) {
        WatchedList watched = round.watched(filter.namespace());
        return new WatchToken(
                fingerprint,
                round.minute(),
                round.position(),
                round.raft(),
                round.raft(),
                0,
                watched.list().isDerived() ? 0 : watched.hash());
    }

    /** What changed between two rounds; empty if nothing did for this filter. */
    Optional<Frames<?>> changes(GroupIndex.Share share, Round before, Round now, WatchJson json) {
        Namespace namespace = filter.namespace();
        List<WatchFilter.Change> changes = filter.changes(share.keys(), before.list(namespace), now.list(namespace));
        if (changes.isEmpty() && share.overview() == null) {
            return Optional.empty();
        }
        byte[] overview =
                share.overview() != null && format == WatchFormat.EVENTS ? share.overview() : overview(now, false);
        return Optional.of(frames(changes, position(before), now, json).after(overview, format));
    }

    /** The current state of {@code keys}, for a watcher that resumes with a token. */
    Frames<WatchFilter.Change> missed(Set<InstanceKey> keys, WatchToken since, Round now, WatchJson json) {
        return frames(filter.changes(keys, null, now.list(filter.namespace())), since, now, json)
                .after(overview(now, true), format);
    }

    /** A message that only brings a token. The round is null if the watcher has not reached one. */
    byte[] noChanges(WatchToken token, @Nullable Round now) {
        return Frames.of(format.noChanges(token.text()))
                .after(now == null ? null : overview(now, false), format)
                .frame(0);
    }

    /**
     * Null unless the watchers are followers. No token describes the names, so each answer to a poll has all of them.
     *
     * @param joins whether the watcher may have missed changes of the names
     */
    private byte @Nullable [] overview(Round now, boolean joins) {
        return filter.interest() == null
                ? null
                : now.followed(filter.namespace())
                        .overview(filter.wantsAllNames() && (joins || format == WatchFormat.DOCUMENT));
    }

    private Frames<WatchFilter.Change> frames(
            List<WatchFilter.Change> changes, WatchToken since, Round now, WatchJson json) {
        WatchToken token = token(now);
        boolean isDerived = now.list(filter.namespace()).isDerived();
        // No hash describes the content between two frames, so this token matches none.
        Supplier<String> partial = () ->
                (isDerived ? WatchToken.ofContent(fingerprint, token.minute(), -1) : since.onTheWayTo(token)).text();
        return new Frames<>(
                now.pins().of(changes, WatchFilter.Change::now), json::add, format.changes(partial, token.text()));
    }

    /** Returns the latest snapshot if it may still be shared, otherwise one of {@code now}. */
    Snapshot snapshot(Round now, long nanos, WatchJson json) {
        dropOldSnapshot(nanos);
        Interest interest = filter.interest();
        Snapshot shared = snapshot;
        if (shared == null) {
            WatchToken token = token(now);
            List<Block> blocks = interest == null
                    ? now.list(filter.namespace()).blocks(filter::wantsApplication)
                    : now.followed(filter.namespace()).blocks(interest);
            Frames<Block> frames = new Frames<>(
                            now.pins().ofBlocks(blocks),
                            (block, to) -> json.add(filter, block.instances(), to),
                            format.snapshot(token.text()))
                    .after(overview(now, true), format);
            shared = new Snapshot(now.number(), token, nanos, frames, frames.pin());
            snapshot = shared;
        }
        return shared;
    }

    /** Followers share a snapshot only within a round, because one that adds a name may already have newer instances. */
    void endRound() {
        if (filter.interest() != null) {
            dropSnapshot();
        }
    }

    /**
     * Drops the shared snapshot if it has this token. A watcher that cannot catch up from it would otherwise receive it
     * again and again.
     */
    void dropSnapshotAt(@Nullable WatchToken token) {
        if (snapshot != null && snapshot.token.equals(token)) {
            dropSnapshot();
        }
    }

    void dropOldSnapshot(long nanos) {
        if (snapshot != null
                && (nanos - snapshot.startedAt() > SNAPSHOT_SHARED_FOR.toNanos() || snapshot.frames.isRevoked())) {
            dropSnapshot();
        }
    }

    void dropSnapshot() {
        if (snapshot != null) {
            snapshot.pin.close();
            snapshot = null;
        }
    }
}
