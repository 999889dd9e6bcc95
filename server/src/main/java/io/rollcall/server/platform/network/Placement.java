package io.rollcall.server.platform.network;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The host and the zone of an instance, as it has registered them. The constructor normalizes each spelling, so that
 * equal hosts have equal texts. No name is resolved.
 *
 * @param zone empty for none
 */
public record Placement(String hostName, String ipAddr, String zone) {
    private static final int IPV6_GROUPS = 8;

    public Placement {
        hostName = normalize(hostName);
        ipAddr = normalize(ipAddr);
        zone = zone.strip().toLowerCase(Locale.ROOT);
    }

    public static Placement of(Instance instance) {
        return new Placement(instance.hostName(), instance.ipAddr(), Destination.zoneOf(instance));
    }

    public static Placement of(Destination destination) {
        return new Placement(destination.hostName(), destination.ipAddr(), destination.zone());
    }

    /** The name under which lists show the host: the host name, or the IP address if only that identifies a machine. */
    public String host() {
        return identifiers().findFirst().orElse(hostName.isEmpty() ? ipAddr : hostName);
    }

    /** Returns the host name and the IP address, but omits values that fit any machine, such as {@code localhost}. */
    public Stream<String> identifiers() {
        return Stream.of(hostName, ipAddr).filter(Placement::identifiesMachine);
    }

    /** Whether the host name or the IP address is {@code host}, in any spelling. */
    public boolean isOn(String host) {
        String wanted = normalize(host);
        return wanted.equals(hostName) || wanted.equals(ipAddr);
    }

    /**
     * Returns the host that all placements have in common, if any. A common IP address counts too, because Nacos
     * clients register no host name.
     */
    public static Optional<String> sharedHost(Collection<Placement> placements) {
        return shared(placements, Placement::host)
                .or(() -> shared(placements, Placement::ipAddr).filter(Placement::identifiesMachine));
    }

    public static Optional<String> sharedZone(Collection<Placement> placements) {
        return shared(placements, Placement::zone);
    }

    private static Optional<String> shared(Collection<Placement> placements, Function<Placement, String> part) {
        List<String> values = placements.stream().map(part).distinct().limit(2).toList();
        return values.size() == 1 && !values.get(0).isEmpty() ? Optional.of(values.get(0)) : Optional.empty();
    }

    /** Returns a name in lower case without a final dot, or an IPv6 address in the form of RFC 5952. */
    public static String normalize(String host) {
        String text = host.strip().toLowerCase(Locale.ROOT);
        if (text.indexOf(':') >= 0) {
            return IpLiteral.ofHost(text).map(Placement::shortest).orElse(text);
        }
        boolean isAbsolute = text.length() > 1 && text.endsWith(".") && !text.endsWith("..");
        return isAbsolute ? text.substring(0, text.length() - 1) : text;
    }

    /** Replaces the longest run of zero groups with two colons. */
    private static String shortest(InetAddress address) {
        String padded = ":" + address.getHostAddress() + ":";
        for (int groups = IPV6_GROUPS; groups > 1; groups--) {
            String zeros = ":0".repeat(groups) + ":";
            int start = padded.indexOf(zeros);
            if (start >= 0) {
                int last = padded.length() - 1;
                return padded.substring(Math.min(1, start), start) + "::"
                        + padded.substring(Math.min(start + zeros.length(), last), last);
            }
        }
        return address.getHostAddress();
    }

    private static boolean identifiesMachine(String host) {
        return !host.isEmpty()
                && IpLiteral.ofHost(host)
                        .filter(address -> address.isLoopbackAddress() || address.isAnyLocalAddress())
                        .isEmpty();
    }
}
