package io.rollcall.server.platform.network;

import io.rollcall.client.wire.Excerpt;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A list of networks that clients may come from. Immutable. */
public record Networks(boolean hasLoopback, List<AddressRange> ranges) {
    public static final String FORMS = "loopback, 10.0.0.0/8, 192.0.2.7 or fd00::/8, separated by commas";

    /** Parses the {@link #FORMS}, or throws IllegalArgumentException with a message that names the wrong part. */
    public static Networks parse(String text) {
        boolean hasLoopback = false;
        List<AddressRange> ranges = new ArrayList<>();
        for (String written : text.split(",", -1)) {
            String part = written.strip();
            if (part.equalsIgnoreCase("loopback")) {
                hasLoopback = true;
                continue;
            }
            try {
                ranges.add(AddressRange.parse(part));
            } catch (IllegalArgumentException wrong) {
                throw new IllegalArgumentException("'" + Excerpt.of(part, 80) + "' " + wrong.getMessage(), wrong);
            }
        }
        return new Networks(hasLoopback, List.copyOf(ranges));
    }

    public boolean contains(InetAddress address) {
        if (hasLoopback && address.isLoopbackAddress()) {
            return true;
        }
        for (AddressRange range : ranges) {
            if (range.contains(address)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the list admits no other machine. */
    public boolean isLoopbackOnly() {
        return ranges.stream().allMatch(range -> range.network().isLoopbackAddress());
    }

    /** Whether the list admits every address of IPv4 or of IPv6. */
    public boolean isEverybody() {
        return ranges.stream().anyMatch(range -> range.bits() == 0);
    }

    /** The same text for every order and spelling of the same networks. */
    @Override
    public String toString() {
        return Stream.concat(
                        ranges.stream().map(AddressRange::toString), Stream.ofNullable(hasLoopback ? "loopback" : null))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
