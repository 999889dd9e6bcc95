package io.rollcall.server.node;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.StoreStatus;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.Replica;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.protocol.peers.PeerHttpClient;
import io.rollcall.server.registry.health.CheckSettings;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.health.HealthChecks;
import io.rollcall.server.registry.health.NetworkDialer;
import io.rollcall.server.registry.health.VerdictStore;
import io.rollcall.server.registry.persistent.PersistentEntries;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Runs the health checks of the persistent entries. Starts no thread before the first entry. */
final class EntryHealthChecks implements PersistentEntries.Follower, AutoCloseable {
    private final ThreadLoop loop = new ThreadLoop("health-checks");
    private final NetworkDialer dialer;
    private final HealthChecks checks;
    private volatile boolean started;

    EntryHealthChecks(Config config, Replica replica, PersistentStore store, Supplier<Set<String>> ready) {
        int parallel = config.get(Keys.HEALTH_PARALLEL);
        dialer = new NetworkDialer(loop, PeerHttpClient.threads("health-dials", parallel), () ->
                (SSLSocketFactory) SSLSocketFactory.getDefault());
        CheckSettings settings = new CheckSettings(
                config.get(Keys.HEALTH_ENABLED),
                config.get(Keys.HEALTH_CHECKS),
                config.get(Keys.HEALTH_ALLOW),
                parallel);
        VerdictStore notes = new VerdictStore() {
            @Override
            public @Nullable InstanceStatus get(InstanceKey key) {
                return replica.noted(key);
            }

            @Override
            public void put(InstanceKey key, @Nullable InstanceStatus verdict) {
                replica.note(key, verdict);
            }
        };
        checks = new HealthChecks(
                loop,
                new SplittableRandom(new SecureRandom().nextLong()),
                dialer,
                settings,
                config.get(Keys.NAME),
                () -> checkingNodes(ready.get(), store.status().members()),
                notes);
    }

    /** Returns the ready nodes that hold the entries, because no other can check them; all, if no member is known. */
    static Set<String> checkingNodes(Set<String> ready, List<StoreStatus.MemberAt> members) {
        Set<String> both = new TreeSet<>(ready);
        both.retainAll(members.stream().map(StoreStatus.MemberAt::id).toList());
        return both.isEmpty() ? ready : both;
    }

    @Override
    public void entryIs(PersistentEntry entry) {
        if (!started) {
            started = true;
            checks.start();
        }
        checks.entryIs(entry.key(), entry.encoded().members(), entry::instance);
    }

    @Override
    public void entryGone(InstanceKey key) {
        checks.entryGone(key);
    }

    @Override
    public Map<String, Long> counters() {
        return checks.counters();
    }

    @Override
    public Optional<CheckState> check(InstanceKey key) {
        return checks.state(key);
    }

    @Override
    public void close() {
        loop.close();
        dialer.close();
    }
}
