package io.rollcall.server.cli.export;

import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosHttp;
import io.rollcall.server.protocol.nacos.servers.NacosOpenApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The persistent copies of one service. Not thread-safe.
 *
 * <p>Such a copy has no owner at Nacos: any request for its address replaces or removes it. So this class reads before
 * each write, and changes only marked instances. A real process can inherit the mark, and another export may know newer
 * entries. A healthy copy is therefore removed only if this export has seen its entry drained or removed.
 */
final class PersistentService {
    /** Nacos's list shows a write after about 500 ms. Until then, it can show a copy that a process has replaced. */
    static final Duration LIST_DELAY = Duration.ofSeconds(1);

    /** The most registrations of one comparison, so that a large service does not delay the drains of others. */
    private static final int MAX_WRITES = 100;

    private static final String NOT_LISTED =
            "Nacos has accepted this copy, but hides it or lists other values. Has an operator changed its address there?";

    private record Removal(NacosInstance copy, long sinceNanos) {}

    private record Write(NacosInstance copy, long nanos, Optional<String> refusal) {}

    private final ServiceName name;
    private List<NacosInstance> entries = List.of();

    /** By address, like the next three. */
    private final Map<String, NacosInstance> wanted = new TreeMap<>();

    private final Map<String, Removal> removals = new TreeMap<>();

    /** The last write of each copy that Nacos does not list as wanted. */
    private final Map<String, Write> writes = new HashMap<>();

    private final Map<String, String> problems = new TreeMap<>();
    private final UnwantedCopies leftovers = new UnwantedCopies();
    private int copied;
    private int replaced;
    private boolean isDenied;

    PersistentService(ServiceName name) {
        this.name = name;
    }

    /** Returns whether the entries have changed. A disabled entry is drained, and gets no copy. */
    boolean want(List<NacosInstance> next, long nowNanos) {
        if (entries.equals(next)) {
            return false;
        }
        Set<NacosInstance> before = Set.copyOf(entries);
        Stream.concat(wanted.values().stream(), next.stream().filter(entry -> !before.contains(entry)))
                .forEach(copy -> removals.putIfAbsent(copy.address(), new Removal(copy, nowNanos)));
        entries = next;
        wanted.clear();
        // Disable the copy of an unhealthy entry, because Nacos's own check would make it healthy if its port is open.
        next.stream()
                .filter(NacosInstance::enabled)
                .forEach(entry ->
                        wanted.put(entry.address(), CopyMark.followed(entry.healthy() ? entry : entry.disabled())));
        removals.keySet().removeAll(wanted.keySet());
        writes.values().removeIf(write -> !write.copy.equals(wanted.get(write.copy.address())));
        return true;
    }

    /** Compares the service with Nacos, and repairs it. Returns the time until the next comparison. */
    Duration compare(NacosOpenApi nacos, long nowNanos) {
        List<NacosInstance> listed = nacos.list(name);
        // Keep working ephemeral copies, because a change of the mode leaves the service empty for up to two minutes.
        if (!isDenied || listed.stream().noneMatch(NacosInstance::ephemeral)) {
            try {
                Duration pause = repair(nacos, listed, nowNanos);
                isDenied &= hasRefusedWrite();
                return pause;
            } catch (ServerReader.RefusedException refusal) {
                if (!Export.needsEphemeralCopies(refusal, listed)) {
                    throw refusal;
                }
                // Nacos also answers a wrong password with 403. In that case, this call throws.
                nacos.http().token();
                isDenied = true;
            }
        }
        removals.clear();
        leftovers.listed(Stream.empty(), nowNanos);
        return ConnectionCopies.PERIOD;
    }

    /** Whether the entries need ephemeral copies, because the login may not write persistent ones. */
    boolean isDenied() {
        return isDenied;
    }

    private Duration repair(NacosOpenApi nacos, List<NacosInstance> listed, long nowNanos) {
        // Ignore another export's ephemeral copies of these entries. Only a request shows whether this login is denied
        // too.
        List<NacosInstance> relevant = listed.stream()
                .filter(other ->
                        !(other.ephemeral() && CopyMark.isIn(other.metadata()) && wanted.containsKey(other.address())))
                .toList();
        List<NacosInstance> known = new ArrayList<>(wanted.values());
        removals.values().forEach(removal -> known.add(removal.copy));
        Map<String, NacosInstance> there = new TreeMap<>();
        nacos.findUnlisted(name, known, relevant).forEach(instance -> there.put(instance.address(), instance));
        listed.forEach(instance -> there.put(instance.address(), instance));

        listed.forEach(instance -> withdrawIfEnabled(instance, nowNanos));
        boolean hasWritten = removeUnwanted(nacos, there.values(), nowNanos);
        for (NacosInstance copy : outdated(there, relevant, nowNanos)) {
            hasWritten = true;
            NacosInstance old = there.get(copy.address());
            boolean failsCheck = old != null && old.enabled() && !old.healthy() && CopyMark.isFollowed(old);
            Optional<String> refusal = register(nacos, failsCheck ? copy.unhealthy() : copy);
            refusal.ifPresent(why -> problems.put(copy.address(), why));
            writes.put(copy.address(), new Write(copy, nowNanos, refusal));
        }
        if (hasWritten || !removals.isEmpty()) {
            return LIST_DELAY;
        }
        return copied < wanted.size() || !leftovers.isEmpty() ? ConnectionCopies.SHORT_PERIOD : ConnectionCopies.PERIOD;
    }

