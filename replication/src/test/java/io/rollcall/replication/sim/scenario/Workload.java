package io.rollcall.replication.sim.scenario;

import static io.rollcall.testkit.Instances.registered;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.replica.LateWrites;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.FleetClient;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One instance id in a {@link RestartScenario}: its processes, its operator, and what callers must get. */
final class Workload {
    static final Duration LONG_LEASE = Duration.ofHours(10);

    private static final String WEIGHT = Destination.OPERATOR_WEIGHT;

    private final InstanceKey key;
    private final Client client;
    private final Kernel kernel;
    private final Chance chance;
    private final Trace trace;

    private State state = State.CANCELLED;
    private int process;
    private long dirty;
    private long dirtyOfLastProcess;

    private boolean isDrained;
    private @Nullable String weight;
    private @Nullable Replica node;

    enum Client {
        WITH_TIMESTAMP,
        WITHOUT_TIMESTAMP,
        NEVER_RENEWS
    }

    enum State {
        RUNNING,
        DEAD,
        CANCELLED
    }

    Workload(String id, Kernel kernel, Chance chance, Trace trace) {
        this.key = InstanceFixtures.key(id);
        this.client = chance.oneOf(List.of(Client.values()));
        this.kernel = kernel;
        this.chance = chance;
        this.trace = trace;
    }

    /** Makes one random change at a node that has all earlier ones. */
    void change(Replica at) {
        if (state == State.RUNNING) {
            chance.<Consumer<Replica>>oneOf(
                            this::toggleDrain, this::toggleDrain, this::toggleWeight, this::end, this::writeLate)
                    .accept(at);
        } else {
            // The cancel ends the settings of a dead process.
            at.cancel(key, RequestOrigin.CLIENT);
            state = State.RUNNING;
            isDrained = false;
            weight = null;
            process++;
            dirtyOfLastProcess = dirty;
            register(at);
        }
        trace.line(() -> "at " + at.self() + ": " + this);
    }

    private void register(Replica at) {
        dirty = Math.max(dirty + 1, Machine.START_MILLIS + kernel.now() / 1_000_000);
        Instance instance =
                InstanceFixtures.up(key.id(), 30, (int) (renews() ? FleetClient.LEASE : LONG_LEASE).toSeconds());
        node = at;
        at.register(
                registered(
                        InstanceFixtures.saying(instance, "process " + process).withLastDirtyTimestamp(dirty)),
                RequestOrigin.CLIENT);
    }

    private void toggleDrain(Replica at) {
        isDrained = !isDrained;
        if (isDrained) {
            drain(at);
        } else {
            at.clearOverride(key, RequestOrigin.CLIENT);
        }
    }

    private void drain(Replica at) {
        at.setOverride(key, InstanceStatus.OUT_OF_SERVICE, RequestOrigin.CLIENT);
    }

    private void toggleWeight(Replica at) {
        weight = weight == null || chance.of(0.5) ? String.valueOf(2 + chance.below(90)) : null;
        at.editValues(
                key,
                weight == null
                        ? new ValueEdit(Map.of(), Set.of(WEIGHT), false)
                        : new ValueEdit(Map.of(WEIGHT, weight), Set.of(), false));
    }

    private void end(Replica at) {
        state = renews() && chance.of(0.5) ? State.DEAD : State.CANCELLED;

        if (state == State.CANCELLED) {
            at.cancel(key, RequestOrigin.CLIENT);
        }
    }

    /** A request of the previous process arrives, and must change nothing. */
    private void writeLate(Replica at) {
        if (LateWrites.isLate(at.present(key), dirtyOfLastProcess)) {
            return;
        }
        if (chance.of(0.5)) {
            drain(at);
        } else {
            at.cancel(key, RequestOrigin.CLIENT);
        }
    }

    /** Renews at the client's node, or else at another one. */
    void renew(List<Replica> reachable) {
        if (state != State.RUNNING || !renews()) {
            return;
        }
        List<Replica> order = new ArrayList<>(reachable);
        chance.shuffle(order);
        order.sort(Comparator.comparing(each -> each != node));
        for (Replica at : order) {
            OptionalLong named = client == Client.WITH_TIMESTAMP ? OptionalLong.of(dirty) : OptionalLong.empty();
            RequestOutcome outcome = at.renew(key, named, null, RequestOrigin.CLIENT);
            trace.line(() -> key.id() + " renews at " + at.self() + ": " + outcome);
            if (outcome instanceof RequestOutcome.NotFound) {
                register(at);
            }
            if (!(outcome instanceof RequestOutcome.NotReady)) {
                node = at;
                return;
            }
        }
    }

    boolean renews() {
        return client != Client.NEVER_RENEWS;
    }

    State state() {
        return state;
    }

    InstanceKey key() {
        return key;
    }

    /** The same text as {@link #shown} must give while the process runs. */
    String expected() {
        return "process " + process + " " + (isDrained ? InstanceStatus.OUT_OF_SERVICE : InstanceStatus.UP) + " "
                + Stream.ofNullable(weight).toList();
    }

    Optional<String> shown(Replica at) {
        return Optional.ofNullable(at.get(key))
                .map(listed -> listed.encoded().instance().metadata().get("says") + " " + listed.status() + " "
                        + at.values(key).stream().map(OperatorValue::text).toList());
    }

    @Override
    public String toString() {
        return key.id() + " (" + client + ", " + state + ", " + expected() + ")";
    }
}
