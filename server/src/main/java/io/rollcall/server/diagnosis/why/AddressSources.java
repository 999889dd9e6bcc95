package io.rollcall.server.diagnosis.why;

import io.rollcall.server.api.AddressesDocument.Source;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.platform.network.LocalAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the sources of one instance say about its address. A source that differs from the address proves nothing, because
 * proxies and NAT cause that too.
 *
 * @param all what any node knows, the newest first
 */
public record AddressSources(List<Source> all) {
    /** Two sources with different addresses count as rivals for this long after their last turn. */
    private static final Duration RIVALRY = Duration.ofHours(1);

    public static AddressSources of(Stream<Source> sources) {
        return new AddressSources(
                sources.sorted(Comparator.comparing(Source::last).reversed()).toList());
    }

    /** The source that has last registered this address. */
    Optional<Source> stating(String hostName, String ipAddr) {
        return all.stream()
                .filter(source ->
                        source.hostName().equals(hostName) && source.ipAddr().equals(ipAddr))
                .findFirst();
    }

    /** A host of an instance that is valid only on its machine, although the registration came from another one. */
    public record Stranded(String host, LocalAddress kind, String from) {}

    /** Loopback and link-local addresses come first. */
    public Optional<Stranded> stranded(String hostName, String ipAddr) {
        return stating(hostName, ipAddr)
                .flatMap(source -> Stream.of(hostName, ipAddr)
                        .flatMap(host -> LocalAddress.of(host).filter(kind -> kind.isLeftBy(source.from())).stream()
                                .map(kind -> new Stranded(host, kind, source.from())))
                        .min(Comparator.comparing(Stranded::kind)));
    }

    /** Names two machines that use the id, such as "10.0.3.7 and 10.0.3.8"; empty if nothing shows that there are two. */
    public Optional<String> rivals(Instant now) {
        for (int i = 0; i < all.size(); i++) {
            for (Source other : all.subList(i + 1, all.size())) {
                if (areRivals(all.get(i), other, now)) {
                    return Optional.of(Stream.of(all.get(i), other)
                            .map(AddressSources::label)
                            .sorted()
                            .collect(Collectors.joining(" and ")));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean areRivals(Source newer, Source older, Instant now) {
        if (newer.hostName().equals(older.hostName()) && newer.ipAddr().equals(older.ipAddr())) {
            // One process behind two proxies looks the same. But each Docker host has this address.
            return !newer.from().equals(older.from()) && isBehindBridge(newer) && isBehindBridge(older);
        }
        // After a move, the old source is silent.
        return newer.first().isBefore(older.last())
                && older.first().isBefore(newer.last())
                && newer.last().isAfter(now.minus(RIVALRY));
    }

    private static boolean isBehindBridge(Source source) {
        return LocalAddress.of(source.ipAddr())
                .filter(kind -> kind == LocalAddress.DOCKER_BRIDGE && kind.isLeftBy(source.from()))
                .isPresent();
    }

    /** Returns a text such as "10.0.3.7 (as shop-1, 172.17.0.2)". */
    static String label(Source source) {
        String stated = Stream.of(source.hostName(), source.ipAddr())
                .distinct()
                .filter(host -> !host.equals(source.from()))
                .collect(Collectors.joining(", "));
        return Words.printable(source.from() + (stated.isEmpty() ? "" : " (as " + stated + ")"));
    }
}
