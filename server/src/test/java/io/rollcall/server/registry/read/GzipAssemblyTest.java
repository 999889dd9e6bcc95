package io.rollcall.server.registry.read;

import static io.rollcall.server.registry.view.ViewFixtures.GZIP;
import static io.rollcall.server.registry.view.ViewFixtures.PLAIN;
import static io.rollcall.server.registry.view.ViewFixtures.fill;
import static io.rollcall.server.registry.view.ViewFixtures.plain;
import static io.rollcall.server.registry.view.ViewFixtures.reader;
import static io.rollcall.server.registry.view.ViewFixtures.run;
import static io.rollcall.server.registry.view.ViewFixtures.seeded;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Deflated;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.format.WholeDocuments;
import io.rollcall.server.registry.health.OddServer;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.random.Repetitions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks with several other gzip implementations that separately compressed parts form one valid member. */
class GzipAssemblyTest {
    @TempDir
    Path directory = Path.of("");

    private static byte[] piece(RandomGenerator random) {
        byte[] plain = new byte[random.nextInt(random.nextInt(8) == 0 ? 60_000 : 400)];
        if (random.nextBoolean()) {
            random.nextBytes(plain);
        } else {
            Arrays.fill(plain, (byte) ('a' + random.nextInt(26)));
        }
        return plain;
    }

    @Test
    void separately_compressed_parts_decompress_to_one_text() {
        for (long seed : Repetitions.seeds(300)) {
            RandomGenerator random = seeded(seed);
            ByteArrayOutputStream expected = new ByteArrayOutputStream();
            List<Deflated> whole = new ArrayList<>();
            byte[] before = {};
            for (int i = random.nextInt(12); i > 0; i--) {
                byte[] plain = piece(random);
                expected.writeBytes(plain);
                whole.add(
                        switch (random.nextInt(3)) {
                            case 0 -> Deflated.stored(plain);
                            case 1 -> Deflated.of(plain, 0, plain.length);
                            default -> behind(before, plain);
                        });
                before = plain;
            }
            assertThat(Gzip.unpack(WholeDocuments.gzip(whole)))
                    .as("seed %d", seed)
                    .isEqualTo(expected.toByteArray());
        }
    }

    private static Deflated behind(byte[] before, byte[] plain) {
        byte[] both = Arrays.copyOf(before, before.length + plain.length);
        System.arraycopy(plain, 0, both, before.length, plain.length);
        return Deflated.of(both, before.length, both.length);
    }

