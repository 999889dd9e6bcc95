package io.rollcall.server.protocol.dns;

import io.rollcall.server.registry.read.BlockValues;
import io.rollcall.server.registry.routing.Target;
import io.rollcall.server.registry.view.Endpoint;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;

/**
 * The encoded records of those instances of one block that have some tags and are up.
 *
 * @param isKnown whether an instance has the tags, in any status
 * @param hasWeight whether an instance that is up has a weight above 0
 */
record Offers(List<Offer> all, boolean isKnown, boolean hasWeight, long bytes) implements BlockValues.Value {

    private static final int OBJECT_BYTES = 48;

    /**
     * The records of one instance. It has either an address record or a named host.
     *
     * @param host a hash of the host's name in SRV records; the same on all nodes
     * @param srv null if the instance has no port, or its target would be too long
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Offer(
            long host,
            boolean hasWeight,
            boolean isVersion4,
            byte @Nullable [] address,
            @Nullable NamedHost named,
            @Nullable Srv srv) {

        /** Includes its places in the lists of {@link ServiceRecords}. */
        long bytes() {
            return 3L * OBJECT_BYTES
                    + (named == null ? 0 : 3L * OBJECT_BYTES + 3L * named.alias.length)
                    + (srv == null ? 0 : OBJECT_BYTES + srv.record.length);
        }
    }

    /** An SRV record, and the address record of its target, unless the target is a host name. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Srv(int position, long host, int port, double weight, byte[] record, byte @Nullable [] address) {}

    /**
     * A host that has only a name.
     *
     * @param text the name as it was registered
     * @param hash stands for the name in a target
     * @param alias the CNAME record that leads to the name
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record NamedHost(Name name, String text, long hash, byte[] alias) {}

    /** @param scope the name in the domain below which all SRV targets must lie; empty for the usual targets */
    static Offers of(List<Endpoint> endpoints, List<String> tags, String scope, Domain domain) {
        boolean isKnown = false;
        boolean hasWeight = false;
        List<Offer> all = new ArrayList<>();
        for (Endpoint endpoint : endpoints) {
            Target target = new Target(endpoint);
            if (target.tags().containsAll(tags)) {
                isKnown = true;
                if (target.isUp()) {
                    hasWeight |= target.weight() > 0;
                    offer(target, target.port(tags), scope, domain).ifPresent(all::add);
                }
            }
        }
        return new Offers(
                List.copyOf(all),
                isKnown,
                hasWeight,
                all.stream().mapToLong(Offer::bytes).sum());
    }

    /** Empty if the host is neither an address nor a host name. */
    private static Optional<Offer> offer(Target target, int port, String scope, Domain domain) {
        InetAddress address = target.address().orElse(null);
        Optional<Name> found = address == null ? Domain.hostName(target.host()) : Optional.of(domain.nameOf(address));
        return found.map(name -> {
            byte[] wire = name.toWireCanonical();
            long host = UUID.nameUUIDFromBytes(wire).getMostSignificantBits();
            Optional<Name> srvTarget = scope.isEmpty()
                    ? found
                    : domain.targetBelow(
                            address == null ? HexFormat.of().toHexDigits(host) : name.getLabelString(0), scope);
            Srv srv = port <= 0 || srvTarget.isEmpty()
                    ? null
                    : new Srv(
                            mix(hash(wire) + port),
                            host,
                            port,
                            target.weight(),
                            domain.service(port, srvTarget.get()),
                            address == null ? null : Domain.fixedAddress(address));
            return new Offer(
                    host,
                    target.weight() > 0,
                    address instanceof Inet4Address,
                    address == null ? null : domain.address(address),
                    address == null ? new NamedHost(name, target.host(), host, domain.alias(name)) : null,
                    srv);
        });
    }

    /** The hash for positions in the ring. */
    static int hash(byte[] bytes) {
        int hash = 0;
        for (byte b : bytes) {
            hash = mix(hash + b);
        }
        return hash;
    }

    private static int mix(int value) {
        return (int) ((value * 0x9E3779B97F4A7C15L) >>> 29) ^ (value >>> 15);
    }
}
