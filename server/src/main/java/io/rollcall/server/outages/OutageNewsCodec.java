package io.rollcall.server.outages;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.platform.StoredName;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of {@link OutageNews}: one line for each item, with URL-encoded words. Readers skip unknown kinds of lines,
 * and further words.
 */
final class OutageNewsCodec implements TextCodec<OutageNews> {
    /** The encoder cuts the text off at about this length, which is enough for a few thousand applications. */
    private static final int MAX_LENGTH = 256 << 10;

    private static final String ABSENT = "absent";
    private static final String ENDED = "ended";
    private static final String RETIRED = "retired";

    /** The sixth word is unused. Release 8 expects it. */
    private static final int ABSENCE_WORDS = 7;

    @Override
    public String encode(OutageNews news) {
        StringBuilder text = new StringBuilder();
        for (Absence each : news.absences()) {
            List<String> words = new ArrayList<>(List.of(
                    ABSENT,
                    each.application().text(),
                    Long.toString(each.since().toEpochMilli())));
            Stream.of(each.length(), each.failedFor(), Duration.ZERO, each.keptFor())
                    .forEach(time -> words.add(Long.toString(time.toSeconds())));

            addLine(text, words);
        }
        news.cancels().forEach(key -> addLine(text, List.of(ENDED, key.app(), key.id())));
        news.retirements()
                .forEach(each ->
                        addLine(text, List.of(RETIRED, each.application().text(), Long.toString(each.atMillis()))));
        return text.toString();
    }

    private static void addLine(StringBuilder text, List<String> words) {
        if (text.length() < MAX_LENGTH) {
            text.append(words.stream()
                    .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                    .collect(Collectors.joining(" ", "", "\n")));
        }
    }

    @Override
    public Optional<OutageNews> decode(String text) {
        List<Absence> absences = new ArrayList<>();
        List<InstanceKey> ends = new ArrayList<>();
        List<Retirement> retirements = new ArrayList<>();
        try {
            for (String line : text.lines().toList()) {
                List<String> words = Stream.of(line.split(" ", -1))
                        .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                        .toList();
                if (words.get(0).equals(ABSENT) && words.size() >= ABSENCE_WORDS) {
                    absences.add(absence(words));
                } else if (words.get(0).equals(ENDED) && words.size() >= 3) {
                    ends.add(new InstanceKey(words.get(1), words.get(2)));
                } else if (words.get(0).equals(RETIRED) && words.size() >= 3) {
                    retirements.add(new Retirement(new StoredName(words.get(1)), Long.parseLong(words.get(2))));
                }
            }
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        return Optional.of(new OutageNews(absences, ends, retirements));
    }

    private static Absence absence(List<String> words) {
        return new Absence(
                new StoredName(words.get(1)),
                Instant.ofEpochMilli(Long.parseLong(words.get(2))),
                seconds(words.get(3)),
                seconds(words.get(4)),
                seconds(words.get(6)));
    }

    private static Duration seconds(String word) {
        return Duration.ofSeconds(Integer.parseInt(word));
    }
}
