package io.rollcall.server.registry.watch;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.registry.view.Block;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
        if (round.list(filter.namespace()).isDerived()) {
            long digest = round.list(filter.namespace()).digest(filter::wantsApplication);
            return WatchToken.ofContent(fingerprint, round.minute(), digest);
        }
        return new WatchToken(fingerprint, round.minute(), round.position(), round.raft(), round.raft());
    }

    /** What changed between two rounds; empty if nothing did for this filter. */
    Optional<Frames<?>> changes(Round before, Round now, WatchJson json) {
        Namespace namespace = filter.namespace();
        // Without an earlier view, all watchers of the namespace are still joining.
        if (!before.lists().containsKey(namespace)) {
            return Optional.empty();
        }
        Set<InstanceKey> keys = now.list(namespace).changedSince(before.list(namespace), now.keys());
        List<WatchFilter.Change> changes = filter.changes(keys, before.list(namespace), now.list(namespace));
        return changes.isEmpty() ? Optional.empty() : Optional.of(frames(changes, token(before), now, json));
    }

    /** The current state of {@code keys}, for a watcher that resumes with a token. */
    Frames<WatchFilter.Change> missed(Set<InstanceKey> keys, WatchToken since, Round now, WatchJson json) {
        return frames(filter.changes(keys, null, now.list(filter.namespace())), since, now, json);
    }

    private Frames<WatchFilter.Change> frames(
            List<WatchFilter.Change> changes, WatchToken since, Round now, WatchJson json) {
        WatchToken token = token(now);
        // No hash describes the content between two frames, so this token matches none.
        WatchToken partial = now.list(filter.namespace()).isDerived()
                ? WatchToken.ofContent(fingerprint, now.minute(), -1)
                : since.onTheWayTo(token);
        return new Frames<>(
                now.pins().of(changes, WatchFilter.Change::now),
                json::add,
                format.changes(partial.text(), token.text()));
    }

    /** Returns the latest snapshot if it may still be shared, otherwise one of {@code now}. */
    Snapshot snapshot(Round now, long nanos, WatchJson json) {
        dropOldSnapshot(nanos);
        Snapshot shared = snapshot;
        if (shared == null) {
            WatchToken token = token(now);
            Frames<Block> frames = new Frames<>(
                    now.pins().ofBlocks(now.list(filter.namespace()).blocks(filter::wantsApplication)),
                    (block, to) -> json.add(filter, block.instances(), to),
                    format.snapshot(token.text()));
            shared = new Snapshot(now.number(), token, nanos, frames, frames.pin());
            snapshot = shared;
        }
        return shared;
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
