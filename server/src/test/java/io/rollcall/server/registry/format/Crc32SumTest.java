package io.rollcall.server.registry.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

class Crc32SumTest {
    private static int crc(byte[] bytes, int from, int to) {
        CRC32 crc = new CRC32();
        crc.update(bytes, from, to - from);
        return (int) crc.getValue();
    }

    @Test
    void combining_the_crcs_of_two_parts_gives_the_crc_of_the_whole() {
        RandomGenerator random = new SplittableRandom(1);
        for (int round = 0; round < 3_000; round++) {
            byte[] both = new byte[random.nextInt(round < 1_000 ? 20 : 70_000)];
            random.nextBytes(both);
            int cut = random.nextInt(both.length + 1);
            assertThat(Crc32Sum.combine(
                            crc(both, 0, cut), crc(both, cut, both.length), Crc32Sum.shiftBy(both.length - cut)))
                    .as("round %d: %d and %d bytes", round, cut, both.length - cut)
                    .isEqualTo(crc(both, 0, both.length));
        }
    }

    @Test
    void many_parts_can_be_combined_one_after_the_other() {
        RandomGenerator random = new SplittableRandom(2);
        byte[] whole = new byte[1 << 20];
        random.nextBytes(whole);
        int sum = 0;
        int from = 0;
        while (from < whole.length) {
            int to = Math.min(whole.length, from + random.nextInt(5_000));
            sum = Crc32Sum.combine(sum, crc(whole, from, to), Crc32Sum.shiftBy(to - from));
            from = to;
        }
        assertThat(sum).isEqualTo(crc(whole, 0, whole.length));
    }

    /** Appends two halves, each longer than an array can be, one by one and both at once. */
    @Test
    void lengths_over_four_gigabytes_are_supported() {
        long length = (1L << 33) + 12_345;
        int half = Crc32Sum.shiftBy(length);
        int first = 0x12345678;
        int zeros = Crc32Sum.combine(0, 0, half);
        int oneByOne = Crc32Sum.combine(Crc32Sum.combine(first, zeros, half), zeros, half);
        assertThat(Crc32Sum.combine(first, Crc32Sum.combine(zeros, zeros, half), Crc32Sum.shiftBy(2 * length)))
                .isEqualTo(oneByOne);
    }
}
