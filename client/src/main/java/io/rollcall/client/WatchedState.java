package io.rollcall.client;

import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.directory.Outline;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The registry as watches report it, with the token from which the next stream continues. It is kept apart from the
 * {@link RegistryCache}, because the cache may not accept it. Confined to the loop.
 */
final class WatchedState {
    /** Longest use of a token after its stream has ended; then the directory that belongs to it is released. */
    private static final Duration MAX_TOKEN_AGE = Duration.ofMinutes(10);

    final Extent extent;

    private final RegistryCache cache;
    private Standing standing = Standing.CURRENT;
    private @Nullable Directory directory;
    private @Nullable String token;

    /** Null if the watch has the whole registry. */
    private @Nullable Outline outline;
    /** When {@link #directory} was last known to be current. */
    private long currentNanos;
    /** The parts of an incomplete snapshot; null if none is being received. */
    private @Nullable List<RegisteredInstance> parts;
    /** Received changes that are not in {@link #directory} yet. */
    private final List<InstanceUpdate> pending = new ArrayList<>();

    WatchedState(Extent extent, RegistryCache cache) {
        this.extent = extent;
        this.cache = cache;
    }

    /** How up to date the list of the watched server is, as that server has reported. */
    Standing standing() {
        return standing;
    }

    void serverIs(Standing next) {
        standing = next;
    }

    /** Returns the token that a new stream continues from; null if it needs a new snapshot. */
    @Nullable
    String beginStream(long nowNanos) {
        standing = Standing.CURRENT;
        if (token == null || nowNanos - currentNanos > MAX_TOKEN_AGE.toNanos()) {
            discard();
        }
        return token;
    }

    void endStream() {
        parts = null;
        pending.clear();
    }

    /** Makes the next stream start with a snapshot. */
    void discard() {
        directory = null;
        token = null;
        outline = null;
    }

    boolean isKnown() {
        return directory != null;
    }

    /** Whether changes can be applied: to a directory, or to a snapshot that is being received. */
    boolean acceptsChanges() {
        return directory != null || parts != null;
    }

    /** Adds a part of a snapshot. Returns whether the snapshot is complete; the cache has then received it. */
    boolean add(WatchSignal.Snapshot part, boolean live, long nowNanos) {
        if (parts == null) {
            if (hasPending()) {
                // The current token covers these changes, in case the snapshot never completes.
                applyPending(live, nowNanos);
            }
            parts = new ArrayList<>();
        }
        parts.addAll(part.instances());
        if (part.complete()) {
            directory = cache.directoryOf(parts.stream()).with(pending).partOf(outline);
            endStream();
            token = part.token();
            currentNanos = nowNanos;
            cache.watched(directory, extent, standing, true, nowNanos);
        }
        return part.complete();
    }

    /** Takes effect with the next snapshot or changes. */
    void add(WatchSignal.Overview overview) {
        outline = Objects.requireNonNullElse(outline, Outline.EMPTY).after(overview);
    }

    /** Adds changes for {@link #applyPending}. Returns whether they lead to the server's current state. */
    boolean add(WatchSignal.Changes changes) {
        pending.addAll(changes.updates());
        if (parts != null) {
            return false;
        }
        if (changes.token() != null) {
            token = changes.token();
        }
        return changes.complete();
    }

    boolean hasPending() {
        return !pending.isEmpty();
    }

    /**
     * Applies the pending changes, unless a snapshot is incomplete.
     *
     * @param live whether the cache receives the result: a resumed stream may not have sent everything yet, and polling
     *     may know more
     */
    void applyPending(boolean live, long nowNanos) {
        if (directory != null && parts == null) {
            directory = directory.with(pending).partOf(outline);
            pending.clear();
            if (live) {
                currentNanos = nowNanos;
                cache.watched(directory, extent, standing, false, nowNanos);
            }
        }
    }
}
