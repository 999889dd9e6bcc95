package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Vips;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.replication.replica.MissedChanges;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.registry.watch.WatchToken;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests watches that continue at another node, which must send only the differences. */
class WatchAcrossNodesTest {
    private static final int SEEDS = Integer.getInteger("walks", 2);

    /** This seed and the next have four reconnections after a silent home. */
    private static final long USUAL_SEED = 3;

    private static final long FIRST_SEED = Long.getLong("seed", USUAL_SEED);

    /** The number of random walks that have ended. */
    private static int walks;
    /** The number of reconnections that would lead to a wrong list if tokens did not contain the silent homes. */
    private static int broughtBySilence;

    private static final int MOST = 1_000;

    @AutoClose
    private final VirtualCluster cluster;

    private Runnable eachSecond = () -> {};

    WatchAcrossNodesTest(@TempDir Path folder) {
        // Self-preservation would keep the instances of an isolated node listed.
        cluster = new VirtualCluster(folder, 3)
                .set("self-preservation.enabled=false", "remember=false", "sync.timeout=2s", "proxies.restart-grace=0s")
                .start();
    }

    private VirtualNode member(int index) {
        return cluster.members().get(index);
    }

    private LocalNode node(int index) {
        return member(index).local();
    }

    private void replicate() {
        cluster.settle();
        cluster.time.pass(Duration.ofMillis(100));
    }

    private void pass(Duration duration) {
        for (long i = 0; i < duration.toSeconds(); i++) {
            cluster.passSecond();
            eachSecond.run();
        }
    }

    private void startAgain(int index) {
        // The new run needs a later start time.
        cluster.time.pass(Duration.ofMillis(1));
        cluster.time.passUntil(member(index).start().node::mayBeRead);
    }

    /** The instances that a node serves and that pass the filter. */
    private Map<String, String> shown(int index, Predicate<JsonNode> filter) {
        return node(index).json("/eureka/apps").findParents("instanceId").stream()
                .filter(filter)
                .collect(Collectors.toMap(WatchReader::name, WatchReader::state));
    }

    private WatchReader watch(int node) {
        return new WatchReader(node(node).port(), "").begun();
    }

    private WatchReader goOn(WatchReader reader, int node, String filter) {
        reader.close();
        WatchReader back = reader.goOn(node(node).port(), filter);
        Eventually.until(() -> back.comments() > 0);
        // A node waits a second for writes that the token names and that it lacks.
        cluster.time.pass(Duration.ofMillis(1_100));
        return back.begun();
    }

    private Instance instance(String app, String id, int content) {
        return LocalNode.instance(app, id)
                .withLease(new LeaseTerms(5, 20))
                .withMoreMetadata(Map.of("content", "" + content))
                .withVips(new Vips("vip-" + content % 2, null))
                .withLastDirtyTimestamp(cluster.time.millis());
    }

    private InstanceKey register(int node, String app, String id) {
        InstanceKey key = node(node).register(instance(app, id, 1));
        replicate();
        return key;
    }

    private void assertShows(WatchReader reader, int node) {
        Eventually.asserted(() -> assertThat(reader.shown()).isEqualTo(shown(node, WatchAcrossNodesTest::everything)));
    }

    @Test
    void another_node_sends_only_the_missed_changes() {
        register(0, "SHOP", "shop-1");
        InstanceKey two = register(1, "SHOP", "shop-2");
        WatchReader reader = watch(0);
        reader.close();
        node(2).cancel(two);
        register(1, "SHOP", "shop-3");

        WatchReader back = goOn(reader, 2, "");

        assertThat(back.events()).hasSize(1);
        assertThat(back.changes()).containsExactlyInAnyOrder("DELETED SHOP/shop-2", "MODIFIED SHOP/shop-3 UP");
        assertShows(back, 2);
        assertThat(goOn(back, 1, "").changes()).isEmpty();
    }

    @Test
    void an_instance_that_only_one_node_hides_is_sent_as_the_new_node_shows_it() {
        register(0, "SHOP", "shop-0");
        register(1, "SHOP", "shop-1");
        eachSecond = () -> {
            node(0).renew(key("shop-0"));
            node(1).renew(key("shop-1"));
        };
        cluster.isolate(member(1));
        pass(Duration.ofSeconds(25));
        WatchReader reader = watch(0);
        assertThat(reader.shown()).containsOnlyKeys("SHOP/shop-0");

        reader = goOn(reader, 1, "");
        assertThat(reader.events()).extracting(WatchReader.Event::type).startsWith("standing", "changes");
        assertThat(reader.shown()).containsOnlyKeys("SHOP/shop-1");
        reader = goOn(reader, 2, "");
        assertThat(reader.shown()).containsOnlyKeys("SHOP/shop-0");
        cluster.rejoin(member(1));
        pass(Duration.ofSeconds(3));
        assertShows(reader, 2);
        assertThat(reader.shown()).hasSize(2);
    }

