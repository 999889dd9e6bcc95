package io.rollcall.server.cli.demo;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * A sample instance that leaves and comes back at random. Some samples also fail and crash. Confined to the demo's
 * loop.
 */
final class SampleInstance {
    private final Registry registry;
    private final RandomGenerator random;
    private final InstantSource wall;
    private final long renewalNanos;
    private Instance stated;
    private Phase phase = Phase.AWAY;
    private long phaseEnds;
    private long nextRenewal;
    private long silentUntil = Long.MIN_VALUE;
    private int releases;

    private enum Phase {
        /** Not registered: not started yet, or stopped cleanly. */
        AWAY(8, 40),
        STARTING(2, 6),
        UP(15, 120),
        /** The instance's own health check fails. */
        DOWN(8, 25),
        TAKEN_OUT(15, 40);

        final int minSeconds;
        final int maxSeconds;

        Phase(int minSeconds, int maxSeconds) {
            this.minSeconds = minSeconds;
            this.maxSeconds = maxSeconds;
        }
    }

    SampleInstance(Instance stated, Registry registry, RandomGenerator random, InstantSource wall, long now) {
        this.stated = stated;
        this.registry = registry;
        this.random = random;
        this.wall = wall;
        this.renewalNanos = Duration.ofSeconds(stated.lease().renewalSeconds()).toNanos();
        this.phaseEnds = now;
    }

    boolean isIn(String zone) {
        return zone.equals(stated.metadata().get("zone"));
    }

    void silence(long until) {
        silentUntil = until;
    }

    void act(long now) {
        if (now < silentUntil) {
            return;
        }
        if (now >= phaseEnds) {
            enter(next(), now);
        }
        if (phase != Phase.AWAY && now >= nextRenewal) {
            nextRenewal = now + renewalNanos;
            Outcome outcome =
                    registry.renew(stated.key(), OptionalLong.of(stated.lastDirtyTimestamp()), null, Caller.NODE);
            if (outcome instanceof Outcome.NotFound) {
                register(now);
            }
        }
    }

    private boolean isUnstable() {
        return SampleFleet.UNSTABLE.contains(stated.key().app());
    }

    private Phase next() {
        return switch (phase) {
            case AWAY -> Phase.STARTING;
            case STARTING, DOWN, TAKEN_OUT -> Phase.UP;
            case UP -> {
                int chance = random.nextInt(100);
                if (chance < 30) {
                    yield isUnstable() ? Phase.DOWN : Phase.UP;
                }
                if (chance < 45) {
                    yield Phase.TAKEN_OUT;
                }
                yield chance < 65 ? Phase.AWAY : Phase.UP;
            }
        };
    }

    private void enter(Phase entered, long now) {
        Phase left = phase;
        phase = entered;
        switch (entered) {
            case AWAY -> registry.apply(new Change.Cancel(stated.key()), Caller.NODE);
            case STARTING -> state(InstanceStatus.STARTING, now);
            case DOWN -> state(InstanceStatus.DOWN, now);
            case TAKEN_OUT ->
                registry.apply(
                        new Change.SetStatus(stated.key(), InstanceStatus.OUT_OF_SERVICE, OptionalLong.empty()),
                        Caller.NODE);
            case UP -> {
                if (left == Phase.TAKEN_OUT) {
                    registry.apply(
                            new Change.ClearStatus(stated.key(), InstanceStatus.UP, OptionalLong.empty()), Caller.NODE);
                } else if (left == Phase.UP) {
                    changeMetadataOrCrash(now);
                } else {
                    state(InstanceStatus.UP, now);
                }
            }
        }
        phaseEnds = now + seconds(entered.minSeconds, entered.maxSeconds);
    }

    private void changeMetadataOrCrash(long now) {
        if (isUnstable() && random.nextInt(100) < 15) {
            // Longer than the lease, so the instance is evicted and registers again when its renewal is answered with
            // 404.
            silence(now + seconds(20, 35));
            return;
        }
        Map<String, String> metadata = new LinkedHashMap<>(stated.metadata());
        String version = String.valueOf(metadata.get("version"));
        metadata.put("version", version.substring(0, version.lastIndexOf('.') + 1) + ++releases);
        stated = stated.withMetadata(metadata);
        state(InstanceStatus.UP, now);
    }

    private void state(InstanceStatus status, long now) {
        long dirty = Math.max(wall.millis(), stated.lastDirtyTimestamp() + 1);
        stated = stated.withStatus(status).withLastDirtyTimestamp(dirty);
        register(now);
    }

    private void register(long now) {
        nextRenewal = now + renewalNanos;
        registry.apply(new Change.Register(new RegisteredInstance(stated, Registration.NONE), null), Caller.NODE);
    }

    private long seconds(int least, int most) {
        return Duration.ofMillis(random.nextLong(least * 1_000L, most * 1_000L)).toNanos();
    }
}
