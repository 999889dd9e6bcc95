package io.rollcall.replication.wire;

import io.rollcall.replication.record.Vector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says how a node knows each home. A home that the node knows only by its name is missing.
 *
 * @param heard the last beat of each home that the node has heard itself, or knows from a peer that has
 * @param stays the homes that the node knows only from last lists
 */
public record HomeReport(Vector heard, List<Stay> stays) {
    /**
     * The stay of one home.
     *
     * @param least the shortest time for which the home's instances stay listed
     * @param elapsed how much of their time has passed; null while no node that remembers the home answers reads
     */
    public record Stay(
            RememberedHome of, Duration least, @Nullable Duration elapsed, Hold hold) {
        public Stay(RememberedHome of, Duration least, @Nullable Duration elapsed) {
            this(of, least, elapsed, Hold.USUAL);
        }

        private static Stay read(MessageReader in) throws IOException {
            RememberedHome of =
                    new RememberedHome(in.node("home"), in.natural("beat"), duration(in), duration(in), duration(in));
            return new Stay(
                    of,
                    duration(in),
                    in.isNull("elapsed time") ? null : duration(in),
                    in.added(Hold::read, Hold.USUAL));
        }

        private static Duration duration(MessageReader in) throws IOException {
            return Duration.ofNanos(in.number("nanoseconds", 0, WireLimits.COUNTED));
        }

        private void write(MessageWriter out) throws IOException {
            out.node(of.home())
                    .number(of.beat())
                    .nanos(of.sinceVouch())
                    .nanos(of.sinceAlive())
                    .nanos(of.endedLeases())
                    .nanos(least);
            if (elapsed == null) {
                out.text(null);
            } else {
                out.nanos(elapsed);
            }
            out.since(8, hold::write);
        }
    }

    /**
     * The exceptions to the rule that a remembered instance is held after its stay.
     *
     * @param isOver whether the instances of the home are no longer held
     * @param hiddenLeases a running node had hidden the instances with a shorter lease than this, so they get no stay
     */
    public record Hold(boolean isOver, Duration hiddenLeases) {
        public static final Hold USUAL = new Hold(false, Duration.ZERO);

        public Hold mergedWith(Hold other) {
            return new Hold(
                    isOver || other.isOver,
                    hiddenLeases.compareTo(other.hiddenLeases) < 0 ? other.hiddenLeases : hiddenLeases);
        }

        private static Hold read(MessageReader in) throws IOException {
            return new Hold(in.flag("end of the hold"), Duration.ofNanos(in.natural("hidden leases")));
        }

        private void write(MessageWriter out) throws IOException {
            out.flag(isOver).nanos(hiddenLeases);
        }
    }

    public HomeReport {
        stays = List.copyOf(stays);
    }

    static HomeReport read(MessageReader in) throws IOException {
        return new HomeReport(in.vector("heard homes"), in.rows("stays", WireLimits.NODES, Stay::read));
    }

    void write(MessageWriter out) throws IOException {
        out.vector(heard).rows(stays, Stay::write);
    }
}