    private static boolean everything(JsonNode instance) {
        return !instance.isMissingNode();
    }

    private static InstanceKey key(String id) {
        return new InstanceKey("SHOP", id);
    }

    @Test
    void a_restarted_node_accepts_its_earlier_tokens() {
        register(0, "SHOP", "shop-0");
        register(1, "SHOP", "shop-1");
        WatchReader reader = watch(0);
        register(1, "SHOP", "shop-2");
        member(0).kill();
        startAgain(0);

        WatchReader back = goOn(reader, 0, "");

        assertThat(back.events().get(0).type()).isEqualTo("changes");
        assertShows(back, 0);
    }

    @Test
    void changes_that_were_lost_with_a_node_are_reverted_at_its_watchers() {
        register(1, "SHOP", "shop-1");
        cluster.isolate(member(0));
        register(0, "SHOP", "lost");
        WatchReader reader = watch(0);
        assertThat(reader.shown()).hasSize(2);
        member(0).kill();
        cluster.heal();
        startAgain(0);

        assertThat(goOn(reader, 1, "").shown()).containsOnlyKeys("SHOP/shop-1");
        assertThat(goOn(reader, 0, "").shown()).containsOnlyKeys("SHOP/shop-1");
    }

    /** Waits until a drain has set the timer of its first query. */
    private void awaitDrain() {
        Eventually.until(() -> cluster.time.timers("watches", Duration.ofMillis(20)) > 0);
    }

    @Test
    void draining_waits_for_the_watchers_of_all_nodes() throws Exception {
        register(0, "SHOP", "shop-0");
        List<WatchReader> all = List.of(watch(0), watch(1), watch(1), watch(2));
        cluster.holdMessages();
        CompletableFuture<HttpAnswer> drained =
                node(0).sendInBackground("POST", "/api/v1/instances/SHOP/shop-0/drain?wait=60s", "");
        Eventually.until(() -> all.get(0).shown().toString().contains("OUT_OF_SERVICE"));
        awaitDrain();
        replicate();
        // The change has reached only the first node.
        assertThat(drained.isDone()).isFalse();
        cluster.releaseMessages();
        replicate();

        JsonNode report = drained.join().json();

        assertThat(report.path("complete").asBoolean()).as(report.toString()).isTrue();
        assertThat(report.path("watchers").asInt()).isEqualTo(4);
        assertThat(report.path("nodes")).hasSize(3);
        for (WatchReader reader : all) {
            Eventually.until(() -> reader.shown().toString().contains("OUT_OF_SERVICE"));
        }
        cluster.isolate(member(2));

        drained = node(0).sendInBackground("POST", "/api/v1/instances/SHOP/shop-0/drain?wait=1s", "");
        awaitDrain();
        // The query to the isolated node times out after 2 s.
        cluster.time.pass(Duration.ofSeconds(2));
        report = drained.join().json();
        assertThat(report.path("complete").asBoolean()).isFalse();
        assertThat(report.at("/nodes/2/state").asText()).isEqualTo("UNANSWERED");
    }

