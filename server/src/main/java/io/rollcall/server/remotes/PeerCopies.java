package io.rollcall.server.remotes;

import io.rollcall.client.loop.Loop;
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
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * While this node cannot read a remote, fetches the remote's instances from the peer that has the newest copy. All
 * nodes then make the same failover choices, even a node with a broken link or an empty disk. Confined to the remote's
 * loop, except for {@link #answer}.
 */
final class PeerCopies {
    private final NodeContext node;
    private final RemoteNamespace namespace;
    private final RemoteLink link;
    private final Copy copy;
    private final Loop loop;
    private final Duration keep;

    /** The peers that the remote answers, and when each said so last. */
    private final Map<String, Long> readers = new HashMap<>();

    /** The state of this node's connection to the remote, as it is reported to peers. */
    private volatile CopyAnswer.Link standing = CopyAnswer.Link.NEW;

    private long retryNanos;
    private boolean isAsking;
    private boolean hasAsked;
    private boolean hasTaken;

    private record Offer(String peer, long confirmedNanos, Set<String> unconfirmed) {}

    PeerCopies(NodeContext node, RemoteNamespace namespace, RemoteLink link, Copy copy, Loop loop, Duration keep) {
        this.node = node;
        this.namespace = namespace;
        this.link = link;
        this.copy = copy;
        this.loop = loop;
        this.keep = keep;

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
            standing = link.isCurrent() ? CopyAnswer.Link.CURRENT : CopyAnswer.Link.STALE;
        }
        if (!isAsking && !link.isReading() && node.core().replica().isSynced()) {
            isAsking = true;
            // An age counts from the question, so a copy never gets younger on its way.
            long askedNanos = loop.nanos();
            ask(
                    null,
                    answers -> newest(answers, askedNanos)
                            .filter(this::isBetter)
                            .ifPresentOrElse(this::fetchAll, this::endRound));
        }
    }

    private void ask(CopyQuestion.@Nullable Page page, Consumer<Map<String, CopyAnswer>> whenAll) {
        var question = new CopyQuestion(namespace.name().name(), page);
        node.peers()
                .questions()
                .ask(CopyQuestion.TYPE, question, loop::execute, answers -> whenAll.accept(answers.byNode()));
    }

    private Optional<Offer> newest(Map<String, CopyAnswer> answers, long askedNanos) {
        List<Offer> offers = new ArrayList<>();
        answers.forEach((peer, answer) -> {
            if (answer instanceof CopyAnswer.State state) {
                if (state.link() == CopyAnswer.Link.CURRENT) {
                    readers.put(peer, loop.nanos());
                } else if (state.link() == CopyAnswer.Link.STALE) {
                    readers.remove(peer);
                }
                offers.add(new Offer(peer, askedNanos - state.age().toNanos(), state.unconfirmed()));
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
        List<String> digests = CopyPage.digests(namespace.copies().values());
        ask(new CopyQuestion.Page(offer.peer, first, digests), answers -> {
            if (answers.get(offer.peer) instanceof CopyPage page && page.next() > first && !link.isReading()) {
                take(offer, page);
            } else {
                endRound();
            }
        });
    }

    private void take(Offer offer, CopyPage page) {
        readers.replace(offer.peer, loop.nanos());
        namespace.setUnconfirmed(offer.unconfirmed);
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

    /** Answers a peer. Returns empty if the question is about another remote, or if this node has no copy yet. */
    Optional<CopyAnswer> answer(CopyQuestion asked) {
        Optional<Duration> age = copy.age();
        if (age.isEmpty() || !asked.remote().equals(namespace.name().name())) {
            return Optional.empty();
        }
        CopyQuestion.Page page = asked.page();
        if (page == null) {
            return Optional.of(new CopyAnswer.State(age.get(), standing, namespace.unconfirmed()));
        }
        return page.peer().equals(node.config().get(Keys.NAME))
                ? Optional.of(CopyPage.of(namespace.copies().values(), page.firstBucket(), page.askersDigests()))
                : Optional.empty();
    }
}