    /** A cached part must still fit after any change of its neighbours and any number of renewals. */
    @Tag("system")
    @ParameterizedTest(name = "{0}, {1} applications")
    @CsvSource({"JSON,2", "XML,2", "JSON,300", "XML,300"})
    void compressed_answers_stay_valid_while_instances_change_and_renew(Rendering.Format format, int applications) {
        Rendering gzip = new Rendering(format, false, true);
        // These names fall into a few rows of the index, so that applications share segments.
        List<String> names = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "APP" + i)
                .filter(name -> ApplicationIndex.row(name) < 3)
                .limit(applications)
                .toList();
        RandomGenerator random = seeded(Repetitions.firstSeed());
        ViewPublisher publisher = ViewFixtures.publisher();
        // Every instance has a new renewal time each time it is written.
        RegistryReader reader = reader(publisher, lease -> random.nextLong(1L << 40), 64 << 20);
        for (int step = 0; step < Repetitions.of(300); step++) {
            LiveInstance shown = shown(
                    names.get(random.nextInt(applications)),
                    "i" + random.nextInt(800 / applications),
                    random.nextBoolean() ? InstanceStatus.UP : InstanceStatus.DOWN,
                    ActionType.MODIFIED,
                    step);
            publisher.changed(random.nextInt(4) == 0 ? shown.deleted(step) : shown);
            List<Query> queries = List.of(
                    Query.ALL,
                    Query.DELTA,
                    new Query.OneApplication(shown.key().app()),
                    new Query.VirtualAddress(Namespace.PUBLIC, names.get(0), false));
            queries.forEach(each -> reader.eureka().read(each, gzip));
            // Each step compresses all four, but comparing takes much longer.
            Query query = queries.get(step % queries.size());
            if (reader.eureka().read(query, gzip) != null) {
                assertThat(unrenewed(reader, query, gzip))
                        .as("step %d, %s", step, query)
                        .isEqualTo(unrenewed(uncached(publisher), query, new Rendering(format, false, false)));
            }
        }
    }

    private static RegistryReader uncached(ViewPublisher publisher) {
        return reader(publisher, lease -> 7, 0);
    }

    private static String unrenewed(RegistryReader reader, Query query, Rendering rendering) {
        return new String(plain(reader, query, rendering), UTF_8).replaceAll("lastRenewalTimestamp(\":|>)\\d+", "");
    }

    /** The output buffer grows when it is full. A part that exactly fills it must not lose its end. */
    @Test
    void parts_of_every_length_decompress_completely() {
        RandomGenerator random = seeded(5);
        byte[] noise = new byte[3_000];
        random.nextBytes(noise);
        for (int length = 0; length <= noise.length; length++) {
            byte[] member = WholeDocuments.gzip(List.of(Deflated.of(noise, 0, length)));
            assertThat(Gzip.unpack(member)).hasSize(length);
        }
    }

    @Test
    void a_compressed_answer_decompresses_to_the_plain_one() {
        RegistryReader reader = registryOf(300);
        assertThat(plain(reader, Query.ALL, GZIP)).isEqualTo(plain(reader, Query.ALL, PLAIN));
        RegistryReader empty = reader(ViewFixtures.publisher());
        assertThat(plain(empty, Query.ALL, GZIP)).isEqualTo(plain(empty, Query.ALL, PLAIN));
    }

    private static RegistryReader registryOf(int instances) {
        ViewPublisher publisher = ViewFixtures.publisher();
        fill(publisher, 3, instances);
        return reader(publisher);
    }

    @Test
    void gzip_reads_an_assembled_member() throws Exception {
        assertReadBy("gzip", "-dc", compressed().toString());
        assertThat(run("gzip", "-t", compressed().toString())).isEmpty();
    }

    @Test
    void python_zlib_reads_an_assembled_member_to_the_last_byte() throws Exception {
        String script = """
                import sys, zlib
                whole = zlib.decompressobj(31)
                sys.stdout.buffer.write(whole.decompress(open(sys.argv[1], 'rb').read()))
                assert whole.eof and not whole.unused_data
                """;
        assertReadBy("python3", "-c", script, compressed().toString());
    }

    @Test
    void node_reads_an_assembled_member() throws Exception {
        String script =
                "process.stdout.write(require('zlib').gunzipSync(require('fs').readFileSync(" + "process.argv[1])))";
        assertReadBy("node", "-e", script, compressed().toString());
    }

    @Test
    void curl_reads_an_assembled_member() throws Exception {
        byte[] member = Files.readAllBytes(compressed());
        try (OddServer server = OddServer.answering("Content-Encoding: gzip\r\n", member)) {
            String url = "http://127.0.0.1:" + server.port() + "/";
            assertReadBy("curl", "--silent", "--fail", "--noproxy", "*", "--compressed", url);
        }
    }

    private Path compressed() throws IOException {
        Answer answer = Objects.requireNonNull(registryOf(150).eureka().read(Query.ALL, GZIP));
        return Files.write(directory.resolve("answer.gz"), ViewFixtures.bytes(answer));
    }

    private void assertReadBy(String... command) throws Exception {
        byte[] expected = plain(registryOf(150), Query.ALL, PLAIN);
        assertThat(run(command)).isEqualTo(new String(expected, UTF_8));
    }
}
