package io.rollcall.server.registry.view;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.replication.replica.state.LiveInstance;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The address by which two registries can list the same process under different ids.
 *
 * @param hostName in lower case; empty if the instance has registered only its address
 */
public record ProcessAddress(String address, int port, String hostName) {
    /** Decodes the instance. */
    public static ProcessAddress of(LiveInstance instance) {
        return of(instance.encoded().instance());
    }

    public static ProcessAddress of(Instance instance) {
        Destination destination = Destination.of(instance);
        String address = destination.address().toLowerCase(Locale.ROOT);
        return new ProcessAddress(
                HostAndPort.ipAddress(address).map(InetAddress::getHostAddress).orElse(address),
                destination.port(),
                destination.hostName().equals(destination.ipAddr())
                        ? ""
                        : destination.hostName().toLowerCase(Locale.ROOT));
    }

    /** Containers on different hosts often have the same private IP address. Only their host names differ. */
    private boolean mayBeSame(ProcessAddress other) {
        return port == other.port
                && address.equals(other.address)
                && (hostName.equals(other.hostName) || hostName.isEmpty() || other.hostName.isEmpty());
    }

    /** A hash of address and port in the lower half, and of the host name in the upper half. An empty name gives 0. */
    long fingerprint() {
        return (long) hostName.hashCode() << 32 | Integer.toUnsignedLong(address.hashCode() * 65_537 + port);
    }

    private boolean mayHaveHostOf(long fingerprint) {
        int host = (int) (fingerprint >> 32);
        return host == 0 || hostName.isEmpty() || host == hostName.hashCode();
    }

    /**
     * Finds the instances that may be the process at each of some addresses. An address without any gets no entry. Blocks keep
     * their fingerprints, so a repeated search decodes only the matches.
     */
    public static Map<ProcessAddress, List<LiveInstance>> search(
            @Nullable ApplicationView application, Set<ProcessAddress> wanted) {
        if (application == null || wanted.isEmpty()) {
            return Map.of();
        }
        Map<Integer, List<ProcessAddress>> byHash =
                wanted.stream().collect(Collectors.groupingBy(each -> (int) each.fingerprint()));
        // This Bloom filter saves most look-ups if few addresses are wanted.
        long filter = byHash.keySet().stream().mapToLong(hash -> 1L << hash).reduce(0, (bits, bit) -> bits | bit);
        Map<ProcessAddress, List<LiveInstance>> found = new HashMap<>();
        for (Block block : application.blocks()) {
            long[] fingerprints = block.addressFingerprints();
            for (int i = 0; i < fingerprints.length; i++) {
                int hash = (int) fingerprints[i];
                if ((filter & (1L << hash)) == 0) {
                    continue;
                }
                for (ProcessAddress each : byHash.getOrDefault(hash, List.of())) {
                    LiveInstance instance = block.instances().get(i);
                    if (each.mayHaveHostOf(fingerprints[i]) && each.mayBeSame(of(instance))) {
                        found.computeIfAbsent(each, first -> new ArrayList<>()).add(instance);
                    }
                }
            }
        }
        return Collections.unmodifiableMap(found);
    }
}
