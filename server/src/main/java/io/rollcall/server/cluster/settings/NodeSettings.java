package io.rollcall.server.cluster.settings;

import io.rollcall.server.cluster.TextCodec;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The shared settings of one node, by the names of their keys. */
record NodeSettings(String node, Map<String, SharedValue> values) {
    private static final String VALUE = "value";

    /**
     * The first line has the node's name. Each setting is a line {@code value KEY SHOWN ID=DIGEST...}. A reader skips other
     * lines and words. It is not JSON, because loading the mapper would slow down each start.
     */
    static final TextCodec<NodeSettings> CODEC = TextCodec.of(NodeSettings::encode, NodeSettings::decode);

    private String encode() {
        StringBuilder text = new StringBuilder(node);
        values.forEach((key, value) -> {
            text.append('\n')
                    .append(String.join(" ", VALUE, key, URLEncoder.encode(value.shown(), StandardCharsets.UTF_8)));
            value.digests()
                    .forEach((id, digest) ->
                            text.append(' ').append(id).append('=').append(digest));
        });
        return text.toString();
    }

    private static Optional<NodeSettings> decode(String text) {
        Map<String, SharedValue> values = new TreeMap<>();
        try {
            text.lines()
                    .skip(1)
                    .map(line -> List.of(line.split(" ", -1)))
                    .filter(words -> words.size() > 3 && words.get(0).equals(VALUE))
                    .forEach(words -> values.put(words.get(1), value(words.get(2), words.subList(3, words.size()))));
        } catch (IllegalArgumentException wrongEscape) {
            return Optional.empty();
        }
        return Optional.of(new NodeSettings(TextCodec.firstLine(text), values));
    }

    private static SharedValue value(String shown, List<String> words) {
        Map<String, String> digests = new TreeMap<>();
        words.stream()
                .map(word -> word.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> digests.put(pair[0], pair[1]));
        return new SharedValue(URLDecoder.decode(shown, StandardCharsets.UTF_8), digests);
    }
}
