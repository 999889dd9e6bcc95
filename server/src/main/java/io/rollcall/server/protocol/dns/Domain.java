package io.rollcall.server.protocol.dns;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;

/**
 * The domain of this server. It reads the names in it, and encodes its records. An encoded record lacks the name of its
 * owner, which each response adds. Immutable.
 */
final class Domain {

    /** The meaning of an address name never changes. */
    private static final long ADDRESS_NAME_SECONDS = 3_600;

    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9_.-]{1,254}");

    private final Name name;
    private final Duration ttl;
    private final byte[] soa;

    Domain(String name, Duration ttl) {
        this.name = Name.fromConstantString(name + ".");
        this.ttl = ttl;
        long ttlSeconds = ttl.toSeconds();
        Name host = this.name;
        Name contact = Name.fromConstantString("hostmaster." + name + ".");
        // No server copies this zone, so only the last field matters: how long resolvers keep a negative answer.
        this.soa = encode(
                new SOARecord(Name.root, DClass.IN, ttlSeconds, host, contact, 1, 3_600, 600, 86_400, ttlSeconds));
    }

    Duration ttl() {
        return ttl;
    }

    boolean contains(Name other) {
        return other.subdomain(name);
    }

    /** The bytes of the domain's name on the wire. */
    int nameBytes() {
        return name.length();
    }

    /** @param wire the labels of a name in this domain, each after its length */
    QueryName read(byte[] wire) {
        int end = wire.length - name.length();
        byte[] text = new byte[end];
        int nextLabel = 0;
        for (int i = 0; i < end; i++) {
            int c = wire[i];
            if (i == nextLabel) {
                nextLabel += c + 1;
                c = '.';
            } else if (c >= 'A' && c <= 'Z') {
                c += 'a' - 'A';
            } else if (!((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_')) {
                return QueryName.Fixed.INVALID;
            }
            text[i] = (byte) c;
        }
        return QueryName.parse(end == 0 ? "" : new String(text, 1, end - 1, StandardCharsets.ISO_8859_1));
    }

    /** The name under which an SRV record gives an address. */
    Name nameOf(InetAddress address) {
        String hex = HexFormat.of().formatHex(address.getAddress());
        return Name.fromConstantString(hex + "." + QueryName.ADDRESSES + "." + name);
    }

    /** The target {@code LABEL.addr.SCOPE}; empty if that name is too long. */
    Optional<Name> targetBelow(String label, String scope) {
        return hostName(label + "." + QueryName.ADDRESSES + "." + scope + "." + name);
    }

    /** Empty if a registered host name is not a DNS name. */
    static Optional<Name> hostName(String text) {
        try {
            return HOST_NAME.matcher(text).matches() && !text.equals(".")
                    ? Optional.of(Name.fromString(text, Name.root))
                    : Optional.empty();
        } catch (TextParseException invalid) {
            return Optional.empty();
        }
    }

    byte[] soa() {
        return soa;
    }

    /** The A or AAAA record of a service. */
    byte[] address(InetAddress address) {
        return address(address, ttl.toSeconds());
    }

    /** The A or AAAA record of an address name. */
    static byte[] fixedAddress(InetAddress address) {
        return address(address, ADDRESS_NAME_SECONDS);
    }

    private static byte[] address(InetAddress address, long seconds) {
        return encode(
                address instanceof Inet4Address
                        ? new ARecord(Name.root, DClass.IN, seconds, address)
                        : new AAAARecord(Name.root, DClass.IN, seconds, address));
    }

    /** The NS record of the domain. */
    byte[] server(InetAddress address) {
        return encode(new NSRecord(Name.root, DClass.IN, ttl.toSeconds(), nameOf(address)));
    }

    byte[] alias(Name host) {
        return encode(new CNAMERecord(Name.root, DClass.IN, ttl.toSeconds(), host));
    }

    /** An SRV record whose weight is still to be filled in. */
    byte[] service(int port, Name target) {
        return encode(new SRVRecord(Name.root, DClass.IN, ttl.toSeconds(), 1, 0, port, target));
    }

    /** The root, which stands in for the owner, is the first byte. */
    private static byte[] encode(Record record) {
        byte[] wire = record.toWire(Section.ANSWER);
        return Arrays.copyOfRange(wire, 1, wire.length);
    }
}
