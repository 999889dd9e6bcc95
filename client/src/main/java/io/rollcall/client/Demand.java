package io.rollcall.client;

import io.rollcall.client.internal.EventLoops;
import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.http.FollowRequest;
import io.rollcall.client.internal.settings.LookUpScope;
import io.rollcall.client.internal.settings.LookUpSettings;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Excerpt;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The application names that a client needs. Look-ups add names, and none is ever removed. Each name has a <i>wait</i>,
 * a future that completes when a server has answered for the name, or after a timeout. So only the first look-ups of a
 * name block, even during an outage. Thread-safe.
 */
final class Demand {

    private static final SafeLog log = SafeLog.of(Demand.class);
    private static final CompletableFuture<Void> NO_WAIT = CompletableFuture.completedFuture(null);

    /** The name that stands for all applications. */
    static final String ALL = "*";

    /** Beyond this number of names, the client loads the whole registry, and new names share one wait. */
    private static final int MOST_WAITS = 1_000;

    /** Loads the wanted names. */
    interface Supply {
        /** Called on the loop. */
        void demandChanged();

        /**
         * Called on any thread when a wait has ended without an answer. For the log, {@code subject} describes what the
         * client waited for.
         */
        void waitExpired(String subject, Duration wait);
    }

    /**
     * The wait for one part of the registry.
     *
     * @param name the name that a look-up waits for; {@link #ALL} if it does not wait for a single name
     */
    private record Wait(String name, Extent part, CompletableFuture<Void> end) {}

    private final boolean isOnDemand;
    private final Duration longestWait;
    private final Loop loop;
    private final Supplier<Supply> supply;

    private volatile Extent wanted = Extent.EVERYTHING;
    private volatile Extent loaded = Extent.NOTHING;

    /** Replaced at each change. It finds a name in any letter case, without a copy of the name. */
    private volatile SortedMap<String, CompletableFuture<Void>> waits = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private @Nullable CompletableFuture<Void> waitForNames;

    /** The wait that all new names share; null while each new name gets its own. */
    private volatile @Nullable CompletableFuture<Void> waitForRest;

    /** The waits whose names the client is requesting now, oldest first. An answer or a timeout removes a wait. */
    private final Queue<Wait> urgent = new ConcurrentLinkedQueue<>();

    /** The waits that have ended without an answer, by name. */
    private final Map<String, Wait> overdue = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

    private final Set<String> explained = ConcurrentHashMap.newKeySet();

    Demand(LookUpSettings lookUp, Loop loop, Supplier<Supply> supply) {
        LookUpScope scope = lookUp.scope();
        this.isOnDemand = scope.firstLookUp() != null;
        this.longestWait = Objects.requireNonNullElse(scope.firstLookUp(), LookUpScope.USUAL_WAIT);
        this.loop = loop;
        this.supply = supply;
        if (!scope.isEverything() && lookUp.enabled()) {
            wanted = Extent.NOTHING;
            want(Extent.of(scope.applications()));
        } else if (!scope.isEverything()) {
            log.warn("look-ups are turned off, so the client follows no application; remove one of the two settings");
        }
        waitForRest = wanted.interest() == null ? NO_WAIT : null;
        if (!isOnDemand) {
            scope.applications().forEach(name -> waits.put(name, NO_WAIT));
        }
    }

    boolean isOnDemand() {
        return isOnDemand;
    }

    Extent wanted() {
        return wanted;
    }

    /** The names that the client has looked up on demand since its start. */
    Set<String> lookedUp() {
        return isOnDemand ? waits.keySet() : Set.of();
    }

    /** The time limit for loading a newly requested name. */
    Duration loadTime() {
        return longestWait.isZero() ? LookUpScope.USUAL_WAIT : longestWait;
    }

    /** Returns the names that look-ups wait for, as many as fit into one request; null if there are none. */
    @Nullable
    Interest missing() {
        Extent missing = Extent.NOTHING;
        for (Wait wait : urgent) {
            Extent more = missing.plus(wait.part);
            if (!FollowRequest.fits(more)) {
                break;
            }
            missing = more;
        }
        return missing.equals(Extent.NOTHING) ? null : missing.interest();
    }

    boolean isUrgent() {
        return !urgent.isEmpty();
    }

    /** Records a look-up, and returns the future to wait for. Takes a lock only for a new or overdue name. */
    CompletableFuture<Void> lookUp(String name, RegistryCache.Known known) {
        CompletableFuture<Void> wait = waits.getOrDefault(name, waitForRest);
        if (wait == null && isOnDemand && LookUpScope.isName(name)) {
            wait = add(name);
        }
        if (wait == null) {
            if (!known.directory().serves(name)) {
                explainOnce(
                        name,
                        isOnDemand
                                ? "this is not one name"
                                : "the client does not follow it; add it to its applications, or follow on demand");
            }
            return NO_WAIT;
        }
        if (wait.isDone()) {
            if (overdue.containsKey(name) && !known.directory().serves(name)) {
                retry(name);
            }
            return NO_WAIT;
        }
        // A server's answer for other names may have only some instances of this one, through a virtual address.
        boolean isInFile =
                known.source() == Freshness.Source.DISK && known.directory().serves(name);
        return isInFile ? NO_WAIT : wait;
    }

