package io.rollcall.server.registry.watch;

import static io.rollcall.testkit.RawRequest.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class FramesTest {
    private static final int PIECES = 20;

    private int padding = 50_000;
    private final Frames<Integer> frames = new Frames<>(
            IntStream.range(0, PIECES).boxed().toList(),
            (piece, to) -> to.add(utf8("<" + piece + ">" + " ".repeat(padding))),
            (pieces, first, last) -> pieces);

    private List<String> rendered() {
        List<String> rendered = new ArrayList<>();
        for (int i = 0; frames.has(i); i++) {
            rendered.add(new String(frames.frame(i), StandardCharsets.UTF_8).replace(" ", ""));
        }
        return rendered;
    }

    /** The JVM clears soft references before it throws an OutOfMemoryError. */
    private static void exhaustMemory() {
        long[][] all = new long[1_000][];
        assertThatThrownBy(() -> {
                    for (int i = 0; i < all.length; i++) {
                        all[i] = new long[Integer.MAX_VALUE - 8];
                    }
                })
                .isInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void frames_that_are_rendered_again_hold_the_same_pieces() {
        List<String> first = rendered();
        assertThat(first).hasSizeGreaterThan(2);
        assertThat(String.join("", first)).startsWith("<0><1>").endsWith("<" + (PIECES - 1) + ">");
        exhaustMemory();

        padding = 100_000;

        assertThat(rendered()).isEqualTo(first);
    }
}
