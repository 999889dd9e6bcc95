package io.rollcall.server.registry.health;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the health checks of persistent entries, and publishes a health status where it differs from the stored one.
 *
 * <p>Each node checks the entries that it is responsible for. A node that takes over an entry starts with the stored
 * health status and changes it only by results of its own.
 *
 * <p>Public methods are thread-safe. All work runs on the loop and never blocks it. When an entry changes, is removed
 * or moves to another node, the number of its dial becomes invalid, and a late result is dropped.
 */
public final class CheckScheduler {
    private static final Logger log = LoggerFactory.getLogger(CheckScheduler.class);

    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final int TICKS_BETWEEN_SWEEPS = 10;

    /** The first dials of entries that arrive together are spread over this time each, one interval at most. */
    private static final Duration SPREAD_PER_ENTRY = Duration.ofMillis(20);

    /** Changes of entries wait this long for others, so that a stream of changes does not wake the loop for each. */
    private static final Duration CHANGES_WAIT = Duration.ofMillis(10);

    /** A node resolves the hosts that other nodes check this often, so that each node can say which checks cannot run. */
    private static final Duration FOLLOW_INTERVAL = Duration.ofMinutes(1);

    private final Loop loop;
    private final RandomGenerator random;
    private final Dialer dialer;
    private final HostLookup lookup;
    private final CheckSettings settings;
    private final CheckAdmission admission;
    private final String self;
    private final Supplier<Set<String>> readyNodes;
    private final HealthStore healthStatuses;

    /** Modified only on the loop; readable from any thread. */
    private final Map<InstanceKey, EntryCheck> entries = new ConcurrentHashMap<>();

    /** Checks that are due and wait because {@code health.parallel} dials are running. */
    private final Queue<ScheduledDial> waiting = new ArrayDeque<>();

    /** Checks that wait for a look-up. These have their own limit, so a hanging DNS delays no check of an IP address. */
    private final Queue<ScheduledDial> unresolved = new ArrayDeque<>();

    private final Set<EntryCheck> awaitingFirstDial = new HashSet<>();

    /** Changes of entries from other threads, in order. Every task that uses the entries applies them first. */
    private final Queue<Runnable> changes = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean changesScheduled = new AtomicBoolean();
    private final AtomicBoolean startRequested = new AtomicBoolean();

    /** Empty until the first tick, so that no entry is assigned before the start. */
    private List<String> ready = List.of();

    private long lastDialNumber;
    private int running;
    private int lookingUp;
    private long ticks;

    private final Map<String, Long> counters = new ConcurrentHashMap<>();

    /** @param found the addresses of the entry's host; null until they have been looked up */
    private record ScheduledDial(
            EntryCheck entry, long number, @Nullable List<InetAddress> found) {}

    /** @param readyNodes names of the nodes that share the checks; called before each dial, so it must not block */
    public CheckScheduler(
            Loop loop,
            RandomGenerator random,
            Dialer dialer,
            HostLookup lookup,
            CheckSettings settings,
            String self,
            Supplier<Set<String>> readyNodes,
            HealthStore healthStatuses) {
        this.loop = loop;
        this.random = random;
        this.dialer = dialer;
        this.lookup = lookup;
        this.settings = settings;
        this.admission = new CheckAdmission(settings, lookup, loop);
        this.self = self;
        this.readyNodes = readyNodes;
        this.healthStatuses = healthStatuses;
        List.of("dial", "refused", "overdue", "told", "good", "bad", "untried")
                .forEach(event -> counters.put("health." + event, 0L));
    }

    /** Adds or updates an entry. Decodes it only if a check may be configured, because that is expensive. */
    public void entryIs(InstanceKey key, byte[] members, Supplier<Instance> decoded) {
        EntryCheck outdated = entries.get(key);
        if (outdated != null) {
            outdated.queuedChanges.incrementAndGet();
        }
        change(() -> {
            try {
                update(key, CheckPlan.of(key, members, decoded, settings));
            } finally {
                if (outdated != null) {
                    outdated.queuedChanges.decrementAndGet();
                }
            }
        });
    }

