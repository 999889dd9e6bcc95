package io.rollcall.server.registry.drains;

import io.rollcall.client.wire.Namespace;
import io.rollcall.client.wire.Sha256;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lasting drain of a host, or its end. Times are milliseconds since the epoch.
 *
 * @param stamp when it was written. Of two rows with the same target, the later one wins
 * @param until when the drain ends; not after the stamp for an undrain, and 0 if that undrain knew of no drain
 * @param laterWords the words that a later release has added. They stay, because the checksums of files and peers cover them
 */
public record LastingDrain(
        Target target, long stamp, long until, String author, String reason, List<String> laterWords) {
    public static final long FOREVER = Long.MAX_VALUE;
    public static final int MAX_REASON = 200;

    /** How long nodes keep an ended drain, so that a peer that missed the end cannot bring the drain back. */
    static final Duration END_KEPT = Duration.ofDays(30);

    /** At equal stamps, a drain wins against an undrain. */
    static final Comparator<LastingDrain> NEWEST_LAST = Comparator.comparingLong(LastingDrain::stamp)
            .thenComparingLong(LastingDrain::until)
            .thenComparing(LastingDrain::author)
            .thenComparing(LastingDrain::reason)
            .thenComparing(drain -> drain.laterWords.toString());

    /** The heap of a row with its entries in the table, without the characters. */
    private static final int BYTES = 350;

    private static final int WORDS = 6;

    public LastingDrain {
        laterWords = List.copyOf(laterWords);
    }

    public LastingDrain(Target target, long stamp, long until, String author, String reason) {
        this(target, stamp, until, author, reason, List.of());
    }

    /**
     * A host in one namespace, or in all.
     *
     * @param host a normalized name or IP address
     */
    public record Target(String host, String namespace) {
        public static final String ALL = "*";

        public boolean isEverywhere() {
            return namespace.equals(ALL);
        }

        public boolean covers(Namespace other) {
            return isEverywhere() || namespace.equals(other.name());
        }
    }

    boolean isActive(long now) {
        return until > Math.max(stamp, now);
    }

    boolean isObsolete(long now) {
        return now - END_KEPT.toMillis() > Math.max(stamp, until);
    }

    long bytes() {
        return BYTES + 2L * line().length();
    }

    long hash() {
        return ByteBuffer.wrap(Sha256.newDigest().digest(line().getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    /** The form in files and messages: URL-encoded words. */
    String line() {
        return Stream.concat(
                        Stream.of(
                                target.host,
                                target.namespace,
                                Long.toString(stamp),
                                Long.toString(until),
                                author,
                                reason),
                        laterWords.stream())
                .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }

    /** Throws IllegalArgumentException for a malformed line. */
    static LastingDrain parse(String line) {
        List<String> words = Stream.of(line.split(" ", -1))
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
        if (words.size() < WORDS || !(words.get(1).equals(Target.ALL) || Namespace.isName(words.get(1)))) {
            throw new IllegalArgumentException("a line is no drain");
        }
        return new LastingDrain(
                new Target(words.get(0), words.get(1)),
                Long.parseLong(words.get(2)),
                Long.parseLong(words.get(3)),
                words.get(4),
                words.get(5),
                words.subList(WORDS, words.size()));
    }
}
