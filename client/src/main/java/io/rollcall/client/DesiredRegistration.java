package io.rollcall.client;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The registration that servers should have, and the one that a server last accepted. A failed call loses no change, and
 * of several changes only the newest is sent. A change that servers refuse is taken back. Confined to the loop.
 */
final class DesiredRegistration {
    private final InstantSource clock;
    private final List<Waiter> waiters = new ArrayList<>();
    /** The changes since the last attempt. They stay if servers refuse that attempt. */
    private final List<Change> unsent = new ArrayList<>();

    private final CompletableFuture<Void> registered = new CompletableFuture<>();

    private final long firstVersion;

    /** Its lastDirtyTimestamp grows with each change. */
    private Instance desired;
    /** Number of calls of {@link #update}. */
    private long revision;
    /** The registration that a server last accepted; null if none did. */
    private @Nullable Instance accepted;
    /** Whether a server may no longer know {@link #accepted}. */
    private boolean lost;

    /**
     * A registration to send.
     *
     * @param revision the last change that it contains
     * @param intermediate whether it has the status DOWN in place of the desired one
     */
    record Attempt(Instance instance, long revision, boolean intermediate) {}

    private record Waiter(long revision, boolean onlyStatus, CompletableFuture<Void> done) {}

    private record Change(UnaryOperator<Instance> function, CompletableFuture<Void> done) {}

    DesiredRegistration(Instance instance, InstantSource clock) {
        this.clock = clock;
        this.desired = instance;
        desired = withNewVersion(desired, 0);
        firstVersion = desired.lastDirtyTimestamp();
    }

    /** The first lastDirtyTimestamp, which identifies this process. */
    long firstVersion() {
        return firstVersion;
    }

    Instance instance() {
        return desired;
    }

    CompletableFuture<Void> registered() {
        return registered;
    }

    boolean isAccepted() {
        return desired.equals(accepted);
    }

    /**
     * The registration to renew while the desired one is not accepted; null if there is none. An instance that is no
     * longer UP is not renewed as UP, so that its lease ends the calls.
     */
    @Nullable
    Instance renewable() {
        boolean wronglyUp =
                accepted != null && accepted.status() == InstanceStatus.UP && desired.status() != InstanceStatus.UP;
        return wronglyUp ? null : accepted;
    }

    /** Completes when a server accepts this or a later change. Fails if servers reject it, or on {@link #close}. */
    CompletableFuture<Void> update(UnaryOperator<Instance> function) {
        Change change = new Change(function, new CompletableFuture<>());
        Instance before = desired;
        apply(change);
        if (isAccepted()) {
            change.done.complete(null);
        } else if (!change.done.isDone()) {
            boolean onlyStatus = desired.status() != before.status() && hasSameContent(desired, before);
            waiters.add(new Waiter(++revision, onlyStatus, change.done));
            unsent.add(change);
        }
        return change.done;
    }

    private void apply(Change change) {
        Instance changed;
        try {
            changed = change.function.apply(desired);
        } catch (Throwable invalid) {
            change.done.completeExceptionally(invalid);
            return;
        }
        if (!changed.equals(desired)) {
            desired = withNewVersion(changed, 0);
        }
    }

    /** Compares all but status and version. */
    private static boolean hasSameContent(Instance one, Instance other) {
        return one.withStatus(other.status())
                .withLastDirtyTimestamp(other.lastDirtyTimestamp())
                .equals(other);
    }

    /**
     * Records a status that servers have already set because of a drain. Later registrations must repeat it, or they
     * would undo the drain.
     */
    void statusSetByDrain(InstanceStatus status) {
        desired = desired.withStatus(status);
        if (accepted != null) {
            accepted = accepted.withStatus(status);
        }
    }

    /**
     * Returns the registration to send next. Eureka ignores one that changes the status between UP and OUT_OF_SERVICE.
     * It accepts DOWN, and after that any other status. A status override would work too, but only operators should set
     * it.
     */
    Attempt next() {
        unsent.clear();
        InstanceStatus from = accepted == null || lost ? InstanceStatus.UP : accepted.status();
        InstanceStatus to = desired.status();
        boolean ignored = from == InstanceStatus.UP
                ? to == InstanceStatus.OUT_OF_SERVICE
                : from == InstanceStatus.OUT_OF_SERVICE && to == InstanceStatus.UP;
        if (!ignored) {
            return new Attempt(desired, revision, false);
        }
        Instance down = desired.withStatus(InstanceStatus.DOWN);
        desired = withNewVersion(desired, 0);
        return new Attempt(down, revision, true);
    }

    void accepted(Attempt attempt) {
        if (!attempt.intermediate) {
            registered.complete(null);
            long reached = attempt.instance.equals(desired) ? revision : attempt.revision;
            endWaiters(waiter -> waiter.revision <= reached, done -> done.complete(null));
        }
        accepted = attempt.instance;
        lost = false;
    }

    /**
     * Returns to the accepted registration, and fails the changes of a refused attempt. Later changes stay. So does the
     * status, because callers must learn of it whatever else is wrong.
     *
     * @return false if the attempt has nothing to take back
     */
    boolean takeBack(Attempt attempt, RegistrationRefusedException why) {
        Instance last = accepted;
        if (last == null || hasSameContent(attempt.instance, last)) {
            return false;
        }
        endWaiters(
                waiter -> waiter.revision <= attempt.revision && !waiter.onlyStatus,
                done -> done.completeExceptionally(why));
        InstanceStatus status = desired.status();
        // A new version, because a server that did not answer may have stored the change.
        desired = withNewVersion(last.withStatus(status), 0);
        unsent.forEach(this::apply);
        desired = desired.withStatus(status);
        return true;
    }

    /** Fails the changes of an attempt, but keeps them. */
    void refused(Attempt attempt, RegistrationRefusedException why) {
        endWaiters(waiter -> waiter.revision <= attempt.revision, done -> done.completeExceptionally(why));
    }

    void close() {
        endWaiters(waiter -> true, done -> done.completeExceptionally(RegistryUnavailableException.closed()));
    }

    private void endWaiters(Predicate<Waiter> which, Consumer<CompletableFuture<Void>> end) {
        waiters.stream().filter(which).map(Waiter::done).toList().forEach(end);
        waiters.removeIf(waiter -> waiter.done.isDone());
    }

    /** @param newestVersion the newest lastDirtyTimestamp that a server has; 0 if it does not know the instance */
    void lost(long newestVersion) {
        lost = true;
        desired = withNewVersion(desired, newestVersion);
    }

    /** Sets the lastDirtyTimestamp to the current time, or above the known versions if they are later. */
    private Instance withNewVersion(Instance instance, long otherVersion) {
        long newest = Math.max(desired.lastDirtyTimestamp(), otherVersion);
        return instance.withLastDirtyTimestamp(Math.max(clock.millis(), newest + 1));
    }
}
