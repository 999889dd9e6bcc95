package io.rollcall.server.liveness;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.pods.Roster;
import io.rollcall.server.registry.read.CallerList;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The guard of the last instance, for maintenance, eviction and the web UI. Callers find instances by their application or by a
 * virtual address, so each of these names needs a survivor. Thread-safe.
 *
 * @param survives whether a living instance of this cluster stays in service. A ready pod always does
 * @param joined the sources whose living instances survive too
 */
public record Survivors(RegistryCore core, Predicate<LiveInstance> survives, List<Namespace> joined) {
    /**
     * What callers would no longer find.
     *
     * @param virtualAddress in lower case; empty if the whole application has no survivor
     */
    public record Loss(Optional<String> virtualAddress) {
        /** Joins an application and one of its virtual addresses. */
        public static final String AT = " at the virtual address ";

        public String describe(String application) {
            return application
                    + virtualAddress.map(name -> AT + Excerpt.of(name)).orElse("");
        }
    }

    /** Returns the loss if these instances of an application get no more calls. */
    public Optional<Loss> lossBy(StoredName application, List<LiveInstance> taken) {
        if (taken.isEmpty()) {
            return Optional.empty();
        }
        List<LiveInstance> left = of(application);
        if (left.isEmpty()) {
            return Optional.of(new Loss(Optional.empty()));
        }
        Set<String> lost = taken.stream().flatMap(Survivors::addresses).collect(Collectors.toCollection(TreeSet::new));
        removeServed(lost, left);
        if (!lost.isEmpty()) {
            taken.forEach(each -> lost.removeIf(address -> namesOnlyItself(each, address)));
        }
        if (!lost.isEmpty()) {
            // Several applications can share an address.
            CallerList list = core.reader().list(application.namespace());
            core.reader().own().applications(application.namespace()).stream()
                    .filter(other -> list.hasOtherVips(other) || lost.contains(other.toLowerCase(Locale.ROOT)))
                    .forEach(other -> removeServed(lost, of(StoredName.of(application.namespace(), other))));
        }
        return lost.stream().findFirst().map(address -> new Loss(Optional.of(address)));
    }

    private List<LiveInstance> of(StoredName application) {
        Roster roster = core.pods().roster(application);
        List<LiveInstance> left = new ArrayList<>(roster.ready());
        roster.registered().stream()
                .filter(each -> core.reader().holds().liveness(each).isLiving() && survives.test(each))
                .forEach(left::add);
        if (!joined.isEmpty() && core.reader().joinedCensus(application).living() > 0) {
            core.reader().list(application.namespace()).instances(application.shown()).stream()
                    .filter(each -> each.status() == InstanceStatus.UP && joined.contains(Namespace.of(each.key())))
                    .forEach(left::add);
        }
        return left;
    }

    private static void removeServed(Set<String> addresses, List<LiveInstance> survivors) {
        survivors.stream()
                .takeWhile(any -> !addresses.isEmpty())
                .flatMap(Survivors::addresses)
                .forEach(addresses::remove);
    }

    /** Netflix's client ignores the case of an address. */
    private static Stream<String> addresses(LiveInstance instance) {
        return Stream.of(instance.encoded().vips(), instance.encoded().secureVips())
                .filter(Objects::nonNull)
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(address -> address.strip().toLowerCase(Locale.ROOT))
                .filter(address -> !address.isEmpty());
    }

    /** Some clients register their own host as the virtual address, which no other instance can take over. */
    private static boolean namesOnlyItself(LiveInstance instance, String address) {
        Instance own = instance.encoded().instance();
        return Stream.of(own.hostName(), own.ipAddr())
                .map(host -> host.toLowerCase(Locale.ROOT))
                .anyMatch(host -> address.equals(host) || address.startsWith(host + ":"));
    }
}
