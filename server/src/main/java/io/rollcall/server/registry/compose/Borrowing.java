package io.rollcall.server.registry.compose;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.HostAndPort;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.ApplicationView;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between the own instances of one application and those of the fallbacks, by their {@link Rank}. No other class
 * makes this choice. It depends only on the components, so equal records give the same choice on every node.
 *
 * @param name without the namespace
 * @param fallbacks those that have the application, in the order of the rule
 * @param served the names and virtual addresses of these fallbacks that a living own instance of any application serves
 */
record Borrowing(String name, @Nullable Source own, List<Source> fallbacks, Set<String> served, boolean isExcepted) {
    /**
     * The instances that callers get.
     *
     * @param leftOut the ids that the chosen fallback has in addition
     */
    record Choice(Rank rank, @Nullable ApplicationView shown, Set<String> leftOut) {
        static final Choice NOTHING = new Choice(Rank.NONE, null, Set.of());

        /** Whether callers of the other choice need more than the changes of one source to get this one. */
        boolean isSwitchFrom(Choice other) {
            return !storedName().equals(other.storedName()) || !leftOut.equals(other.leftOut);
        }

        @Nullable
        ApplicationView restOf(@Nullable ApplicationView some) {
            return some == null || leftOut.isEmpty() ? some : some.without(leftOut);
        }

        /** Empty if callers get nothing. */
        String storedName() {
            return shown == null ? "" : shown.name();
        }
    }

    Choice choose() {
        Choice best = own == null ? Choice.NOTHING : new Choice(ownRank(own), own.application(), Set.of());
        for (Source fallback : fallbacks) {
            if (isExcepted || best.rank.compareTo(Rank.CURRENT_FALLBACK) <= 0) {
                break;
            }
            Choice offered = offer(fallback);
            best = offered.rank.compareTo(best.rank) < 0 ? offered : best;
        }
        return best;
    }

    private static Rank ownRank(Source own) {
        if (own.hasLiving()) {
            return Rank.OWN;
        }
        return own.application().hasUp() ? Rank.OWN_HELD : Rank.NONE;
    }

    private Choice offer(Source fallback) {
        Set<String> leftOut = Stream.concat(servedHere(fallback), drainedHere(fallback))
                .map(shown -> shown.key().id())
                .collect(Collectors.toUnmodifiableSet());
        ApplicationView rest = leftOut.isEmpty()
                ? fallback.application()
                : fallback.application().without(leftOut);
        if (rest == null || !rest.hasUp()) {
            return Choice.NOTHING;
        }
        boolean isCurrent = !fallback.isStale() && new Source(rest, fallback.held(), false).hasLiving();
        return new Choice(isCurrent ? Rank.CURRENT_FALLBACK : Rank.STALE_FALLBACK, rest, leftOut);
    }

    private Stream<LiveInstance> servedHere(Source fallback) {
        return served.isEmpty()
                ? Stream.empty()
                : fallback.application().instances().stream()
                        .filter(shown -> served.contains(name)
                                || fallback.aliasesOf(shown).anyMatch(served::contains));
    }

    /** A process can be in two registries, as after an import. Its drain must hold although the other one lists it as UP. */
    private Stream<LiveInstance> drainedHere(Source fallback) {
        Map<String, List<Destination>> drained = Stream.ofNullable(own)
                .flatMap(source -> source.application().instances().stream())
                .filter(LiveInstance::isDrained)
                .map(shown -> Destination.of(shown.encoded().instance()))
                .collect(Collectors.groupingBy(Borrowing::addressAndPort));
        if (drained.isEmpty()) {
            return Stream.empty();
        }
        return fallback.application().instances().stream().filter(shown -> {
            Destination theirs = Destination.of(shown.encoded().instance());
            return drained.getOrDefault(addressAndPort(theirs), List.of()).stream()
                    .anyMatch(ours -> mayBeSameHost(ours, theirs));
        });
    }

    private static String addressAndPort(Destination destination) {
        String address = destination.address().toLowerCase(Locale.ROOT);
        return HostAndPort.ipAddress(address).map(InetAddress::getHostAddress).orElse(address) + " "
                + destination.port();
    }

    /** Containers on different hosts often have the same private IP address. Only their host names differ. */
    private static boolean mayBeSameHost(Destination one, Destination other) {
        return one.hostName().equalsIgnoreCase(other.hostName())
                || one.hostName().equals(one.ipAddr())
                || other.hostName().equals(other.ipAddr());
    }

    Ranking explain() {
        Choice choice = choose();
        List<Source> considered = isExcepted || choice.rank == Rank.OWN ? List.of() : fallbacks;
        return new Ranking(
                choice.rank.name(),
                choice.shown == null
                        ? null
                        : Namespace.ofStored(choice.storedName()).name(),
                isExcepted,
                own == null ? 0 : own.held().all().size(),
                (int) considered.stream().flatMap(this::drainedHere).count(),
                (int) considered.stream().flatMap(this::servedHere).count());
    }

    /** The instances of all sources, the own ones first. */
    List<ApplicationView> applications() {
        return Stream.concat(Stream.ofNullable(own), fallbacks.stream())
                .map(Source::application)
                .toList();
    }
}
