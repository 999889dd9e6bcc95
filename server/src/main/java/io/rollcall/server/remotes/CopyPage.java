package io.rollcall.server.remotes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.RemoteNamespace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a node's copy that differ from a peer's. A hash of its key puts each instance into one of {@value #BUCKETS}
 * buckets. Between nodes, a page is a line with {@code next} and the buckets, and then a line of Eureka's JSON for each instance.
 *
 * @param next the first bucket of the next page; {@link #BUCKETS} after the last one
 * @param instances all of these buckets
 */
record CopyPage(int next, Set<Integer> buckets, List<RegisteredInstance> instances) implements CopyAnswer {
    static final int BUCKETS = 256;

    /** A page ends with the bucket that exceeds this size, so that it arrives within the time limit of an inquiry. */
    private static final int USUAL_BYTES = 256 << 10;

    /** A larger bucket would exceed the limit of a message, and is left out. */
    private static final int MAX_BUCKET_BYTES = 6 << 20;

    private static final long MIX = 0x9E3779B97F4A7C15L;

    /** @param key with or without the namespace */
    static int bucket(InstanceKey key) {
        return Math.floorMod(
                31 * Namespace.shown(key.app()).hashCode() + key.id().hashCode(), BUCKETS);
    }

    /** Returns a hash of each bucket. */
    static List<String> digests(Collection<LiveInstance> copies) {
        long[] sums = new long[BUCKETS];
        for (LiveInstance copy : copies) {
            long hash = (copy.encoded().contentHash()
                            + copy.overriddenStatus().name().hashCode())
                    * MIX;
            sums[bucket(copy.key())] += hash ^ (hash >>> 29);
        }
        return Arrays.stream(sums).mapToObj(Long::toHexString).toList();
    }

    /** Returns the page that begins at the bucket {@code first}, for a peer with these digests. */
    static CopyPage of(Collection<LiveInstance> copies, int first, List<String> theirs) {
        List<String> ours = digests(copies);
        Map<Integer, List<LiveInstance>> byBucket = ours.equals(theirs)
                ? Map.of()
                : copies.stream().collect(Collectors.groupingBy(copy -> bucket(copy.key())));
        Set<Integer> buckets = new TreeSet<>();
        List<RegisteredInstance> instances = new ArrayList<>();
        long pageBytes = 0;
        int next = first;
        for (; next < BUCKETS && pageBytes < USUAL_BYTES; next++) {
            List<LiveInstance> bucket = byBucket.getOrDefault(next, List.of());
            long bytes = bucket.stream()
                    .mapToLong(copy -> copy.encoded().members().length)
                    .sum();
            if (!ours.get(next).equals(theirs.get(next)) && bytes <= MAX_BUCKET_BYTES) {
                buckets.add(next);
                bucket.forEach(copy -> instances.add(RemoteNamespace.original(RemoteNamespace.saved(copy))));
                pageBytes += bytes;
            }
        }
        return new CopyPage(next, buckets, instances);
    }

    @Override
    public String text() {
        StringBuilder text = new StringBuilder().append(next);
        buckets.forEach(bucket -> text.append(' ').append(bucket));
        instances.forEach(instance -> text.append('\n').append(new String(EurekaJson.registration(instance), UTF_8)));
        return text.toString();
    }

    /** Returns empty for any other text than that of {@link #text}. */
    static Optional<CopyAnswer> parse(String text) {
        try {
            List<Integer> head = Stream.of(text.lines().findFirst().orElse("").split(" ", -1))
                    .map(Integer::valueOf)
                    .toList();
            return Optional.of(new CopyPage(
                    head.get(0),
                    Set.copyOf(head.subList(1, head.size())),
                    text.lines()
                            .skip(1)
                            .map(line -> EurekaJson.readInstance(line.getBytes(UTF_8)))
                            .toList()));
        } catch (NumberFormatException | MalformedDocumentException | InvalidInstanceException unknown) {
            return Optional.empty();
        }
    }
}