    /** A single random walk may not contain this case, but all of them together must. */
    @AfterAll
    static void a_walk_contained_a_reconnection_after_a_silent_home() {
        if (walks == SEEDS && FIRST_SEED == USUAL_SEED) {
            assertThat(broughtBySilence).isPositive();
        }
    }

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
    }

    /** Random operations, broken links, restarts and clock changes, with watchers that reconnect to any node. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("system")
    void a_watcher_always_has_the_same_instances_as_its_node(long seed) {
        new Walk(seed).run();
    }

    /**
     * Whether the new node sends an instance that the watcher lacks only because the token names a home as silent at
     * the previous node.
     */
    private boolean isBroughtBySilence(WatchReader reader, int node) {
        ReaderPosition past = WatchToken.read(reader.token()).orElseThrow().position();
        ReaderPosition deaf =
                new ReaderPosition(past.node(), past.unnamed(), past.writers(), new TreeSet<>(), past.retired());
        Map<String, String> shown = shown(node, WatchAcrossNodesTest::everything);
        boolean[] brought = {false};
        node(node).replica.readLocked(moment -> {
            if (moment.since(past, MOST) instanceof MissedChanges.These told
                    && moment.since(deaf, MOST) instanceof MissedChanges.These without) {
                brought[0] = told.keys().stream()
                        .filter(key -> !without.keys().contains(key))
                        .map(key -> key.app() + "/" + key.id())
                        .anyMatch(name -> shown.containsKey(name)
                                && !shown.get(name).equals(reader.shown().get(name)));
            }
        });
        return brought[0];
    }

    private final class Walk {
        private static final int STEPS = 120;

        private final RandomGenerator random;
        private final String seed;
        private final Map<InstanceKey, Integer> alive = new HashMap<>();
        private final List<Walker> walkers = new ArrayList<>();
        private int content;
        private final StringBuilder history = new StringBuilder();

        Walk(long seed) {
            this.random = new SplittableRandom(seed);
            this.seed = "seed " + seed;
        }

        private final class Walker {
            private final String filter;
            private final Predicate<JsonNode> wanted;
            private int node;
            private boolean away;
            private WatchReader reader;

            Walker(String filter, Predicate<JsonNode> wanted) {
                this.filter = filter;
                this.wanted = wanted;
                this.reader = new WatchReader(node(0).port(), "?" + filter).begun();
            }

            void move() {
                if (!away) {
                    reader.close();
                    away = true;
                    return;
                }
                node = random.nextInt(3);
                if (isBroughtBySilence(reader, node)) {
                    broughtBySilence++;
                }
                reader = goOn(reader, node, filter);
                away = false;
            }

            void check() {
                if (away) {
                    return;
                }
                if (reader.hasEnded()) {
                    away = true;
                    move();
                }
                Eventually.asserted(() -> assertThat(reader.shown())
                        .as("%s, filter '%s' at node %d after%s", seed, filter, node, history)
                        .isEqualTo(shown(node, wanted)));
            }
        }

        void run() {
            walkers.add(new Walker("", WatchAcrossNodesTest::everything));
            walkers.add(new Walker(
                    "apps=A", instance -> instance.path("app").asText().equals("A")));
            walkers.add(new Walker(
                    "vips=vip-1",
                    instance -> instance.path("vipAddress").asText().equals("vip-1")));
            walkers.add(new Walker("", WatchAcrossNodesTest::everything));
            eachSecond = this::renew;
            for (int step = 0; step < STEPS; step++) {
                step();
                if (step % 4 == 0) {
                    walkers.forEach(Walker::check);
                }
            }
            walks++;
        }

        private void renew() {
            if (cluster.time.nanos() / 1_000_000_000 % 5 == 0) {
                alive.forEach((key, node) -> node(node).renew(key));
            }
        }

        /**
         * Isolates a node for longer than a lease, so that each side hides the instances of the other. Then all
         * watchers change sides.
         */
        private void fallSilent() {
            pass(Duration.ofSeconds(21 + random.nextInt(10)));
            for (Walker walker : walkers) {
                // The token names the silent home only once the watcher has all changes.
                walker.check();
                walker.move();
                if (walker.away) {
                    walker.move();
                }
            }
        }

        private void step() {
            int node = random.nextInt(3);
            InstanceKey key = new InstanceKey("" + (char) ('A' + random.nextInt(3)), "i-" + random.nextInt(4));
            LocalNode at = node(node);
            int what = random.nextInt(100);
            history.append(' ')
                    .append(what)
                    .append(':')
                    .append(node)
                    .append(':')
                    .append(key);
            if (what < 25) {
                at.register(instance(key.app(), key.id(), ++content));
                alive.put(key, node);
            } else if (what < 35) {
                at.cancel(key);
                alive.remove(key);
            } else if (what < 42) {
                at.override(key, InstanceStatus.OUT_OF_SERVICE);
            } else if (what < 46) {
                at.clearOverride(key, InstanceStatus.UP);
            } else if (what < 52) {
                var _ = at.store.propose(Command.register(instance(key.app(), key.id(), ++content), Expected.ANYTHING));
            } else if (what < 56) {
                var _ = at.store.propose(new Command.Cancel(key, Expected.ANYTHING));
            } else if (what < 60) {
                at.replica.entryKeys().note(key, random.nextBoolean() ? InstanceStatus.DOWN : InstanceStatus.UP);
            } else if (what < 64) {
                if (random.nextBoolean()) {
                    cluster.isolate(member(node));
                } else {
                    cluster.rejoin(member(node));
                }
            } else if (what < 71) {
                cluster.isolate(member(node));
                fallSilent();
            } else if (what < 73) {
                member(node).kill();
                startAgain(node);
            } else if (what < 82) {
                pass(Duration.ofSeconds(1 + random.nextInt(25)));
            } else if (what < 84) {
                pass(Duration.ofMinutes(5 + random.nextInt(12)));
            } else {
                walkers.get(random.nextInt(walkers.size())).move();
            }

            replicate();
        }
    }
}
