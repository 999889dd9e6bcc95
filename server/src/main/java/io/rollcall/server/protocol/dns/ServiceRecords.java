package io.rollcall.server.protocol.dns;

import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.protocol.dns.Offers.NamedHost;
import io.rollcall.server.protocol.dns.Offers.Offer;
import io.rollcall.server.protocol.dns.Offers.Srv;
import io.rollcall.server.registry.read.BlockValues;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The records of one application with given tags. They are joined from the {@link Offers} of its blocks, so a change
 * encodes only one block again. The lists do not change after the construction. Thread-safe.
 */
final class ServiceRecords {

    private static final int OWN_BYTES = 400;

    /** Records of the same target and port are neighbours, the heaviest first. */
    private static final Comparator<Srv> RING_ORDER = Comparator.comparingInt(Srv::position)
            .thenComparingLong(Srv::host)
            .thenComparingInt(Srv::port)
            .thenComparingDouble(srv -> -srv.weight());

    final BlockValues<Offers> blocks;

    /** Whether an instance has the tags, in any status. */
    final boolean isKnown;

    /** Of the instances that have registered an address. */
    final AddressRecords addresses = new AddressRecords(new ArrayList<>(), new ArrayList<>());

    /** The hosts of all other instances. */
    final List<NamedHost> namedHosts = new ArrayList<>();

    /** Built for the first query that needs it. */
    private volatile @Nullable Ring ring;

    /**
     * The SRV records, ordered by a hash of target and port. A client reads the ring from the hash of its own address. If
     * not all records fit, each client thus keeps its part while instances come and go, and different clients get
     * different parts.
     */
    record Ring(List<Srv> records, SrvWeights weights) {

        /** The index of the record with which the answers to a client begin. */
        int firstFor(InetAddress client) {
            int position = Offers.hash(client.getAddress());
            int low = 0;
            int high = records.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (records.get(middle).position() < position) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low == records.size() ? 0 : low;
        }
    }

    ServiceRecords(BlockValues<Offers> blocks, Grant grant) {
        this.blocks = blocks;
        this.isKnown = blocks.values().stream().anyMatch(Offers::isKnown);
        int count =
                blocks.values().stream().mapToInt(block -> block.all().size()).sum();
        int slots = 4 * Integer.highestOneBit(count + 1);
        grant.take((long) Long.BYTES * slots);
        long[] hosts = new long[slots];
        forEachCalled(offer -> {
            if (addIfAbsent(hosts, offer.host() | 1)) {
                add(offer);
            }
        });
    }

    /** Adds to a hash set with linear probing, in which 0 marks a free slot. A boxing set would dominate each update. */
    private static boolean addIfAbsent(long[] set, long hash) {
        int slot = (int) (hash >>> 32) & (set.length - 1);
        while (set[slot] != 0 && set[slot] != hash) {
            slot = (slot + 1) & (set.length - 1);
        }
        boolean isAbsent = set[slot] == 0;
        set[slot] = hash;
        return isAbsent;
    }

    private void add(Offer offer) {
        byte[] address = offer.address();
        if (address == null) {
            namedHosts.add(Objects.requireNonNull(offer.named()));
        } else {
            (offer.isVersion4() ? addresses.a() : addresses.aaaa()).add(address);
        }
    }

    /** Skips the instances with the weight 0, unless all have it. */
    private void forEachCalled(Consumer<Offer> action) {
        boolean hasWeight = blocks.values().stream().anyMatch(Offers::hasWeight);
        for (Offers block : blocks.values()) {
            for (Offer offer : block.all()) {
                if (offer.hasWeight() || !hasWeight) {
                    action.accept(offer);
                }
            }
        }
    }

    Ring ring() {
        Ring made = ring;
        if (made == null) {
            made = newRing();
            ring = made;
        }
        return made;
    }

    private Ring newRing() {
        List<Srv> all = new ArrayList<>();
        forEachCalled(offer -> {
            Srv srv = offer.srv();
            if (srv != null) {
                all.add(srv);
            }
        });
        // Sorting numbers is several times faster, and leaves only equal positions to the comparator.
        long[] order = new long[all.size()];
        Arrays.setAll(order, i -> (long) all.get(i).position() << 32 | i);
        Arrays.sort(order);
        Srv[] sorted = new Srv[order.length];
        Arrays.setAll(sorted, i -> all.get((int) order[i]));
        Arrays.sort(sorted, RING_ORDER);
        List<Srv> distinct = new ArrayList<>(all.size());
        Srv last = null;
        for (Srv srv : sorted) {
            if (last == null || last.host() != srv.host() || last.port() != srv.port()) {
                distinct.add(srv);
            }
            last = srv;
        }
        return new Ring(
                distinct,
                SrvWeights.of(distinct.stream().mapToDouble(Srv::weight).toArray()));
    }

    boolean isEmpty() {
        return addresses.isEmpty() && namedHosts.isEmpty();
    }

    /** The approximate heap. */
    long bytes() {
        return OWN_BYTES + blocks.bytes();
    }
}
