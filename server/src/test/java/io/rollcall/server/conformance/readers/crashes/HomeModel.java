package io.rollcall.server.conformance.readers.crashes;

import io.rollcall.server.node.VirtualNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Which nodes may be the home of one instance, and whether the stop of a home holds it after its lease. The model knows
 * only where the client's requests went. All times are seconds.
 */
public final class HomeModel {
    private final LongSupplier clock;
    private final Set<Run> homes = new HashSet<>();
    private long lastRenewal;
    private int renewals;

    /** When a renewal may last have taken the instance over from a stopped home. */
    private long takeover = Integer.MIN_VALUE;

    private boolean isTakeoverCertain;
    private boolean mayBeReleased;

    private record Run(VirtualNode node, int starts) {
        Run(VirtualNode node) {
            this(node, node.starts());
        }

        boolean hasEnded() {
            return node.isDown() || node.starts() != starts;
        }
    }

    public HomeModel(LongSupplier clock) {
        this.clock = clock;
    }

    /** Records a registration, after which any of these nodes may be the home. */
    public void registered(List<VirtualNode> receivers) {
        homes.clear();
        receivers.forEach(node -> homes.add(new Run(node)));
        lastRenewal = clock.getAsLong();
        renewals = 0;
        isTakeoverCertain = false;
        mayBeReleased = false;
    }

    /** A node that is not the home forwards renewals, or takes the instance over. */
    public void renewed(VirtualNode node) {
        lastRenewal = clock.getAsLong();
        renewals++;
        if (homes.removeIf(Run::hasEnded)) {
            takeover = lastRenewal;
            isTakeoverCertain = homes.isEmpty();
            renewals = 0;
        }
        homes.add(new Run(node));
    }

    /** A node with an outdated record takes the instance over before it asks for a new registration. */
    public void refused() {
        if (mayHaveStopped()) {
            takeover = clock.getAsLong();
        }
    }

    /** The second of the last renewal or registration. */
    public long lastRenewal() {
        return lastRenewal;
    }

    /** Counts the renewals since the last registration or takeover. */
    int renewals() {
        return renewals;
    }

    /** Returns the home if it is certain, and has not stopped. */
    public Optional<VirtualNode> node() {
        return homes.stream()
                .filter(run -> homes.size() == 1 && !run.hasEnded())
                .map(Run::node)
                .findFirst();
    }

    public boolean mayBe(VirtualNode node) {
        return homes.contains(new Run(node));
    }

    public boolean mayHaveStopped() {
        return homes.stream().anyMatch(Run::hasEnded);
    }

    public boolean mayHold(int lease) {
        return mayHaveStopped() || lastRenewal - takeover <= lease;
    }

    public boolean mustHold(int lease) {
        return !mayBeReleased
                && !homes.isEmpty()
                && (homes.stream().allMatch(Run::hasEnded)
                        || (isTakeoverCertain && homes.size() == 1 && lastRenewal - takeover < lease));
    }

    /** The instance may have expired before its home stopped, or an operator may have released that home. */
    public void doubtHold() {
        mayBeReleased = true;
    }

    /** The instance has gone. */
    public void clear() {
        homes.clear();
        takeover = Integer.MIN_VALUE;
    }
}
