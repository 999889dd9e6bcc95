package io.rollcall.server.conformance.readers;

import static io.rollcall.server.remotes.kubernetes.MockApiServer.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.conformance.readers.clients.ListReader;
import io.rollcall.server.conformance.readers.clients.NacosSdk;
import io.rollcall.server.conformance.readers.clients.NodeChoice;
import io.rollcall.server.conformance.readers.sequences.FixedSequences;
import io.rollcall.server.conformance.readers.sequences.Sequences;
import io.rollcall.server.conformance.readers.sequences.Topology;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.remotes.kubernetes.MockApiServer;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The readers of all protocols meet the same faults, and each {@link ListRule} holds for all of them. They also agree
 * with a model of the status in all {@link Sequences}. */
class AllReadersTest {
    /** The seeds 0 to 2 together meet each fault once, as do 3 to 5, and so on. */
    private static final int SEEDS_FOR_ALL_FAULTS = 3;

    /** The only fault of a run that names no seed, because the faults of a whole seed take 25 s. */
    private static final String QUICK_FAULT = "KILL";

    private static final String ALL_SDKS = "JAVA,GO,PYTHON";
    private static final int SYSTEM_SEEDS = 22;
    private static final int JOINED_SEEDS = 3;
    private static final int PRINTED_EVENTS = 60;

    static LongStream seeds() {
        long first = Long.getLong("seed", 0);
        return LongStream.range(first, first + Long.getLong("seeds", 1));
    }

