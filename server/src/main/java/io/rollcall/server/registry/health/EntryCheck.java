package io.rollcall.server.registry.health;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.platform.config.checks.CheckTiming;
import io.rollcall.server.platform.network.AllowList;
import io.rollcall.server.registry.health.CheckState.Standing;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The state of one entry's health check. Only the loop changes it; {@link #state} may run on any thread. */
final class EntryCheck {
    final InstanceKey key;
    final long hash;
    private CheckPlan plan;
    private @Nullable String node;
    private boolean mine;
    private Loop.Timer timer = () -> {};
    /** Number of the current dial: scheduled, waiting or running. Results of other dials are obsolete. */
    private long dialNumber;

    private HealthTally healthStatus = HealthTally.startingFrom(null);
    private AdaptiveInterval interval = AdaptiveInterval.of(CheckTiming.DEFAULT.interval());
    private long healthStatusSince;
    private @Nullable Event last;
    /** Why the allow list refuses the target; null if it does not. */
    private @Nullable CheckProblem refusal;

    /** Whether the plan has a host name that this node has not looked up yet. */
    private boolean awaitsLookup;

    /** The changes of the entry that the loop has yet to apply. */
    final AtomicInteger queuedChanges = new AtomicInteger();

    /** Why the last look-up of the host name has failed; null if it has not. */
    private @Nullable String lookupFailure;

    /** The permitted address from the last successful look-up of the host name; null if there is none. */
    private @Nullable InetAddress lastAddress;

    private record Event(String words, long at) {}

    EntryCheck(InstanceKey key, CheckPlan plan, AllowList allowed) {
        this.key = key;
        this.hash = Rendezvous.hash(key);
        this.plan = plan;
        judgeTarget(allowed);
    }

    private void judgeTarget(AllowList allowed) {
        lookupFailure = null;
        awaitsLookup = hasHostName();
        refusal = plan instanceof CheckPlan.Checked checked && checked.address() != null
                ? checked.refusal(checked.address(), allowed)
                : null;
    }

    /** Whether each check must resolve the host. */
    boolean hasHostName() {
        return plan instanceof CheckPlan.Checked checked && checked.address() == null;
    }

    /**
     * Returns the first address of the host that the allow list permits. If there is none, it notes the reason. After a
     * failed look-up it takes the last address, because the name of a container vanishes with its server.
     */
    synchronized Optional<InetAddress> choose(CheckPlan.Checked checked, List<InetAddress> found, AllowList allowed) {
        lookupFailure = found.isEmpty() ? "the node finds no address of its host '" + checked.host() + "'" : null;
        refusal = null;
        awaitsLookup = false;
        List<InetAddress> candidates = found.isEmpty() && lastAddress != null ? List.of(lastAddress) : found;
        lastAddress = null;
        for (InetAddress address : candidates) {
            refusal = checked.refusal(address, allowed);
            if (refusal == null) {
                lastAddress = address;
                return Optional.of(address);
            }
        }
        return Optional.empty();
    }

    boolean isRefused() {
        return refusal != null;
    }

    /** Returns why a configured check never runs; null if it does, or if there is none. Any thread may call it. */
    synchronized @Nullable CheckProblem problem() {
        if (plan instanceof CheckPlan.Unchecked unchecked) {
            return unchecked.broken() ? new CheckProblem(unchecked.why(), null, false) : null;
        }
        return lookupFailure != null && lastAddress == null ? new CheckProblem(lookupFailure, null, true) : refusal;
    }

    CheckPlan plan() {
        return plan;
    }

    /** Replaces the plan. A running dial becomes obsolete, and the check must be assigned again. */
    synchronized void plan(CheckPlan changed, AllowList allowed) {
        end();
        if (!(plan instanceof CheckPlan.Checked before
                && changed instanceof CheckPlan.Checked after
                && after.address() == null
                && before.host().equals(after.host()))) {
            lastAddress = null;
        }
        plan = changed;
        judgeTarget(allowed);
        mine = false;
    }

