package io.rollcall.raft.group;

import io.rollcall.raft.agreement.Agreement;
import io.rollcall.raft.agreement.Comparisons;
import io.rollcall.raft.agreement.Fingerprint;
import io.rollcall.raft.engine.Divergence;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineClient;
import io.rollcall.raft.entry.GroupIdentity;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.transport.RaftPeers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this member's entries with those of each other member once a second, and stops this member if the majority
 * has other ones. On the leader, it also writes the {@link GroupIdentity}. Belongs to the loop of the {@link
 * EngineSupervisor}.
 */
final class ChecksumRound {
    private static final Logger log = LoggerFactory.getLogger(ChecksumRound.class);

    private final RaftSettings settings;
    private final Divergence divergence;
    private final long newIdentity;
    private final Map<String, CompletableFuture<?>> questions = new HashMap<>();
    /** Members whose difference is in the log already. */
    private final Set<String> reported = new HashSet<>();

    private CompletableFuture<?> identityWritten = CompletableFuture.completedFuture(null);

    ChecksumRound(RaftSettings settings, Divergence divergence, long random) {
        this.settings = settings;
        this.divergence = divergence;
        this.newIdentity = random | 1;
    }

    /** Judges the answers of the last round, and begins the next one. */
    void check(Engine running) {
        writeIdentity(running);
        Comparisons comparisons = running.machine().comparisons();
        List<String> others = running.isMember()
                ? RaftPeers.ids(RaftPeers.without(running.group().members(), settings.self()))
                : List.of();
        comparisons.others(others);
        questions.keySet().retainAll(others);
        reported.retainAll(others);
        comparisons.outvoted().ifPresent(divergence::found);
        for (String member : others) {
            report(member, comparisons.conclusion(member));
            CompletableFuture<?> last = questions.get(member);
            RaftPeerId id = RaftPeerId.valueOf(member);
            if (last == null || last.isDone()) {
                questions.put(
                        member,
                        running.client().fingerprint(id).whenComplete((theirs, failed) -> heard(running, id, theirs)));
            }
        }
    }

    /** Runs on the thread of the connection. */
    private static void heard(Engine running, RaftPeerId member, @Nullable Fingerprint theirs) {
        Comparisons comparisons = running.machine().comparisons();
        if (theirs == null) {
            comparisons.silent(member.toString());
            return;
        }
        comparisons.heard(member.toString(), theirs);
        if (comparisons.own().splitFrom(theirs).isPresent()) {
            // The greeting of the next connection fails, so the two exchange no more votes or entries.
            running.rpc().reconnect(member);
        }
    }

    private void report(String member, Agreement conclusion) {
        if (conclusion == Agreement.SAME) {
            reported.remove(member);
        } else if (conclusion == Agreement.DIFFERENT && reported.add(member) && !divergence.isFound()) {
            log.warn(
                    "the persistent entries of {} differ from those of this member; see 'rollcall raft status' at both",
                    member);
        }
    }

    /** Writes the identity if this member leads and it is due. A node without other members needs none. */
    void writeIdentity(Engine running) {
        EngineClient client = running.client();
        if (settings.isAlone() || !identityWritten.isDone() || !running.group().leads()) {
            return;
        }
        GroupIdentity.dueBatch(running.machine().comparisons().own().table(), newIdentity)
                .ifPresent(batch -> identityWritten = client.write(client.self(), client.nextCall(), batch));
    }
}