    private static List<ClusterFault> faults(long seed) {
        List<ClusterFault> all = Arrays.asList(ClusterFault.values());
        Collections.shuffle(all, new Random(new SplittableRandom(seed / SEEDS_FOR_ALL_FAULTS).nextLong()));
        return IntStream.range(0, all.size())
                .filter(index -> index % SEEDS_FOR_ALL_FAULTS == seed % SEEDS_FOR_ALL_FAULTS)
                .mapToObj(all::get)
                .toList();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void each_reader_gets_a_true_list_through_each_fault(long seed, @TempDir Path folder) {
        boolean isSearch = Long.getLong("seed") != null || Long.getLong("seeds") != null;
        String given = System.getProperty("faults", isSearch ? null : QUICK_FAULT);
        run(seed, given == null ? faults(seed) : parse(given), System.getProperty("sdks", ALL_SDKS), folder);
    }

    static LongStream seedsOfAllFaults() {
        return LongStream.range(0, SEEDS_FOR_ALL_FAULTS);
    }

    @Tag("system")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seedsOfAllFaults")
    void each_reader_gets_a_true_list_through_all_faults(long seed, @TempDir Path folder) {
        run(seed, faults(seed), ALL_SDKS, folder);
    }

    /** Each run ends with the fault that once failed. The faults are named, so that a new fault changes no run. */
    @Tag("system")
    @ParameterizedTest(name = "seed {0}")
    @CsvSource(
            delimiter = ' ',
            value = {
                "7 DNS_OUTAGE,RESTART_IN_SPLIT,LOST_HOST,OUTDATED_LISTS",
                "303 RESTART_WITHOUT_DNS,DAMAGED_MEMBER,SPLIT",
                "304 OUTDATED_LISTS,MANY_DIE",
                "312 ROLLING_RESTART,KILL,PAUSE,LOST_CONNECTION,RESTART_WITHOUT_DNS",
                "325 SPLIT,PAUSE,LOST_HOST,RESTART_IN_SPLIT",
                "333 LOST_HOST,LOST_CONNECTION,SPLIT",
                "7020 STOP_OF_ALL,BACK_OFF,ONE_WAY",
                "31941 RESTART_WITHOUT_DNS,ONE_WAY"
            })
    void each_reader_gets_a_true_list_in_a_run_that_once_failed(long seed, String faults, @TempDir Path folder) {
        run(seed, parse(faults), "JAVA", folder);
    }

    @Tag("system")
    @ParameterizedTest(name = "seed {0}")
    @CsvSource(
            delimiter = ' ',
            value = {
                "61201 RESTART_IN_SPLIT",
                "200001 RESTART_IN_SPLIT,SPLIT,ONE_WAY",
                "500179 PAUSE,KILL,BACK_OFF,NEW_DISK,DNS_OUTAGE,LOST_HOST",
                "830076 STOP,SPLIT,NEW_DISK",
                "900010 LOST_HOST,RESTART_IN_SPLIT,NEW_DISK",
                "902106 STOP,FIREWALLS,DAMAGED_MEMBER,RESTART_IN_SPLIT",
                "1020203 KILL,RESTART_IN_SPLIT",
                "1130161 LOST_HOST,DNS_OUTAGE,LATE_WRITES,RESTART_IN_SPLIT,RESTART_WITHOUT_DNS,OUTDATED_LISTS",
                "9100064 ONE_WAY",
                "9300009 ONE_WAY",
                "9200046 FIREWALLS,PAUSE,ROLLING_RESTART,DNS_OUTAGE,RESTART_WITHOUT_DNS",
                "1200000052 STOP_OF_ALL,DNS_OUTAGE,CRASHES,LOST_HOST,BACK_OFF,OUTDATED_LISTS,PAUSE"
            })
    void each_reader_gets_a_true_list_in_a_run_with_all_sdks_that_once_failed(
            long seed, String faults, @TempDir Path folder) {
        run(seed, parse(faults), ALL_SDKS, folder);
    }

    private static List<ClusterFault> parse(String faults) {
        return Stream.of(faults.split(",")).map(ClusterFault::valueOf).toList();
    }

    private static void run(long seed, List<ClusterFault> faults, String sdks, Path folder) {
        try (FaultRun scenario = new FaultRun(
                seed, Stream.of(sdks.split(",", -1)).map(NacosSdk::valueOf).toList(), folder)) {
            try {
                scenario.run(faults);
            } catch (AssertionError | RuntimeException failure) {
                scenario.printHistories(String.valueOf(failure.getMessage()));
                throw new AssertionError(
                        "seed %d failed: %s\n%s\nreplay: mvn test -pl server -am -Dtest='AllReadersTest#*fault' -Dseeds=1 -Dseed=%d -Dsdks=%s -Dfaults=%s"
                                .formatted(
                                        seed,
                                        failure.getMessage(),
                                        String.join("\n", scenario.lastEvents(PRINTED_EVENTS)),
                                        seed,
                                        sdks,
                                        faults.stream().map(Enum::name).collect(Collectors.joining(","))),
                        failure);
            }
        }
    }

    static Stream<Arguments> topologies() {
        return withTopologies(seeds());
    }

    static Stream<Arguments> moreTopologies() {
        return Stream.concat(
                withTopologies(LongStream.rangeClosed(1, SYSTEM_SEEDS)),
                LongStream.range(0, JOINED_SEEDS).mapToObj(seed -> Arguments.of(Topology.JOINED, seed)));
    }

    private static Stream<Arguments> withTopologies(LongStream seeds) {
        return seeds.mapToObj(seed -> Arguments.of(Topology.of(seed), seed));
    }

    @ParameterizedTest(name = "seed {1} on {0}")
    @MethodSource("topologies")
    void each_reader_agrees_with_the_model_in_a_seeded_sequence(Topology topology, long seed, @TempDir Path folder) {
        new Sequences(folder).checkSeed(topology, seed);
    }

    @Tag("system")
    @ParameterizedTest(name = "seed {1} on {0}")
    @MethodSource("moreTopologies")
    void each_reader_agrees_with_the_model_in_further_sequences(Topology topology, long seed, @TempDir Path folder) {
        new Sequences(folder).checkSeed(topology, seed);
    }

    static Stream<Named<String>> fixedSequences() {
        String given = System.getProperty("steps");
        return (given == null ? FixedSequences.all() : Map.of("-Dsteps", given))
                .entrySet().stream().map(each -> Named.of(each.getKey(), each.getValue()));
    }

    @Tag("system")
    @ParameterizedTest(name = "{0}")
    @MethodSource("fixedSequences")
    void each_reader_agrees_with_the_model_in_a_fixed_sequence(String steps, @TempDir Path folder) {
        new Sequences(folder).check(steps);
    }

    @Tag("system")
    @Test
    void each_reader_stops_using_a_drained_last_instance(@TempDir Path folder) {
        try (VirtualCluster cluster =
                FaultRun.newCluster(folder, 0, event -> {}).start()) {
            pass(cluster, List.of(), 2 * FaultRun.RESTART_GRACE_SECONDS);
            InstanceKey last = cluster.node("a").register(Backends.at("ORDERS", "last", "10.0.0.1", 80));
            List<ListReader> readers = new ArrayList<>(ListReader.ofEachKind(cluster));
            Stream.of(NacosSdk.GO, NacosSdk.PYTHON)
                    .forEach(sdk -> readers.add(sdk.reader(NodeChoice.sticky(cluster, 1), "public")));
            try {
                assertAllUse("10.0.0.1", cluster, readers);
                cluster.node("a").override(last, InstanceStatus.OUT_OF_SERVICE);
                assertThat(pass(cluster, readers, Truth.LAG + 2))
                        .containsOnlyKeys(readers)
                        .allSatisfy((reader, addresses) -> assertThat(addresses).isEmpty());
            } finally {
                readers.forEach(ListReader::disconnect);
            }
        }
    }

    @Tag("system")
    @Test
    void each_reader_follows_a_switch_to_a_remote_and_back(@TempDir Path folder) {
        try (LocalNode west = new LocalNode();
                VirtualCluster cluster = FaultRun.newCluster(folder, 0, event -> {})) {
            west.register(Backends.at("ORDERS", "in-west", "10.9.0.1", 80));
            cluster.set("remotes=west=" + west.url(), "fallback=public=west");
            cluster.members().forEach(VirtualNode::start);
            // The remote answers in real time, so the clock stands still until each node has its copy.
            Eventually.until(() -> {
                cluster.settle();
                return cluster.members().stream()
                        .allMatch(member -> member.local().node.reader().own().exists(new Namespace("west")));
            });
            pass(cluster, List.of(), 2 * FaultRun.RESTART_GRACE_SECONDS);
            LocalNode east = cluster.members().get(0).local();
            InstanceKey own = east.register(Backends.at("ORDERS", "in-east", "10.0.0.1", 80));
            List<ListReader> readers = ListReader.ofEachKind(cluster);
            try {
                assertAllUse("10.0.0.1", cluster, readers);
                east.override(own, InstanceStatus.OUT_OF_SERVICE);
                assertAllUse("10.9.0.1", cluster, readers);
                east.clearOverride(own, InstanceStatus.UP);
                assertAllUse("10.0.0.1", cluster, readers);
                east.cancel(own);
                assertAllUse("10.9.0.1", cluster, readers);
            } finally {
                readers.forEach(ListReader::disconnect);
            }
        }
    }

    @Tag("system")
    @Test
    void each_reader_follows_a_move_from_a_joined_namespace_and_back(@TempDir Path folder) {
        try (VirtualCluster cluster = FaultRun.newCluster(folder, 0, event -> {})
                .set("fallback=public=+old")
                .start()) {
            pass(cluster, List.of(), 2 * FaultRun.RESTART_GRACE_SECONDS);
            LocalNode node = cluster.node("a");
            node.register(Backends.in("old", Backends.at("ORDERS", "copy", "10.0.0.1", 80)));
            InstanceKey unmoved = node.register(Backends.in("old", Backends.at("ORDERS", "unmoved", "10.0.0.2", 80)));
            List<ListReader> readers = new ArrayList<>(ListReader.ofEachKind(cluster));
            readers.addAll(ListReader.changingNodes(cluster, "public"));
            try {
                assertAllUse("10.0.0.1 10.0.0.2", cluster, readers);
                InstanceKey moved = node.register(Backends.at("ORDERS", "moved", "10.0.0.3", 80));
                InstanceKey inBoth = node.register(Backends.at("ORDERS", "in-both", "10.0.0.1", 80));
                assertAllUse("10.0.0.1 10.0.0.2 10.0.0.3", cluster, readers);
                node.override(inBoth, InstanceStatus.OUT_OF_SERVICE);
                assertAllUse("10.0.0.2 10.0.0.3", cluster, readers);
                node.cancel(unmoved);
                assertAllUse("10.0.0.3", cluster, readers);
                node.cancel(inBoth);
                assertAllUse("10.0.0.1 10.0.0.3", cluster, readers);
                node.cancel(moved);
                assertAllUse("10.0.0.1", cluster, readers);
            } finally {
                readers.forEach(ListReader::disconnect);
            }
        }
    }

    @Tag("system")
    @ParameterizedTest(name = "joined: {0}")
    @ValueSource(booleans = {true, false})
    void each_reader_follows_a_move_to_kubernetes(boolean isJoined, @TempDir Path folder) throws IOException {
        try (MockApiServer api = new MockApiServer(folder);
                VirtualCluster cluster = FaultRun.newCluster(folder, 0, event -> {})) {
            api.setPods(pod(1), pod(2, "'ready':false"));
            cluster.set(api.setting(), "remotes-poll=2s", "fallback=public=" + (isJoined ? "+pods" : "pods"))
                    .start();
            pass(cluster, List.of(), 2 * FaultRun.RESTART_GRACE_SECONDS);
            LocalNode node = cluster.node("a");
            InstanceKey machine = node.register(Backends.at("ORDERS", "machine", "10.0.0.1", 80));
            List<ListReader> readers = ListReader.ofEachKind(cluster);
            try {
                assertAllUse(isJoined ? "10.0.0.1 10.1.0.1" : "10.0.0.1", cluster, readers);
                InstanceKey registeredPod = node.register(Backends.at("ORDERS", "registered", "10.1.0.1", 80));
                assertAllUse("10.0.0.1 10.1.0.1", cluster, readers);
                assertThat(node.json("/eureka/apps/ORDERS").findValuesAsText("instanceId"))
                        .contains("registered")
                        .doesNotContain("pod-1");
                node.override(registeredPod, InstanceStatus.OUT_OF_SERVICE);
                assertAllUse("10.0.0.1", cluster, readers);
                node.cancel(registeredPod);
                node.cancel(machine);
                assertAllUse("10.1.0.1", cluster, readers);
                api.refuse(403, "forbidden");
                // Readers that wait for a change get no list.
                assertThat(pass(cluster, readers, 20).values()).containsOnly(Set.of("10.1.0.1"));
                api.setPods(pod(1, "'terminating':true"), pod(2));
                assertAllUse("10.1.0.2", cluster, readers);
            } finally {
                readers.forEach(ListReader::disconnect);
            }
        }
    }

    /** @param expected addresses, separated by blanks */
    private static void assertAllUse(String expected, VirtualCluster cluster, List<ListReader> readers) {
        assertThat(pass(cluster, readers, Truth.LAG + 2))
                .containsOnlyKeys(readers)
                .allSatisfy((reader, addresses) ->
                        assertThat(addresses).as("%s", reader).containsExactlyInAnyOrder(expected.split(" ")));
    }

    /** Returns the last list that each reader got in this time. */
    private static Map<ListReader, Set<String>> pass(VirtualCluster cluster, List<ListReader> readers, int seconds) {
        Map<ListReader, Set<String>> lists = new HashMap<>();
        for (int i = 0; i < seconds; i++) {
            cluster.passSecond();
            readers.forEach(reader -> reader.read().forEach(list -> lists.put(reader, list.addresses())));
        }
        return lists;
    }
}
