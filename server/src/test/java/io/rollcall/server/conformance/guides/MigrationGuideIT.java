package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the migration guide against real Spring Cloud Eureka servers and Rollcall nodes, with a fleet of
 * Netflix's clients. Each step is done, reversed as the guide describes, and done again.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class MigrationGuideIT {
    private static final Guide GUIDE = new Guide("docs/migration.md");
    private static final TreeSet<String> DONE = new TreeSet<>();

    @TempDir
    Path folder = Path.of(".");

    /** The machines of one test, its clients, and the check that no client is missing. */
    private final class Migration implements AutoCloseable {
        private final NetflixFleet fleet = new NetflixFleet();
        private final GuideMachines machines = new GuideMachines(folder, fleet::deploy);
        private final Watch watch = new Watch(List.of(), Set.of());

        Migration(List<String> old) {
            for (String machine : old) {
                List<String> others = old.stream()
                        .filter(other -> old.size() == 1 || !other.equals(machine))
                        .map(machines::serviceUrl)
                        .toList();
                machines.startOld(machine, String.join(",", others));
            }
            fleet.deploy(old.stream().map(machines::serviceUrl).toList(), Optional.empty());
            old.forEach(this::awaitFleet);
        }

        private ShowsInstances at(String machine) {
            return machines.registry(machine);
        }

        void carryOut(String... names) {
            for (String name : names) {
                machines.carryOut(GUIDE.block(name));
            }
        }

        /** Runs a block that the guide prints for the first node or server at the second one. */
        void carryOutAtSecond(String name) {
            Guide.Block block = GUIDE.block(name);
            String kind = block.machines().get(0).replace("-1", "-");
            machines.carryOut(block.withNames(Map.of(kind + 1, kind + 2, kind + 2, kind + 1)));
        }

        /** Runs a block at both nodes or servers, with a check between the two restarts. */
        void roll(String name, String kind) {
            carryOut(name);
            check(kind + "-1", kind + "-2");
            carryOutAtSecond(name);
        }

        /** Runs the guide's check on two registries. */
        void check(String first, String second) {
            machines.carryOut(
                    GUIDE.block("check").withNames(Map.of(url("old-1"), url(first), url("new-1"), url(second))));
        }

        private static String url(String machine) {
            return machine.startsWith("old") ? "http://" + machine + ":8761/eureka/" : "https://" + machine + ":8761";
        }

        void checkAll() {
            check("old-1", "old-2");
            check("old-1", "new-1");
            check("old-2", "new-2");
            check("new-1", "new-2");
        }

        void moveClients() {
            carryOut("clients-moved");
            check("new-1", "new-2");
            check("new-1", "old-1");
            check("new-2", "old-2");
            for (String node : List.of("new-1", "new-2")) {
                Eventually.asserted(() -> assertThat(
                                at(node).read("/api/v1/applications/FLEET").findValuesAsText("onlyThroughEureka"))
                        .as("whether the clients renew at a Eureka server, by %s", node)
                        .containsOnly("false"));
            }
        }

        /**
         * Waits until polls renew the fleet, whose servers do not replicate to the nodes yet. Only an instance's home
         * renews it. That is the second node if it has read a server before it got the first node's records.
         */
        void awaitPolled() {
            Eventually.asserted(() -> assertThat(copiesAt("new-1") + copiesAt("new-2"))
                    .as(machines::outputs)
                    .isGreaterThanOrEqualTo(NetflixFleet.SIZE));
        }

        private int copiesAt(String node) {
            return at(node).cluster().at("/eureka/peers/0/met/copied").asInt();
        }

        void awaitFleet(String machine) {
            fleet.awaitAt(at(machine));
        }

        void watch(String machine) {
            watch.expect(at(machine), fleet.ids());
        }

        void forget(String machine) {
            watch.forget(at(machine));
        }

        /** Sets a client OUT_OF_SERVICE at a registry. */
        void override(String machine, int client) {
            assertThat(NetflixFleet.instance(client).setStatus(at(machine), "OUT_OF_SERVICE"))
                    .isEqualTo(200);
        }

        void assertOverridden(String machine, int client) {
            JsonNode instance = at(machine).instance(NetflixFleet.instance(client));
            assertThat(instance.path("overriddenStatus").textValue())
                    .as("at %s: %s", machine, instance)
                    .isEqualTo("OUT_OF_SERVICE");
        }

        /** Instances could be listed only because of self-preservation, so check that their renewals arrive. */
        void awaitNothingHeld(String machine) {
            Eventually.until(
                    "nothing is held at " + machine,
                    () -> !at(machine).read("/api/v1/protection").path("active").asBoolean(true));
        }

        /** Checks that the watch detects a missing instance. */
        void assertTheWatchSees(String machine) {
            watch.expect(at(machine), Set.of("absent"));
            Eventually.until(
                    "the watch reports the absent instance",
                    () -> !watch.losses().isEmpty());
        }

        void assertNeedsLogin(String node) {
            machines.node(node, "").getJson("/eureka/apps").expect(401);
        }

        void assertNothingLost() {
            watch.assertNothingLost(machines::outputs);
        }

        @Override
        public void close() {
            DONE.addAll(machines.done());
            watch.close();
            fleet.close();
            machines.close();
        }
    }

    @Test
    @Order(1)
    @Tag("also-long") // The last test needs the blocks of this one.
    void the_short_migration_and_its_reversal() {
        try (Migration migration = new Migration(List.of("old-1"))) {
            migration.carryOut("short-node", "short-import");
            migration.awaitFleet("new-1");
            migration.assertNeedsLogin("new-1");
            migration.watch("new-1");
            migration.carryOut("short-clients");
            migration.awaitFleet("new-1");
            migration.carryOut("short-import-back");
            migration.forget("new-1");
            migration.carryOut("short-clients-back");
            migration.awaitFleet("old-1");
            migration.assertNothingLost();
            migration.assertTheWatchSees("new-1");
        }
    }

    @Test
    @Order(2)
    @LongRun
    void each_step_can_be_reversed_and_repeated_and_finally_the_whole_migration_reversed() {
        try (Migration migration = new Migration(List.of("old-1", "old-2"))) {
            migration.check("old-1", "old-2");
            migration.carryOut("rehearse");
            assertThat(migration.machines.lastOutput()).contains("A dry run: nothing was changed.");
            migration.carryOut("init");

            migration.carryOut("node");
            migration.carryOutAtSecond("node");
            migration.awaitPolled();
            migration.carryOut("nodes-stopped");
            migration.carryOut("node");
            migration.carryOutAtSecond("node");

            migration.roll("server-with-nodes", "old");
            migration.roll("server-without-nodes", "old");
            migration.roll("server-with-nodes", "old");

            migration.checkAll();
            migration.awaitNothingHeld("new-1");
            migration.awaitNothingHeld("new-2");
            migration.watch("new-1");
            migration.watch("new-2");
            migration.override("old-1", 7);
            migration.override("new-2", 8);
            migration.checkAll();
            migration.assertOverridden("new-1", 7);
            migration.assertOverridden("old-2", 8);

            migration.moveClients();
            migration.carryOut("clients-back");
            migration.checkAll();
            migration.moveClients();

            migration.carryOut("server-stopped");
            migration.check("new-1", "old-2");
            migration.carryOut("server-with-nodes");
            migration.check("new-1", "old-1");
            migration.carryOut("server-stopped");
            migration.check("new-1", "old-2");

            migration.carryOutAtSecond("server-stopped");
            migration.check("new-1", "new-2");
            migration.carryOutAtSecond("server-with-nodes");
            migration.check("new-1", "old-2");
            migration.carryOutAtSecond("server-stopped");
            migration.check("new-1", "new-2");

            migration.roll("node-alone", "new");
            migration.check("new-1", "new-2");
            migration.awaitFleet("new-1");
            migration.awaitNothingHeld("new-1");
            migration.awaitNothingHeld("new-2");
            migration.assertOverridden("new-2", 7);
            migration.assertNeedsLogin("new-2");
            migration.assertNothingLost();

            migration.roll("node", "new");
            migration.carryOut("server-with-nodes");
            migration.carryOutAtSecond("server-with-nodes");
            migration.check("new-1", "old-1");
            migration.check("new-2", "old-2");
            migration.carryOut("clients-back");
            migration.awaitFleet("new-1");
            migration.awaitFleet("old-2");
            migration.assertNothingLost();
            migration.forget("new-1");
            migration.forget("new-2");
            migration.carryOut("nodes-stopped");
            migration.check("old-1", "old-2");
            migration.awaitFleet("old-1");
            migration.awaitFleet("old-2");
            migration.assertOverridden("old-1", 7);
            migration.assertOverridden("old-2", 8);
            migration.watch.awaitLooks(100, List.of(migration.at("new-1"), migration.at("new-2")));
        }
    }

    @Test
    @Order(3)
    @LongRun
    void every_block_of_the_guide_was_run() {
        assertThat(DONE).containsExactlyInAnyOrderElementsOf(GUIDE.names());
    }
}
