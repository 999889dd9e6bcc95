package io.rollcall.server.registry.selectors;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Converts between texts and one line of URL-encoded words. A malformed line causes an IllegalArgumentException. */
public final class EncodedWords {
    private EncodedWords() {}

    public static String join(Stream<?> words) {
        return words.map(word -> URLEncoder.encode(word.toString(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }

    public static List<String> split(String line) {
        return Stream.of(line.split(" ", -1))
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
    }

    public static List<List<String>> groups(String line, int size) {
        List<String> words = line.isEmpty() ? List.of() : split(line);
        if (words.size() % size != 0) {
            throw new IllegalArgumentException("a word is missing");
        }
        return IntStream.range(0, words.size() / size)
                .mapToObj(group -> words.subList(group * size, (group + 1) * size))
                .toList();
    }
}
