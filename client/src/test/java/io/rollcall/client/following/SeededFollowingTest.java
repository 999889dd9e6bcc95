package io.rollcall.client.following;

import static io.rollcall.testkit.Instances.up;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.Directory;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.following.SimulatedNodes.Condition;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.testkit.random.Repetitions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares a client that follows on demand with a client of the whole registry. More runs:
 * {@code -Dseed=1 -Drepeat=5000}.
 */
class SeededFollowingTest {

    private static final int APPLICATIONS = 60;
    private static final Duration WAIT = ofSeconds(2);

    @Test
    void while_one_node_answers_both_clients_find_the_same(@TempDir Path folder) {
        for (long seed : Repetitions.seeds(20)) {
            try {
                new Sequence(seed, folder.resolve("snapshot-" + seed)).run();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("-Dseed=" + seed + ": " + failure.getMessage(), failure);
            }
        }
    }

    /** One seeded run. Each application has one instance that stays, and one that the run keeps replacing. */
    private static final class Sequence {
        final SimulatedNodes nodes = new SimulatedNodes();
        final SimulatedNodes.Link link = nodes.new Link();
        final Map<String, Instance> replaced = new HashMap<>();
        final Map<String, CompletableFuture<Directory>> lookUps = new TreeMap<>();
        final Random random;
        final Path file;
        final boolean watches;
        final boolean saves;
        final RegistryClient whole;
        RegistryClient client;

        /** The node that answers within 0.5 s throughout the current phase. */
        String sound = "a";

        Sequence(long seed, Path file) {
            this.random = new Random(seed);
            this.file = file;
            this.watches = seed % 5 != 0;
            this.saves = seed % 8 == 1;
            IntStream.range(0, APPLICATIONS).forEach(number -> nodes.register(up("S" + number, "lasting")));
            whole = nodes.new Link().start(ClientSettings.builder(), seed);
            client = start();
            nodes.loop.advance(ofSeconds(1));
        }

        RegistryClient start() {
            ClientSettings.Builder settings = ClientSettings.builder().onDemand(WAIT);
            if (saves) {
                settings.snapshot(file);
            }
            return link.start(watches ? settings : settings.withoutWatch(), random.nextLong());
        }

        void run() {
            for (int phase = 0; phase < 3; phase++) {
                sound = anyOf(SimulatedNodes.HOSTS);
                boolean isFull = random.nextInt(4) == 0;
                nodes.set(sound, isFull ? Condition.FULL : Condition.HEALTHY);
                // A full node gets half the delay, because the client connects twice: for the refused stream, and then
                // for the poll.
                nodes.delays.put(sound, ofMillis(random.nextInt(isFull ? 200 : 400)));
                for (int step = 0; step < 40; step++) {
                    step();
                    pass(ofMillis(random.nextInt(random.nextInt(5) == 0 ? 6_000 : 200)));
                }
                pass(WAIT);
                assertThat(lookUps.values()).allMatch(CompletableFuture::isDone);
                // Leave time for a poll to time out at two silent nodes.
                pass(ofSeconds(150));
                lookUps.keySet()
                        .forEach(name -> assertThat(client.application(name))
                                .containsExactlyInAnyOrderElementsOf(whole.application(name)));
                assertThat(client.directory().size())
                        .isLessThan(whole.directory().size());
            }
            client.closeAsync();
            nodes.loop.settle();
            lookUps.keySet().forEach(name -> assertThat(link.watchersOf(name)).isEmpty());
        }

        <T> T anyOf(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        void step() {
            String name = "S" + random.nextInt(APPLICATIONS);
            String host = anyOf(SimulatedNodes.HOSTS);
            int kind = random.nextInt(40);
            if (kind < 16) {
                RegistryClient asked = client;
                lookUps.putIfAbsent(
                        name,
                        asked.followAsync(name)
                                .thenApply(loaded -> asked.directory())
                                .toCompletableFuture());
            } else if (kind < 30) {
                Instance next = up(name, "replaced-" + random.nextLong());
                nodes.register(next);
                Optional.ofNullable(replaced.put(name, next)).ifPresent(nodes::cancel);
            } else if (kind == 30) {
                lookUps.clear();
                client.closeAsync();
                nodes.loop.settle();
                client = start();
            } else if (!host.equals(sound)) {
                nodes.set(host, random.nextBoolean() ? Condition.SILENT : anyOf(List.of(Condition.values())));
                nodes.delays.put(host, ofMillis(random.nextInt(random.nextBoolean() ? 400 : 3_000)));
            }
        }

        /** Advances the clock, and asserts that each completed look-up found its instance and still finds it. */
        void pass(Duration time) {
            nodes.loop.advance(time);
            lookUps.forEach((name, first) -> {
                if (first.isDone()) {
                    assertThat(first.join().instance(new InstanceKey(name, "lasting")))
                            .as("first look-up of %s", name)
                            .isPresent();
                    assertThat(client.directory().instance(new InstanceKey(name, "lasting")))
                            .as(name)
                            .isPresent();
                }
            });
        }
    }
}
