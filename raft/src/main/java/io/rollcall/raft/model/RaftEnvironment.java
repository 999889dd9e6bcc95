package io.rollcall.raft.model;

import io.rollcall.client.internal.net.KnownHosts;
import io.rollcall.raft.entry.HeapLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * External dependencies of the store.
 *
 * @param clock for the timestamps of entries; no decision depends on it
 * @param random must not have a fixed seed, because each start of each member needs different numbers
 * @param hosts keeps resolved addresses across restarts of the engine, so that it can restart while DNS fails
 * @param nodes returns the URL of a member's node, if known; messages use the URL when they suggest a command
 */
public record RaftEnvironment(
        InstantSource clock,
        DiskSpace disk,
        RandomGenerator random,
        KnownHosts hosts,
        Function<String, Optional<String>> nodes,
        HeapLimit heap) {
    /** An environment with the real disk. */
    public static RaftEnvironment of(InstantSource clock, RandomGenerator random, KnownHosts hosts) {
        return new RaftEnvironment(
                clock, RaftEnvironment::usableBytes, random, hosts, member -> Optional.empty(), HeapLimit.NONE);
    }

    /**
     * Returns the free disk space. File is asked first, because FileStore reads the whole mount table. File also
     * returns 0 for an error, so FileStore checks that result.
     */
    private static long usableBytes(Path directory) throws IOException {
        long usable = directory.toFile().getUsableSpace();
        return usable > 0 ? usable : Files.getFileStore(directory).getUsableSpace();
    }

    public RaftEnvironment withNodes(Function<String, Optional<String>> urls) {
        return new RaftEnvironment(clock, disk, random, hosts, urls, heap);
    }

    public RaftEnvironment withHeap(HeapLimit limit) {
        return new RaftEnvironment(clock, disk, random, hosts, nodes, limit);
    }

    @FunctionalInterface
    public interface DiskSpace {
        long usableBytes(Path directory) throws IOException;
    }
}
