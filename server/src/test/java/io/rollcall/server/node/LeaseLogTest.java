package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.settings.Settings;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What a node logs about self-preservation and about leases that it cuts. */
@Isolated
class LeaseLogTest {
    @AutoClose
    private final CapturedLog log = new CapturedLog("io.rollcall.replication.lease");

    private final ManualLoop time = new ManualLoop();
    private final Replica replica = new Replica(
            new NodeId("a", 1),
            Settings.with(ReplicaSettings.DEFAULT, "longestLease", Duration.ofMinutes(5)),
            time,
            time::nanos,
            new DigestKey(1, 2),
            change -> {});

    private void register(String app, int count, int leaseSeconds) {
        for (int i = 0; i < count; i++) {
            Instance instance = Instance.of(app, "i" + i, "host", "10.0.0.1", new Port(8080, true))
                    .withLease(new LeaseTerms(1, leaseSeconds));
            replica.register(Instances.registered(instance), RequestOrigin.CLIENT);
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            time.advance(Duration.ofSeconds(1));
            replica.expiry().tick();
        }
    }

    private List<String> newLines() {
        List<String> lines =
                log.lines().stream().filter(line -> !line.startsWith("DEBUG")).toList();
        log.lines().clear();
        return lines;
    }

    @Test
    void a_hold_is_logged_at_its_start_every_thirty_minutes_and_at_its_end() {
        register("HELD", 20, 3);

        pass(3);
        assertThat(newLines())
                .singleElement()
                .asString()
                .startsWith("WARN self-preservation has started, and holds 20 instances of HELD: 20 of 20 leases")
                .contains("rollcall evict");
        pass(1_799);
        assertThat(newLines()).isEmpty();
        pass(1);
        assertThat(newLines())
                .singleElement()
                .asString()
                .startsWith("WARN self-preservation has lasted 30 min, and still holds 20 instances of HELD");
        pass(1_800);
        assertThat(newLines()).singleElement().asString().contains("has lasted 60 min");

        replica.expiry().releaseProtection(Namespace.PUBLIC);
        pass(60);
        assertThat(newLines())
                .singleElement()
                .asString()
                .startsWith("INFO self-preservation has ended after 3601 s")
                .contains("that were evicted: 20");
    }

    @Test
    void a_brief_hold_right_after_another_is_not_logged() {
        for (String app : List.of("FIRST", "SECOND")) {
            register(app, 20, 3);
            pass(3);
            replica.expiry().releaseProtection(Namespace.PUBLIC);
            pass(1);
        }
        assertThat(newLines()).hasSize(2).noneMatch(line -> line.contains("SECOND"));

        register("THIRD", 20, 3);
        pass(5);

        assertThat(newLines()).singleElement().asString().contains("20 instances of THIRD");
    }

    @Test
    void a_cut_lease_is_logged_once_for_each_application() {
        register("FITS", 3, 300);
        for (int app = 0; app < 30; app++) {
            register("CUT-" + app, 3, 10_000);
        }

        assertThat(newLines())
                .hasSize(30)
                .first()
                .asString()
                .startsWith("WARN CUT-0 asks for a lease of 10000 s, and lease.longest cuts it to 300 s");
    }
}