    boolean isMine() {
        return mine;
    }

    boolean isDialled() {
        return mine && plan instanceof CheckPlan.Checked;
    }

    synchronized void assignTo(@Nullable String responsible) {
        end();
        mine = false;
        node = responsible;
    }

    /** Assigns the check to this node, which starts with the stored health status. */
    synchronized void take(String self, @Nullable InstanceStatus stored, long now) {
        end();
        if (node != null && !node.equals(self)) {
            // The host may have moved while another node followed it.
            lastAddress = null;
        }
        mine = true;
        node = self;
        healthStatus = HealthTally.startingFrom(stored);
        healthStatusSince = now;
        last = null;
        if (plan instanceof CheckPlan.Checked checked) {
            interval = AdaptiveInterval.of(checked.spec().timing().interval());
        }
    }

    private void end() {
        dialNumber = 0;
        timer.cancel();
    }

    void schedule(long number, Loop.Timer until) {
        dialNumber = number;
        timer = until;
    }

    boolean isCurrentDial(long number) {
        return dialNumber == number;
    }

    synchronized void addResult(CheckResult result, long now) {
        last = new Event(result.words(), now);
        if (result.kind() != CheckResult.Kind.UNTRIED && plan instanceof CheckPlan.Checked checked) {
            boolean good = result.kind() == CheckResult.Kind.GOOD;
            HealthTally before = healthStatus;
            healthStatus = before.after(good, checked.spec().thresholds());
            if (healthStatus.status() != before.status()) {
                healthStatusSince = now;
            }
            interval = interval.after(healthStatus.status() == (good ? InstanceStatus.UP : InstanceStatus.DOWN));
        }
    }

    @Nullable
    InstanceStatus healthStatus() {
        return healthStatus.status();
    }

    /** Time until the next dial, without jitter. */
    Duration delay() {
        return isRefused() ? interval.slowest() : interval.delay();
    }

    /** @param now by the loop's clock */
    synchronized CheckState state(long now, AllowList allowed) {
        boolean isPending = awaitsLookup || queuedChanges.get() > 0;
        if (plan instanceof CheckPlan.Unchecked unchecked) {
            Standing standing = unchecked.broken() ? Standing.BROKEN : Standing.UNCHECKED;
            return new CheckState(standing, "", null, node, unchecked.why(), null, isPending, null);
        }
        CheckPlan.Checked checked = (CheckPlan.Checked) plan;
        if (lookupFailure != null && lastAddress == null) {
            return new CheckState(
                    Standing.BROKEN,
                    checked.spec().toString(),
                    checked.where(),
                    node,
                    lookupFailure,
                    null,
                    isPending,
                    null);
        }
        Standing standing = isRefused() ? Standing.REFUSED : mine ? Standing.CHECKED : Standing.ELSEWHERE;
        return new CheckState(
                standing,
                checked.spec().toString(),
                checked.where(),
                node,
                description(),
                standing == Standing.CHECKED ? findings(now) : null,
                isPending,
                refusal == null || refusal.permit() == null ? null : allowed.lineWith(List.of(refusal.permit())));
    }

    private String description() {
        if (refusal != null) {
            return refusal.why();
        }
        if (!mine) {
            return node == null ? "no node is ready" : "node " + node + " checks it";
        }
        String result = last == null ? "its first check is pending" : last.words;
        return lookupFailure == null || lastAddress == null
                ? result
                : result + "; " + lookupFailure + ", and checks the last one, " + lastAddress.getHostAddress();
    }

    private CheckState.Findings findings(long now) {
        return new CheckState.Findings(
                healthStatus.status(),
                Duration.ofNanos(now - healthStatusSince),
                last == null ? null : Duration.ofNanos(now - last.at),
                healthStatus.goods(),
                healthStatus.bads(),
                interval.delay());
    }
}
