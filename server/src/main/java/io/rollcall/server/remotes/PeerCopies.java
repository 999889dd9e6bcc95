package io.rollcall.server.remotes;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.compose.RemoteNamespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes the copy of a remote from the peer with the newest one, while this node cannot read the remote. All nodes then
 * choose alike, also one with a broken link or a new disk. Earlier releases answer with the empty text. Confined to the
 * remote's loop, except for {@link #answer}.
 */
final class PeerCopies {
    /** The age of the copy in milliseconds, and whether the remote answers the peer itself. */
    private static final Pattern STATE = Pattern.compile("(\\d{1,12}) (current|stale|new)");

    /** The first bucket, and the asker's digests. */
    private static final Pattern PAGE = Pattern.compile("(\\d{1,3}) ([0-9a-f,]+)");

    private final NodeContext node;
    private final RemoteNamespace namespace;
    private final RemoteLink link;
    private final Copy copy;
    private final Loop loop;
    private final Duration keep;
    private final String question;

    /** The peers that the remote answers, and when each said so last. */
    private final Map<String, Long> readers = new HashMap<>();

    /** The state that peers get. It is new until the first request has ended. */
    private volatile String standing = "new";

    private long retryNanos;
    private boolean isAsking;
    private boolean hasAsked;
    private boolean hasTaken;

    private record Offer(String peer, long confirmedNanos) {}

    PeerCopies(NodeContext node, RemoteNamespace namespace, RemoteLink link, Copy copy, Loop loop) {
        this.node = node;
        this.namespace = namespace;
        this.link = link;
        this.copy = copy;
        this.loop = loop;
        this.keep = node.config().get(RemotesFeature.KEEP);
        this.question = "remote-copy " + namespace.name();
        this.retryNanos = loop.nanos();
        this.hasAsked = node.config().get(Keys.PEERS).isEmpty();
    }

    /** Whether the peers have had their chance to give a copy. */
    boolean hasAsked() {
        return hasAsked;
    }

    boolean hasTaken() {
        return hasTaken;
    }

    /** Whether the remote answers a peer. One lost answer of that peer changes nothing. */
    boolean isCurrent() {
        readers.values().removeIf(at -> loop.nanos() - at > RemoteLink.PATIENCE.toNanos());
        return !readers.isEmpty();
    }

    void tick() {
        if (!link.isNew()) {
            standing = link.isCurrent() ? "current" : "stale";
        }
        if (!isAsking && !link.isReading() && node.core().replica().isSynced()) {
            isAsking = true;
            // An age counts from the question, so a copy never gets younger on its way.
            long askedNanos = loop.nanos();
            ask(question, answers -> newest(answers, askedNanos)
                    .filter(this::isBetter)
                    .ifPresentOrElse(this::fetchAll, this::endRound));
        }
    }

    private void ask(String text, Consumer<Map<String, String>> whenAll) {
        node.peers().inquire(new PeerRequest.Inquiry(text), answers -> {
            Map<String, String> texts = new TreeMap<>();
            answers.forEach((peer, answer) -> answer.ifPresent(given -> texts.put(peer, given.answer())));
            loop.execute(() -> whenAll.accept(texts));
        });
    }

    private Optional<Offer> newest(Map<String, String> answers, long askedNanos) {
        List<Offer> offers = new ArrayList<>();
        answers.forEach((peer, text) -> {
            Matcher state = STATE.matcher(text);
            if (state.matches()) {
                if (state.group(2).equals("current")) {
                    readers.put(peer, loop.nanos());
                } else if (state.group(2).equals("stale")) {
                    readers.remove(peer);
                }
                offers.add(new Offer(
                        peer,
                        askedNanos
                                - Duration.ofMillis(Long.parseLong(state.group(1)))
                                        .toNanos()));
            }
        });
        return offers.stream().max(Comparator.comparingLong(offer -> offer.confirmedNanos - askedNanos));
    }

    private boolean isBetter(Offer offer) {
        Long own = copy.confirmedNanos();
        return (own == null || offer.confirmedNanos - own > 0)
                && loop.nanos() - offer.confirmedNanos <= keep.toNanos()
                && loop.nanos() - retryNanos >= 0;
    }

    private void fetchAll(Offer offer) {
        copy.acceptNewFailovers();
        fetch(offer, 0);
    }

    private void fetch(Offer offer, int first) {
        String digests = String.join(",", CopyPage.digests(namespace.copies().values()));
        ask(pageQuestion(offer.peer) + first + " " + digests, answers -> CopyPage.parse(
                        answers.getOrDefault(offer.peer, ""))
                .filter(page -> page.next() > first && !link.isReading())
                .ifPresentOrElse(page -> take(offer, page), this::endRound));
    }

    /** Each peer gets the question, and only the named one answers it. */
    private String pageQuestion(String peer) {
        return question + " " + peer + " ";
    }

    private void take(Offer offer, CopyPage page) {
        readers.replace(offer.peer, loop.nanos());
        if (!page.buckets().isEmpty()) {
            link.copyChanged();
            if (!copy.replace(page.instances(), key -> page.buckets().contains(CopyPage.bucket(key)))) {
                retryNanos = loop.nanos() + RemoteLink.ROOM_RETRY.toNanos();
            }
        }
        if (page.next() < CopyPage.BUCKETS) {
            fetch(offer, page.next());
        } else {
            copy.confirm(offer.confirmedNanos);
            hasTaken = true;
            endRound();
        }
    }

    private void endRound() {
        isAsking = false;
        hasAsked = true;
    }

    /** Returns the empty text for other questions, and while this node has no copy. */
    String answer(String asked) {
        Optional<Duration> age = copy.age();
        if (age.isEmpty()) {
            return "";
        }
        if (asked.equals(question)) {
            return (age.get().toMillis() + 1) + " " + standing;
        }
        String start = pageQuestion(node.config().get(Keys.NAME));
        Matcher page = PAGE.matcher(asked.startsWith(start) ? asked.substring(start.length()) : "");
        List<String> digests = page.matches() ? List.of(page.group(2).split(",", CopyPage.BUCKETS + 1)) : List.of();
        return digests.size() == CopyPage.BUCKETS
                ? CopyPage.text(namespace.copies().values(), Integer.parseInt(page.group(1)), digests)
                : "";
    }
}
