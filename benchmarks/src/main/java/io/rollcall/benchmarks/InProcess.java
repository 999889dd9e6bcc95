package io.rollcall.benchmarks;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.read.Query;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A registry without HTTP, assembled like in a node. Its clock can be moved, so that registrations become older than
 * the changes that a delta contains. Not thread-safe.
 */
public final class InProcess {
    private static final Duration RETENTION = Duration.ofMinutes(3);
    private static final Rendering GZIP = new Rendering(Rendering.Format.JSON, false, true);

    private final Duration[] offset = {Duration.ZERO};
    /** A node trims its caches once a second. Without that, replaced blocks would use up their budget. */
    private static final int READS_PER_TRIM = 1_000;

    private final RegistryCore core;
    private long reads;

    public InProcess() {
        this(Map.of());
    }

    public InProcess(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("limits.instances", "10000000");
        core = RegistryCore.create(
                Config.of(settings),
                new NodeId("benchmark", Fleet.DIRTY),
                new RegistryCore.Inputs(
                        InstantSource.system(),
                        this::nanos,
                        new SplittableRandom(1),
                        new ThreadLoop("no-persistent-entries"),
                        new ThreadLoop("no-watches")),
                caller -> true,
                () -> true);
    }

    private long nanos() {
        return System.nanoTime() + offset[0].toNanos();
    }

    /** Registers an instance from its JSON, like a request of a client. */
    public void register(Instance instance) {
        register(EurekaJson.registration(instance));
    }

    public void register(byte[] body) {
        core.registry().apply(new Change.Register(EurekaJson.readRegistration(body, Fleet.DIRTY), null), Caller.NODE);
    }

    public void registerAll(Fleet fleet) {
        for (int i = 0; i < fleet.size(); i++) {
            register(fleet.instance(i));
        }
    }

    /** Advances the clock until deltas no longer contain earlier changes. */
    public void outliveDeltas() {
        offset[0] = offset[0].plus(RETENTION).plusSeconds(1);
        core.publisher().expireChanges();
    }

    /** Returns an answer as compressed JSON in the full format. */
    public Answer.Whole read(Query query) {
        if (++reads % READS_PER_TRIM == 0) {
            core.reader().trim();
        }
        if (core.reader().eureka().read(query, GZIP) instanceof Answer.Whole whole) {
            return whole;
        }
        throw new IllegalStateException("a compressed answer is kept whole");
    }

    public RegistryCore core() {
        return core;
    }

    public Replica replica() {
        return core.replica();
    }

    public Registry registry() {
        return core.registry();
    }
}
