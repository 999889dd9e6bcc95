package io.rollcall.server.outages;

import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.PeerQuestions;
import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.liveness.ClusterHolds;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Updates the verdicts on the loop of {@link ClusterHolds}, and exchanges {@link OutageNews} with the peers. A node
 * asks its peers for their outages only at its start. After that, each node pushes its own news. A stopped
 * application therefore causes no messages.
 */
final class ClusterVerdicts {
    static final OutageNewsCodec CODEC = new OutageNewsCodec();
    private static final PeerQuestion<PeerQuestion.None, OutageNews> KNOWN =
            PeerQuestion.withoutParameters("outages", CODEC);

    /** A one-way notification: peers send no answer. */
    private static final PeerQuestion<OutageNews, OutageNews> NEWS = new PeerQuestion<>("outage-news", CODEC, CODEC);

    private final VerdictUpdates updates;
    private final PeerQuestions questions;
    private final Queue<OutageNews> answers = new ConcurrentLinkedQueue<>();
    private final boolean hasPeers;

    ClusterVerdicts(VerdictUpdates updates, PeerQuestions questions, Config config) {
        this.updates = updates;
        this.questions = questions;
        hasPeers = !config.get(Keys.PEERS).isEmpty();
    }

    /**
     * Subscribes to the held instances, and begins to answer the peers. Call this before {@link ClusterHolds#start}.
     */
    void follow(ClusterHolds holds, StartSequence start) {
        questions.answer(KNOWN, none -> Optional.of(updates.known()));
        questions.answer(NEWS, news -> {
            updates.hear(news);
            return Optional.empty();
        });
        holds.follow(this::update, () -> updates.isDue() || !answers.isEmpty());
        start.afterReads(
                StartSequence.Step.of("for their outages", KNOWN, holds.loop(), all -> answers.addAll(all.values())));
    }

    private void update(Set<StoredName> changed) {
        for (OutageNews answer = answers.poll(); answer != null; answer = answers.poll()) {
            updates.hear(answer);
        }
        OutageNews news = updates.update(changed);
        if (hasPeers && !news.equals(OutageNews.NONE)) {
            questions.ask(NEWS, news, Runnable::run, none -> {});
        }
    }
}
