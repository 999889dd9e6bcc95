package io.rollcall.server.platform.network;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Addresses that a wide range does not permit, although it contains them: an operator who writes {@code 0.0.0.0/0}
 * thinks of other machines, not of this one or of the service that provides cloud credentials. Only a range within such
 * a block permits its addresses.
 */
final class SpecialAddresses {
    /** The first match counts. */
    private static final List<Special> BLOCKS = Stream.of(
                    // They give out credentials: only an entry for exactly that address permits one.
                    blocks(
                            "is the metadata service of a cloud",
                            "169.254.169.254",
                            "169.254.170.2",
                            "169.254.170.23",
                            "fd00:ec2::254",
                            "fd00:ec2::23",
                            "fd20:ce::254",
                            "100.100.100.200",
                            "168.63.129.16"),
                    blocks("is a loopback address", "127.0.0.0/8", "::1"),
                    blocks("is not the address of a host", "0.0.0.0/8"),
                    blocks("is a link-local address", "169.254.0.0/16", "fe80::/10"),
                    blocks("is a multicast address", "224.0.0.0/4", "ff00::/8"),
                    blocks("is a reserved or broadcast address", "240.0.0.0/4"),
                    // These contain an IPv4 address, possibly one of the above, to which the network may route.
                    blocks("is not the address of a host, or contains an IPv4 address", "::/96"),
                    blocks("is translated to IPv4", "64:ff9b::/96", "64:ff9b:1::/48"),
                    blocks("is carried over IPv4 (6to4)", "2002::/16"),
                    blocks("is carried over IPv4 (Teredo)", "2001::/32"))
            .flatMap(blocks -> blocks)
            .toList();

    record Special(AddressRange block, String words) {}

    private SpecialAddresses() {}

    private static Stream<Special> blocks(String words, String... ranges) {
        return Stream.of(ranges).map(range -> new Special(AddressRange.parse(range), words));
    }

    static Optional<Special> of(InetAddress address) {
        return BLOCKS.stream()
                .filter(special -> special.block.contains(address))
                .findFirst();
    }
}
