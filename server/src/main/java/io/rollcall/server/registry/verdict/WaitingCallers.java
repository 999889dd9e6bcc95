package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.server.registry.watch.CallerTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the absent applications that clients of this node still look up. It checks all of them in one pass. */
record WaitingCallers(CallerTable callers, RegistryReader reader, Services services) {
    /** Allows for two delays of up to a second each: in noticing an absence, and in recording a repeated read. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    /**
     * Returns the absent applications that a client asks for by name. Clients that read the whole list or a prefix do
     * not count, because their reads do not show which applications they call.
     */
    Set<StoredName> among(List<Absence> absences) {
        if (absences.isEmpty()) {
            return Set.of();
        }
        Map<String, List<Absence>> byName = new HashMap<>();
        for (Absence absence : absences) {
            Stream.concat(Stream.of(absence.application().shown()), absence.aliases().stream())
                    .filter(name -> !name.endsWith(CallerTable.ALL))
                    .forEach(name -> byName.computeIfAbsent(name, first -> new ArrayList<>())
                            .add(absence));
        }
        Set<StoredName> asked = new TreeSet<>(Comparator.comparing(StoredName::text));
        BiConsumer<CallerTable.Interest, Duration> examine = (interest, age) -> {
            for (Absence absence : byName.getOrDefault(interest.name(), List.of())) {
                // Ignore a caller whose last read was before the application disappeared.
                if (age.compareTo(absence.length().plus(TOLERANCE)) <= 0
                        && !asked.contains(absence.application())
                        && misses(interest, absence.application())) {
                    asked.add(absence.application());
                }
            }
        };
        callers.forEachRead(examine);
        callers.forEachSubscription(CallerTable.ALL, (interest, client) -> examine.accept(interest, Duration.ZERO));
        return asked;
    }

    /** Returns the absent applications that a reader of a whole list would see, directly or through a fallback. */
    List<StoredName> inWholeLists(List<Absence> absences) {
        if (absences.isEmpty()) {
            return List.of();
        }
        Set<Namespace> read = new HashSet<>();
        Consumer<CallerTable.Interest> examine = interest -> {
            if (interest.name().endsWith(CallerTable.ALL)) {
                read.addAll(reader.origins(interest.namespace()));
            }
        };
        callers.forEachRead((interest, age) -> examine.accept(interest));
        callers.forEachSubscription(CallerTable.ALL, (interest, client) -> examine.accept(interest));
        return absences.stream()
                .map(Absence::application)
                .filter(each -> read.contains(each.namespace()))
                .toList();
    }

    private boolean misses(CallerTable.Interest interest, StoredName application) {
        CallerTable.Claim claim = interest.claim();
        if (claim != null && claim.names(application.shown())) {
            return false;
        }
        CallerList list = reader.list(interest.namespace());
        return list.dependsOn(application.shown(), application.namespace())
                && !isServedByAnother(list, interest.name(), application);
    }

    /**
     * Whether another application has an UP instance under this name. That is common after a renaming, when the new
     * application keeps the old virtual address.
     */
    private boolean isServedByAnother(CallerList list, String name, StoredName application) {
        try {
            for (Endpoint endpoint : services.endpoints(list, name)) {
                if (endpoint.status() == InstanceStatus.UP
                        && !StoredName.of(endpoint.key()).shown().equals(application.shown())) {
                    return true;
                }
            }
            return false;
        } catch (NoRoomException unknown) {
            return false;
        }
    }
}
