package io.rollcall.server.outages;

import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.PeerQuestions;
import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.liveness.ClusterHolds;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Updates the verdicts on the loop of {@link ClusterHolds}, and exchanges {@link OutageNews} with the peers. A node
 * asks its peers for their outages only at its start. After that, each node pushes its own news. A stopped
 * application therefore causes no messages. If no running peer answers, the node takes the outages from its file.
 */
final class ClusterVerdicts {
    static final OutageNewsCodec CODEC = new OutageNewsCodec();

    /** An empty text would look like no answer, and readers skip an unknown line. */
    private static final PeerQuestion<PeerQuestion.None, OutageNews> KNOWN = PeerQuestion.withoutParameters(
            "outages", TextCodec.of(news -> news.equals(OutageNews.NONE) ? "none" : CODEC.encode(news), CODEC::decode));

    /** A one-way notification: peers send no answer. */
    private static final PeerQuestion<OutageNews, OutageNews> NEWS = new PeerQuestion<>("outage-news", CODEC, CODEC);

    private final VerdictUpdates updates;
    private final PeerQuestions questions;
    private final Optional<OutageFile> file;
    private final boolean hasPeers;

    /** What the node must merge at its start. Null until the peers have been asked, and after the merge. */
    private volatile @Nullable Collection<OutageNews> inherited;

    /** Before that, the node has nothing to tell a peer or its file. */
    private volatile boolean hasInherited;

    ClusterVerdicts(VerdictUpdates updates, PeerQuestions questions, Optional<OutageFile> file, Config config) {
        this.file = file;
        this.updates = updates;
        this.questions = questions;
        hasPeers = !config.get(Keys.PEERS).isEmpty();
    }

    /**
     * Subscribes to the held instances, and begins to answer the peers. Call this before {@link ClusterHolds#start}.
     */
    void follow(ClusterHolds holds, StartSequence start) {
        questions.answer(KNOWN, none -> hasInherited ? Optional.of(updates.known()) : Optional.empty());
        questions.answer(NEWS, news -> {
            updates.hear(news);
            return Optional.empty();
        });
        List<OutageNews> saved = file.map(OutageFile::read).stream().toList();
        inherited = hasPeers ? null : saved;
        holds.follow(this::update, () -> updates.isDue() || inherited != null);
        start.afterReads(StartSequence.Step.of(
                "for their outages", KNOWN, holds.loop(), all -> inherited = all.isEmpty() ? saved : all.values()));
    }

    private void update(Set<StoredName> changed) {
        Collection<OutageNews> earlier = inherited;
        if (earlier != null && updates.isReady()) {
            earlier.forEach(updates::hear);
            inherited = null;
            hasInherited = true;
        }
        OutageNews news = updates.update(changed);
        if (hasInherited) {
            file.ifPresent(it -> it.save(updates.known()));
        }
        if (hasPeers && !news.equals(OutageNews.NONE)) {
            questions.ask(NEWS, news, Runnable::run, none -> {});
        }
    }
}