    /** Gives up a disabled copy that Nacos offers anyway. Nacos does so if an operator has enabled its address. */
    private void withdrawIfEnabled(NacosInstance listed, long nowNanos) {
        Write last = writes.get(listed.address());
        if (last != null && last.refusal.isEmpty() && !last.copy.enabled() && listed.enabled()) {
            writes.remove(listed.address());
            wanted.remove(listed.address());
            removals.put(listed.address(), new Removal(last.copy, nowNanos));
        }
    }

    private boolean removeUnwanted(NacosOpenApi nacos, Collection<NacosInstance> there, long nowNanos) {
        List<NacosInstance> unwanted = there.stream()
                .filter(other ->
                        !other.ephemeral() && CopyMark.isIn(other.metadata()) && !wanted.containsKey(other.address()))
                .toList();
        leftovers.listed(unwanted.stream().filter(CopyMark::isFollowed), nowNanos);
        Set<String> dead = nacos.findUnhealthy(
                name,
                unwanted.stream()
                        .filter(copy -> leftovers.hasStayed(copy.id(), ConnectionCopies.PERIOD))
                        .toList());
        Predicate<Removal> isDue = removal -> nowNanos - removal.sinceNanos >= LIST_DELAY.toNanos();
        boolean hasRemoved = false;
        for (NacosInstance copy : unwanted) {
            Removal removal = removals.get(copy.address());
            if (dead.contains(copy.address()) || (removal != null && isDue.test(removal))) {
                nacos.deregister(name, copy);
                hasRemoved = true;
            }
        }
        removals.values().removeIf(isDue);
        return hasRemoved;
    }

    /** Counts the copies, and returns those to write now. Repetitions come last, so that they keep no new copy out. */
    private List<NacosInstance> outdated(Map<String, NacosInstance> there, List<NacosInstance> listed, long nowNanos) {
        copied = 0;
        replaced = 0;
        problems.clear();
        Optional<String> conflict = wanted.values().stream().findAny().flatMap(any -> Export.modeConflict(any, listed));
        List<NacosInstance> outdated = new ArrayList<>();
        wanted.forEach((address, copy) -> {
            NacosInstance old = there.get(address);
            if (old != null && Export.isReplacedBy(copy, old)) {
                replaced++;
                writes.remove(address);
            } else if (old != null && Export.isUpToDate(copy, old)) {
                copied++;
                writes.remove(address);
            } else if (conflict.isPresent()) {
                problems.put(address, conflict.get());
            } else if (mayWrite(address, old != null, nowNanos)) {
                outdated.add(copy);
            }
        });
        return outdated.stream()
                .sorted(Comparator.comparing(copy -> writes.containsKey(copy.address())))
                .limit(MAX_WRITES)
                .toList();
    }

    /** Notes an earlier write without effect as a problem, and delays its repetition. */
    private boolean mayWrite(String address, boolean isAtNacos, long nowNanos) {
        Write last = writes.get(address);
        if (last == null) {
            return true;
        }
        problems.put(address, last.refusal.orElse(NOT_LISTED));
        Duration pause = isAtNacos && last.refusal.isEmpty() ? ConnectionCopies.PERIOD : ConnectionCopies.SHORT_PERIOD;
        return nowNanos - last.nanos >= pause.toNanos();
    }

    /** Returns the refusal of this copy. Throws a denial, because it holds for the whole service. */
    private Optional<String> register(NacosOpenApi nacos, NacosInstance copy) {
        try {
            nacos.register(name, copy);
            return Optional.empty();
        } catch (ServerReader.RefusedException refusal) {
            if (NacosHttp.isDenial(refusal.status())) {
                throw refusal;
            }
            return Optional.of(NacosTarget.explain("Nacos", refusal));
        }
    }

    boolean hasRefusedWrite() {
        return writes.values().stream().anyMatch(write -> write.refusal.isPresent());
    }

    boolean isEmpty() {
        return entries.isEmpty() && removals.isEmpty() && leftovers.isEmpty();
    }

    /** @param failure why the last comparison did not end */
    ExportStatus.Target status(Optional<String> failure) {
        Optional<String> problem = failure.or(() ->
                        leftovers.problem("It is persistent: remove it at Nacos, unless its process has moved back"))
                .or(() -> problems.entrySet().stream()
                        .findFirst()
                        .map(first -> first.getKey() + ": " + first.getValue()));
        return new ExportStatus.Target(
                wanted.size(),
                wanted.isEmpty() ? 0 : 1,
                copied,
                replaced,
                true,
                problem.map(text -> name.vip() + ": " + text).stream().toList());
    }
}