    private void update(InstanceKey key, CheckPlan plan) {
        EntryCheck entry = entries.get(key);
        if (entry != null && entry.plan().equals(plan)) {
            return;
        }
        if (entry == null) {
            entry = new EntryCheck(key, plan, settings.allowed());
            entries.put(key, entry);
        } else {
            awaitingFirstDial.remove(entry);
            entry.plan(plan, settings.allowed());
        }
        assign(List.of(entry));
    }

    /** Removes an entry. The caller removes its health status. */
    public void entryGone(InstanceKey key) {
        change(() -> {
            EntryCheck entry = entries.remove(key);
            if (entry != null) {
                awaitingFirstDial.remove(entry);
                entry.assignTo(null);
            }
        });
    }

    private void change(Runnable change) {
        changes.add(change);
        if (changesScheduled.compareAndSet(false, true)) {
            loop.after(CHANGES_WAIT, () -> {
                changesScheduled.set(false);
                applyChanges();
            });
        }
    }

    private void applyChanges() {
        for (Runnable change = changes.poll(); change != null; change = changes.poll()) {
            try {
                change.run();
            } catch (RuntimeException failure) {
                // The dials of other entries must go on.
                log.error("the health check of a persistent entry could not be changed", failure);
            }
        }
    }

    /** Starts the checks. Further calls have no effect. */
    public void start() {
        if (!startRequested.get() && startRequested.compareAndSet(false, true)) {
            loop.execute(this::tick);
        }
    }

    private void tick() {
        try {
            applyChanges();
            refreshNodes();
            if (ticks++ % TICKS_BETWEEN_SWEEPS == 0) {
                entries.values().forEach(this::withdrawIfUnchecked);
            }
        } finally {
            loop.after(TICK_INTERVAL, this::tick);
        }
    }

    private void refreshNodes() {
        List<String> now = List.copyOf(new TreeSet<>(readyNodes.get()));
        if (!now.equals(ready)) {
            ready = now;
            assign(entries.values());
        }
    }

    private void assign(Collection<EntryCheck> some) {
        List<EntryCheck> added = new ArrayList<>();
        List<EntryCheck> followed = new ArrayList<>();
        for (EntryCheck entry : some) {
            String responsible = Rendezvous.responsible(ready, entry.hash);
            if (!self.equals(responsible)) {
                awaitingFirstDial.remove(entry);
                entry.assignTo(responsible);
                if (entry.hasHostName()) {
                    followed.add(entry);
                }
            } else if (!entry.isMine()) {
                entry.take(self, healthStatuses.get(entry.key), loop.nanos());
                withdrawIfUnchecked(entry);
                if (entry.isDialled()) {
                    added.add(entry);
                }
            }
        }
        awaitingFirstDial.addAll(added);
        added.addAll(followed);
        for (EntryCheck entry : added) {
            Duration spread =
                    SPREAD_PER_ENTRY.multipliedBy(entry.isMine() ? awaitingFirstDial.size() : followed.size());
            Duration window = Collections.min(List.of(spread, entry.delay()));
            schedule(entry, Duration.ofNanos((long) (window.toNanos() * random.nextDouble())));
        }
    }

    /** Removes the health status of an unchecked entry, so that it does not stay DOWN. This needs a majority. */
    private void withdrawIfUnchecked(EntryCheck entry) {
        if (entry.isMine() && !entry.isDialled()) {
            publish(entry, null);
        }
    }

    /** Stores a health status if it differs from the stored one, which another node may have written. */
    private void publish(EntryCheck entry, @Nullable InstanceStatus healthStatus) {
        if (healthStatuses.get(entry.key) != healthStatus) {
            count("told");
            healthStatuses.put(entry.key, healthStatus);
        }
    }

    private void schedule(EntryCheck entry, Duration delay) {
        ScheduledDial dial = new ScheduledDial(entry, ++lastDialNumber, null);
        entry.schedule(dial.number, loop.after(delay, () -> due(dial)));
    }

    private void due(ScheduledDial dial) {
        applyChanges();
        if (running >= settings.parallel()) {
            count("overdue");
        }
        waiting.add(dial);
        advance();
    }

