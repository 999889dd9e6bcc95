package io.rollcall.replication.replica.state;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.buried;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A renewal, which takes no lock, comes at each moment at which the lock's holder looks at a clock. */
class LeaseHandOverTest {
    private static final NodeId PEER = new NodeId("b", 1);

    private final ManualLoop time = new ManualLoop();
    private final List<RequestOutcome> renewed = new ArrayList<>();
    private String id = "i";
    private int skipped;
    private long lastDone;
    private boolean renewing;
    private boolean within;
    private final Replica replica = new Replica(
            new NodeId("a", START),
            ReplicaSettings.DEFAULT,
            new InstantSource() {
                @Override
                public Instant instant() {
                    renew();
                    return time.instant();
                }
            },
            () -> {
                renew();
                return time.nanos();
            },
            new DigestKey(1, 2),
            change -> {});

    LeaseHandOverTest() {
        time.timeOfDay(Instant.ofEpochMilli(START));
    }

    private void renew() {
        if (renewing && !within && skipped-- <= 0) {
            within = true;
            time.advance(Duration.ofMillis(1));
            RequestOutcome outcome = replica.renew(key(id), OptionalLong.empty(), null, RequestOrigin.CLIENT);
            renewed.add(outcome);
            lastDone = outcome.equals(RequestOutcome.DONE) ? time.nanos() : lastDone;
            within = false;
        }
    }

    @Test
    void none_that_was_answered_is_lost_when_the_lease_goes_on_as_another() {
        replica.register(registered(up("i").withStatus(InstanceStatus.STARTING)), RequestOrigin.CLIENT);
        renewing = true;
        // It is UP for the first time, which stands in the lease.
        replica.setStatus(key("i"), InstanceStatus.UP, OptionalLong.empty(), RequestOrigin.CLIENT);
        renewing = false;

        // In between, the lease that is shown has ended: another thread would wait for the lock now, and look again.
        assertThat(renewed).contains(RequestOutcome.DONE);
        LiveInstance shown = Objects.requireNonNull(replica.get(key("i")));
        assertThat(replica.leases().sinceRenewal(shown.lease())).isEqualTo(Duration.ofNanos(time.nanos() - lastDone));
    }

    @Test
    void none_is_answered_done_for_an_instance_that_is_buried_by_another_node_at_that_moment() {
        for (int moment = 0; moment < 6; moment++) {
            renewed.clear();
            id = "i" + moment;
            replica.expiry().tick();
            replica.register(registered(up(id, 1, 2)), RequestOrigin.CLIENT);
            time.advance(Duration.ofMillis(1_100));
            replica.expiry().tick();
            time.advance(Duration.ofMillis(1_100));
            skipped = moment;
            renewing = true;
            Version gone = new Version(time.millis(), time.millis(), false, 9, true, 0, PEER);
            var tombstone = buried(id, gone, TombstoneReason.ORPHAN, new Dot(PEER, 1 + moment));
            replica.peering().runLocked(parts -> parts.streams.merge(List.of(tombstone)));
            renewing = false;

            assertThat(replica.get(key(id)) != null)
                    .as("renewed at moment %d: %s", moment, renewed)
                    .isEqualTo(renewed.contains(RequestOutcome.DONE));
        }
    }
}
