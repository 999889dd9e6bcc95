package io.rollcall.server.remotes;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.TextCodec;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Asks the peers about their copy of a remote.
 *
 * @param page null to ask for the {@link CopyAnswer.State}
 */
record CopyQuestion(String remote, @Nullable Page page) {
    static final PeerQuestion<CopyQuestion, CopyAnswer> TYPE = new PeerQuestion<>(
            "remote-copy",
            TextCodec.ofLine(CopyQuestion::text, CopyQuestion::parse),
            TextCodec.of(CopyAnswer::text, CopyAnswer::parse));

    private static final Pattern OF_PAGE = Pattern.compile("(\\S+) (.+) (\\d{1,3}) ([0-9a-f,]+)");

    /**
     * Asks for the {@link CopyPage} that begins at a bucket. Each peer gets the question, and only the named one
     * answers.
     */
    record Page(String peer, int firstBucket, List<String> askersDigests) {}

    private String text() {
        return page == null
                ? remote
                : remote + " " + page.peer + " " + page.firstBucket + " " + String.join(",", page.askersDigests);
    }

    private static Optional<CopyQuestion> parse(String text) {
        if (Namespace.isName(text)) {
            return Optional.of(new CopyQuestion(text, null));
        }
        Matcher parts = OF_PAGE.matcher(text);
        List<String> digests = parts.matches() ? List.of(parts.group(4).split(",", CopyPage.BUCKETS + 1)) : List.of();
        return digests.size() == CopyPage.BUCKETS
                ? Optional.of(new CopyQuestion(
                        parts.group(1), new Page(parts.group(2), Integer.parseInt(parts.group(3)), digests)))
                : Optional.empty();
    }
}
