package io.rollcall.server.cluster;

import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Function;

/** Converts a part of a {@link PeerQuestion} to the text that travels between nodes, and back. Thread-safe. */
public interface TextCodec<T> {
    TextCodec<Integer> COUNT = ofLine(
            String::valueOf, text -> text.matches("\\d{1,9}") ? Optional.of(Integer.valueOf(text)) : Optional.empty());

    String encode(T value);

    /** Returns empty for a text that this release does not understand. */
    Optional<T> decode(String text);

    static <T> TextCodec<T> of(Function<T, String> encoder, Function<String, Optional<T>> decoder) {
        return new TextCodec<>() {
            @Override
            public String encode(T value) {
                return encoder.apply(value);
            }

            @Override
            public Optional<T> decode(String text) {
                return decoder.apply(text);
            }
        };
    }

    /** Creates the codec of a text with one line. It ignores further lines, which a later release may add. */
    static <T> TextCodec<T> ofLine(Function<T, String> encoder, Function<String, Optional<T>> decoder) {
        return of(encoder, text -> decoder.apply(firstLine(text)));
    }

    static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }

    static <E extends Enum<E>> TextCodec<E> ofNames(Class<E> type) {
        return ofLine(
                Enum::name,
                text -> EnumSet.allOf(type).stream()
                        .filter(value -> value.name().equals(text))
                        .findFirst());
    }
}
