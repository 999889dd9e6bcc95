package io.rollcall.client;

import io.rollcall.client.internal.EventLoops;
import io.rollcall.client.internal.http.FollowRequest;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.wire.Excerpt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The names that a client follows. Look-ups add names, and none is ever removed. Each name has a <i>wait</i>, which ends when a
 * server has answered for it or its time is over. So only the first look-ups wait, also during an outage. Thread-safe.
 */
final class Demand {
    private static final SafeLog log = SafeLog.of(Demand.class);
    private static final CompletableFuture<Void> NO_WAIT = CompletableFuture.completedFuture(null);

    private final boolean isOnDemand;
    private final Duration longestWait;
    private final Loop loop;
    private final Runnable whenWidened;

    /** Null for the whole registry. */
    private volatile @Nullable Interest interest;

    /** Replaced at each change. It finds a name in any letter case, without a copy of the name. */
    private volatile SortedMap<String, CompletableFuture<Void>> waits = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private @Nullable CompletableFuture<Void> waitForNames;

    /** For all further names, once the client follows the whole registry or is closed. */
    private volatile @Nullable CompletableFuture<Void> waitForRest;

    /** The names for which a server has answered, in upper case. */
    private Set<String> loadedNames = Set.of();

    private final List<CompletableFuture<Void>> open = new ArrayList<>();
    private final Set<String> explained = ConcurrentHashMap.newKeySet();

    /** @param whenWidened runs on the loop after a change of the interest */
    Demand(ClientSettings.LookUp lookUp, Loop loop, Runnable whenWidened) {
        LookUpScope scope = lookUp.scope();
        this.isOnDemand = scope.firstLookUp() != null;
        this.longestWait = Objects.requireNonNullElse(scope.firstLookUp(), LookUpScope.USUAL_WAIT);
        this.loop = loop;
        this.whenWidened = whenWidened;
        if (!scope.isEverything() && lookUp.enabled()) {
            interest = withinLimit(new Interest(new TreeSet<>(scope.applications()), false));
        } else if (!scope.isEverything()) {
            log.warn("look-ups are turned off, so the client follows no application; remove one of the two settings");
        }
        waitForRest = interest == null ? NO_WAIT : null;
        if (!isOnDemand) {
            scope.applications().forEach(name -> waits.put(name, NO_WAIT));
        }
    }

    /** Null for the whole registry. */
    @Nullable
    Interest interest() {
        return interest;
    }

    /** Whether the client keeps an instance of its snapshot file. On demand, any name may follow. */
    boolean mayNeed(Instance instance) {
        Interest now = interest;
        return now == null || isOnDemand || now.includes(instance);
    }

    /** Notes a look-up, and returns its wait. Takes a lock only for a new name. */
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
            return NO_WAIT;
        }
        // A server's answer for other names may have only some instances of this one, through a virtual address.
        boolean isInFile =
                known.source() == Freshness.Source.DISK && known.directory().serves(name);
        return isInFile ? NO_WAIT : wait;
    }

    private synchronized CompletableFuture<Void> add(String name) {
        CompletableFuture<Void> wait = waits.getOrDefault(name, waitForRest);
        if (wait == null) {
            Interest before = Objects.requireNonNull(interest);
            NavigableSet<String> names = new TreeSet<>(before.names());
            names.add(name);
            wait = loadedNames.contains(name.toUpperCase(Locale.ROOT))
                    ? NO_WAIT
                    : widen(new Interest(names, before.allNames()));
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
            waitForNames = rest != null
                    ? rest
                    : widen(new Interest(Objects.requireNonNull(interest).names(), true));
        }
        return waitForNames;
    }

    private CompletableFuture<Void> widen(Interest wider) {
        CompletableFuture<Void> wait = new CompletableFuture<>();
        open.add(wait);
        interest = withinLimit(wider);
        waitForRest = interest == null ? wait : null;
        loop.execute(() -> {
            loop.after(longestWait, () -> wait.complete(null));
            whenWidened.run();
        });
        return wait;
    }

    private static @Nullable Interest withinLimit(Interest wanted) {
        if (FollowRequest.fits(wanted)) {
            return wanted;
        }
        log.warn(
                "{} names are too many for one request, so the client follows the whole registry and needs more heap",
                wanted.names().size());
        return null;
    }

    /** Blocks for the rest of a wait, unless this thread is an event loop. An interrupted thread stays interrupted. */
    void await(CompletableFuture<Void> wait, String name) {
        if (wait.isDone() || longestWait.isZero()) {
            return;
        }
        if (EventLoops.includes(Thread.currentThread())) {
            explainOnce(name, "it is still loading, and an event loop must not wait; call the Async method first");
            return;
        }
        try {
            wait.get(longestWait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException late) {
            wait.complete(null);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void explainOnce(String name, String why) {
        String shown = Excerpt.of(name).toUpperCase(Locale.ROOT);
        if (explained.size() < Interest.MOST_NAMES && explained.add(shown)) {
            log.warn("the look-up of '{}' is empty, because {}", shown, why);
        }
    }

    /** Ends all waits if the directory has a server's answer for the present interest. */
    synchronized void loaded(@Nullable Interest answered) {
        if (answered != null) {
            loadedNames = answered.names();
        }
        if (Objects.equals(answered, interest)) {
            endWaits();
        }
    }

    /** Also runs after a task threw, which may have lost the timer of a wait. */
    synchronized void endWaits() {
        List<CompletableFuture<Void>> ending = List.copyOf(open);
        ending.forEach(wait -> wait.complete(null));
        open.removeIf(CompletableFuture::isDone);
    }

    synchronized void stop() {
        waitForRest = NO_WAIT;
        endWaits();
    }
}
