package io.rollcall.replication.sim.histories;

import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.saying;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.sim.rules.Referee;
import io.rollcall.replication.sim.rules.WriteLog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A cluster in which a test causes each event explicitly, in order. */
final class Story {
    /** Tests give the timestamps of clients relative to this one. */
    static final long START = Machine.START_MILLIS;

    final Kernel kernel = new Kernel();
    final HandNetwork network = new HandNetwork(kernel);
    final Cluster cluster;
    private final WriteLog log = new WriteLog();
    final Referee referee;
    private final Chance chance = new Chance(1);

    private Story(SimSettings settings) {
        cluster = new Cluster(kernel, settings, network);
        referee = new Referee(cluster, List.of(), log);
        kernel.observe(referee::after);
    }

    /** Returns a cluster of running nodes that know each other and are idle. */
    static Story of(int nodes) {
        return of(nodes, SimSettings.SHORT_AGES);
    }

    static Story of(int nodes, SimSettings settings) {
        return of(nodes, settings, machine -> {});
    }

    /** The same with the settings of production, and with last lists. */
    static Story withDisks(int nodes) {
        return of(nodes, SimSettings.PRODUCTION, Machine::addDisk);
    }

    private static Story of(int nodes, SimSettings settings, Consumer<Machine> setUp) {
        Story story = new Story(settings);
        for (int number = 0; number < nodes; number++) {
            setUp.accept(story.cluster.add("n" + number, story.chance.fork()));
        }
        story.cluster.machines().forEach(machine -> machine.start(story.cluster));
        story.pass(5);
        return story;
    }

    Machine machine(int number) {
        return cluster.machines().get(number);
    }

    List<Machine> machines() {
        return cluster.machines();
    }

    /** Adds a machine whose node may have the name of another. */
    Machine add(String name, String address) {
        return cluster.add(name, new PeerAddress(address), chance.fork());
    }

    /** Cuts a machine off from all others, in both directions. */
    void cutOff(Machine machine) {
        machines().stream().filter(other -> other != machine).forEach(other -> network.cutBothWays(machine, other));
    }

    // Time

    void pass(double seconds) {
        kernel.runUntil(kernel.now() + (long) (seconds * 1e9));
    }

    /** Lets time pass while each client renews at its node every 30 s. */
    void passRenewing(int seconds, Machine at, String... ids) {
        for (int second = 0; second < seconds; second++) {
            pass(1);
            for (int number = 0; number < ids.length; number++) {
                if ((second + number) % 30 == 0) {
                    assertThat(renew(at, ids[number])).isEqualTo(RequestOutcome.DONE);
                }
            }
        }
    }

    // Clients

    RequestOutcome register(Machine at, String id, long stamp, String says) {
        return register(at, saying(up(id), says).withLastDirtyTimestamp(stamp));
    }

    RequestOutcome register(Machine at, Instance instance) {
        return at.replica().register(registered(instance), RequestOrigin.CLIENT);
    }

    RequestOutcome renew(Machine at, String id) {
        return at.replica().renew(key(id), OptionalLong.empty(), null, RequestOrigin.CLIENT);
    }

    RequestOutcome renew(Machine at, String id, long stamp) {
        return at.replica().renew(key(id), OptionalLong.of(stamp), null, RequestOrigin.CLIENT);
    }

    RequestOutcome cancel(Machine at, String id) {
        return at.replica().cancel(key(id), RequestOrigin.CLIENT);
    }

    // Results

    boolean shows(Machine machine, String id) {
        return machine.replica().get(key(id)) != null;
    }

    /** Returns the content of the instance at a node; null if it is not shown there. */
    @Nullable
    String said(Machine machine, String id) {
        LiveInstance shown = machine.replica().get(key(id));
        return shown == null ? null : shown.encoded().instance().metadata().get("says");
    }

    boolean shownEverywhere(String id) {
        return machines().stream().allMatch(machine -> machine.life() == null || shows(machine, id));
    }

    boolean shownNowhere(String id) {
        return machines().stream().noneMatch(machine -> machine.life() != null && shows(machine, id));
    }

    /** Whether all running nodes hold the instance for its home, and know that this home is not merely silent. */
    boolean heldForStoppedHome(String id) {
        return referee.lives().stream()
                .map(life -> life.replica().expiry())
                .allMatch(expiry -> !expiry.hasSilentNode()
                        && expiry.untilHeldForSilence(key(id)).equals(Optional.of(Duration.ZERO)));
    }

    /** Returns the name of the instance's home, as {@code machine} knows it. */
    @Nullable
    String home(Machine machine, String id) {
        InstanceRecord stored = machine.running().record(key(id));
        return stored == null ? null : stored.version().home().name();
    }

    long count(Machine machine, ReplicationCounter mechanism) {
        return machine.replica().counters().of(mechanism);
    }

    /** Requires that all nodes hold the same records, and know all writes that their vectors cover. */
    void allAgree() {
        referee.vectorsAreSound();
        referee.sameEverywhere();
        List<Integer> sizes =
                referee.lives().stream().map(life -> life.replica().size()).toList();
        assertThat(sizes).as("how many each node shows").allMatch(size -> size.equals(sizes.get(0)));
    }
}
