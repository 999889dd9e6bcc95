package io.rollcall.server.registry.format;

import io.rollcall.client.internal.net.AnswerFuzz;
import io.rollcall.server.protocol.nacos.grpc.ProtobufFuzz;
import io.rollcall.testkit.random.Repetitions;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the properties of the fuzz targets for each seed, and for random changes of each. */
class SeedCorpusTest {
    private static final int CHANGES = Repetitions.of(50);

    static Stream<Arguments> seeds() {
        return Stream.of(
                        arguments("JSON", SeedCorpus.json(), RegistrationProperties::holdForJson),
                        arguments("XML", SeedCorpus.xml(), RegistrationProperties::holdForXml),
                        arguments("HTTP", AnswerFuzz.seeds(), AnswerFuzz::fuzzerTestOneInput),
                        arguments("protobuf", ProtobufFuzz.seeds(), ProtobufFuzz::fuzzerTestOneInput))
                .flatMap(each -> each);
    }

    private static Stream<Arguments> arguments(String format, Map<String, byte[]> seeds, Consumer<byte[]> property) {
        return seeds.entrySet().stream()
                .map(seed -> Arguments.of(format + " " + seed.getKey(), seed.getValue(), property));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("seeds")
    void a_changed_document_is_rejected_with_a_message_or_carried_unchanged(
            String name, byte[] seed, Consumer<byte[]> property) {
        property.accept(seed);
        RandomGenerator random = new SplittableRandom(Repetitions.firstSeed() + seed.length);
        for (int i = 0; i < CHANGES; i++) {
            property.accept(changed(seed, random));
        }
    }

    /** Returns the seed with one byte changed, up to 12 bytes removed, or its end cut off. */
    private static byte[] changed(byte[] seed, RandomGenerator random) {
        if (seed.length < 2) {
            return seed;
        }
        int at = random.nextInt(seed.length - 1);
        return switch (random.nextInt(3)) {
            case 0 -> {
                byte[] other = seed.clone();
                other[at] = (byte) random.nextInt();
                yield other;
            }
            case 1 -> {
                int length = Math.min(1 + random.nextInt(12), seed.length - at);
                byte[] shorter = new byte[seed.length - length];
                System.arraycopy(seed, 0, shorter, 0, at);
                System.arraycopy(seed, at + length, shorter, at, shorter.length - at);
                yield shorter;
            }
            default -> Arrays.copyOf(seed, at);
        };
    }
}