    /**
     * Requests an overdue name again, and does not block. Otherwise the name would stay missing until the next watch
     * opens, which can take half a minute.
     */
    private synchronized void retry(String name) {
        Wait wait = overdue.get(name);
        if (wait != null && !urgent.contains(wait)) {
            ask(wait);
        }
    }

    private synchronized CompletableFuture<Void> add(String name) {
        CompletableFuture<Void> wait = waits.getOrDefault(name, waitForRest);
        if (wait == null && waits.size() == MOST_WAITS) {
            wait = waitFor(ALL, Extent.EVERYTHING);
            waitForRest = wait;
        } else if (wait == null) {
            wait = waitFor(name, Extent.of(List.of(name)));
            SortedMap<String, CompletableFuture<Void>> next = new TreeMap<>(waits);
            next.put(name, wait);
            waits = next;
        }
        return wait;
    }

    /** Asks for the names of all applications from now on, and returns their wait. */
    synchronized CompletableFuture<Void> allNames() {
        if (waitForNames == null) {
            CompletableFuture<Void> rest = waitForRest;
            waitForNames = rest != null ? rest : waitFor(ALL, Extent.ALL_NAMES);
        }
        return waitForNames;
    }

    private CompletableFuture<Void> waitFor(String name, Extent part) {
        if (loaded.covers(part)) {
            return NO_WAIT;
        }
        Wait wait = new Wait(name, part, longestWait.isZero() ? NO_WAIT : new CompletableFuture<>());
        want(part);
        ask(wait);
        return wait.end;
    }

    private void ask(Wait wait) {
        urgent.add(wait);
        loop.execute(() -> {
            loop.after(loadTime(), () -> expire(wait));
            supply.get().demandChanged();
        });
    }

    private void expire(Wait wait) {
        try {
            if (becomesOverdue(wait)) {
                supply.get()
                        .waitExpired(
                                wait.name.equals(ALL) ? "the list of all applications" : "'" + shown(wait.name) + "'",
                                loadTime());
            }
        } finally {
            wait.end.complete(null);
        }
    }

    /** Marks a wait as overdue. Returns false if its name has been loaded, or was already overdue. */
    private synchronized boolean becomesOverdue(Wait wait) {
        return urgent.remove(wait) && !loaded.covers(wait.part) && overdue.put(wait.name, wait) == null;
    }

    /** Adds names to the demand, but does not make look-ups wait for them. */
    synchronized void want(Extent more) {
        Extent wider = wanted.plus(more);
        Interest part = wider.interest();
        if (part != null && !FollowRequest.fits(wider)) {
            log.warn(
                    "{} names are too many for one request, so the client follows the whole registry and needs more heap",
                    part.names().size());
            wider = Extent.EVERYTHING;
        }
        wanted = wider;
    }

    /** Blocks for the rest of a wait, unless this thread is an event loop. An interrupted thread stays interrupted. */
    @SuppressWarnings("ReferenceEquality") // a future stands for one wait
    void await(CompletableFuture<Void> wait, String name) {
        if (wait.isDone()) {
            return;
        }
        if (EventLoops.includesCurrentThread()) {
            explainOnce(name, "it is still loading, and an event loop must not wait; call the Async method first");
            return;
        }
        try {
            wait.get(longestWait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException late) {
            // The loop's timer has not fired in time, so this thread ends the wait.
            urgent.stream().filter(each -> each.end == wait).forEach(this::expire);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void explainOnce(String name, String why) {
        if (explained.size() < Interest.MOST_NAMES && explained.add(shown(name))) {
            log.warn("the look-up of '{}' is empty, because {}", shown(name), why);
        }
    }

    private static String shown(String name) {
        return Excerpt.of(name).toUpperCase(Locale.ROOT);
    }

    /** Ends the waits for all names that have been loaded. */
    void loaded(Extent answered) {
        // The lock ensures that no new wait is missed: it either sees the new value of loaded, or is already in the
        // queue that is searched below.
        synchronized (this) {
            loaded = answered;
            overdue.values().removeIf(wait -> answered.covers(wait.part));
        }
        urgent.stream().filter(wait -> answered.covers(wait.part)).forEach(this::end);
    }

    private void end(Wait wait) {
        wait.end.complete(null);
        urgent.remove(wait);
    }

    /** Schedules the timeouts again after a task has thrown, because that task may have failed to set one. */
    void restart() {
        urgent.forEach(wait -> loop.after(loadTime(), () -> expire(wait)));
    }

    void stop() {
        synchronized (this) {
            waitForRest = NO_WAIT;
            overdue.clear();
        }
        urgent.forEach(this::end);
    }
}
