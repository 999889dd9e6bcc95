package io.rollcall.server.registry.persistent;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.status.InstanceState;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers the instances of released entries as ephemeral instances of this node. Thread-safe. */
final class ReleasedInstances {
    private static final Logger log = LoggerFactory.getLogger(ReleasedInstances.class);

    /** After this time, this node no longer registers the instance of a release that it requested. */
    private static final Duration RELEASED_WITHIN = Duration.ofMinutes(10);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration SHOWN_WITHIN = Duration.ofSeconds(2);
    private static final int MOST_RELEASES = 10_000;

    private final Cache<EntryVersion, Release> releases = Caffeine.newBuilder()
            .expireAfterWrite(RELEASED_WITHIN)
            .maximumSize(MOST_RELEASES)
            .build();
    private final Loop loop;

    private record EntryVersion(InstanceKey key, long version) {
        static EntryVersion of(PersistentEntry entry) {
            return new EntryVersion(entry.key(), entry.version());
        }
    }

    /** Holds no data of the entry, because a release that fails stays here until it expires. */
    record Release(UnaryOperator<Instance> toEphemeral, CompletableFuture<Void> registered) {}

    ReleasedInstances(Loop loop) {
        this.loop = loop;
    }

    Release expect(PersistentEntry entry, UnaryOperator<Instance> toEphemeral) {
        return releases.get(EntryVersion.of(entry), absent -> new Release(toEphemeral, new CompletableFuture<>()));
    }

    /** Waits for {@link #SHOWN_WITHIN} at most: a member that lags applies the release later. */
    CompletableFuture<Void> whenShown(Release release) {
        CompletableFuture<Void> shown = release.registered.copy();
        loop.after(SHOWN_WITHIN, () -> shown.complete(null));
        return shown;
    }

    /** Registers the instance of an entry whose release was applied, if this node requested it. Never blocks. */
    void released(PersistentEntry last, Replica replica) {
        Release release = releases.asMap().remove(EntryVersion.of(last));
        if (release != null) {
            loop.execute(() -> register(last, release, replica, loop.nanos()));
        }
    }

    private void register(PersistentEntry last, Release release, Replica replica, long since) {
        InstanceState entry = StoredEntry.of(last).state();
        InstanceState instance = entry.with(release.toEphemeral.apply(entry.registered()));
        // The lease starts now, and the instance must renew it from here on.
        if (!(replica.entryKeys().registerReleased(instance) instanceof RequestOutcome.NotReady no)) {
            release.registered.complete(null);
        } else if (loop.nanos() - since < RELEASED_WITHIN.toNanos()) {
            loop.after(RETRY_DELAY, () -> register(last, release, replica, since));
        } else {
            log.warn("could not register the released entry {} as an ephemeral instance: {}", last.key(), no.why());
        }
    }
}