    private void advance() {
        while (running < settings.parallel() && !waiting.isEmpty()) {
            ScheduledDial dial = waiting.remove();
            // Not only on each tick: after a change, two nodes could otherwise dial the same entry for up to a second.
            refreshNodes();
            if (dial.entry.isCurrentDial(dial.number)) {
                run(dial);
            }
        }
        while (lookingUp < settings.parallel() && !unresolved.isEmpty()) {
            lookUp(unresolved.remove());
        }
    }

    private void lookUp(ScheduledDial dial) {
        if (dial.entry.isCurrentDial(dial.number) && dial.entry.plan() instanceof CheckPlan.Checked checked) {
            lookingUp++;
            lookup.resolve(
                    checked.host(),
                    found -> loop.execute(() -> {
                        lookingUp--;
                        due(new ScheduledDial(dial.entry, dial.number, found));
                    }));
        }
    }

    private void run(ScheduledDial dial) {
        EntryCheck entry = dial.entry;
        if (!(entry.plan() instanceof CheckPlan.Checked checked)) {
            return;
        }
        awaitingFirstDial.remove(entry);
        InetAddress address = checked.address();
        if (dial.found != null) {
            resolved(dial, checked, dial.found);
        } else if (address == null) {
            unresolved.add(dial);
        } else if (entry.isRefused()) {
            refuse(entry);
        } else {
            connect(dial, checked.targetAt(address));
        }
    }

    /** Dials exactly the address that the allow list has permitted, so a second answer of DNS cannot redirect it. */
    private void resolved(ScheduledDial dial, CheckPlan.Checked checked, List<InetAddress> found) {
        Optional<InetAddress> address = dial.entry.choose(checked, found, settings.allowed());
        if (!dial.entry.isMine()) {
            schedule(dial.entry, FOLLOW_INTERVAL);
        } else if (address.isPresent()) {
            connect(dial, checked.targetAt(address.get()));
        } else if (dial.entry.isRefused()) {
            refuse(dial.entry);
        } else {
            // Do not count this as a failed check. A broken resolver here would mark all entries with host names DOWN.
            judge(dial.entry, CheckResult.untried("its host had no address"));
        }
    }

    private void refuse(EntryCheck entry) {
        count("refused");
        try {
            publish(entry, null);
        } finally {
            scheduleNext(entry);
        }
    }

    private void connect(ScheduledDial dial, CheckTarget target) {
        running++;
        count("dial");
        dialer.dial(target, result -> loop.execute(() -> finished(dial, result)));
    }

    private void finished(ScheduledDial dial, CheckResult result) {
        running--;
        try {
            applyChanges();
            refreshNodes();
            if (dial.entry.isCurrentDial(dial.number)) {
                judge(dial.entry, result);
            }
        } finally {
            advance();
        }
    }

    private void judge(EntryCheck entry, CheckResult result) {
        try {
            count(result.kind().name().toLowerCase(Locale.ROOT));
            entry.addResult(result, loop.nanos());
            InstanceStatus healthStatus = entry.healthStatus();
            if (healthStatus != null) {
                publish(entry, healthStatus);
            }
        } finally {
            scheduleNext(entry);
        }
    }

    private void scheduleNext(EntryCheck entry) {
        schedule(entry, AdaptiveInterval.jittered(entry.delay(), random.nextDouble()));
    }

    public Optional<CheckState> state(InstanceKey key) {
        return Optional.ofNullable(entries.get(key)).map(entry -> entry.state(loop.nanos(), settings.allowed()));
    }

    /** Returns the entries whose configured check never runs, each with the reason. It visits every entry. */
    public Map<InstanceKey, CheckProblem> problems() {
        Map<InstanceKey, CheckProblem> problems = new HashMap<>();
        entries.forEach((key, entry) -> {
            CheckProblem problem = entry.problem();
            if (problem != null) {
                problems.put(key, problem);
            }
        });
        return problems;
    }

    private void count(String event) {
        counters.merge("health." + event, 1L, Long::sum);
    }

    public CheckAdmission admission() {
        return admission;
    }

    public Map<String, Long> counters() {
        return new TreeMap<>(counters);
    }
}
