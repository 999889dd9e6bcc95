package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.api.DocumentCodec;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.maintenance.rules.ActiveRules;
import io.rollcall.server.maintenance.rules.MaintenanceParts;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Asks all nodes, including this one, for what only each of them knows about a rule. Thread-safe. */
record NodeSurvey(MaintenanceParts node) {
    private static final PeerQuestion<Asked, Said> QUESTION =
            new PeerQuestion<>("maintenance-state", new DocumentCodec<>(Asked.class), new DocumentCodec<>(Said.class));

    /** Asks for the activations of some rules, and which entries have passed a health check within a time. */
    record Asked(List<RuleTarget> rules, List<InstanceKey> entries, long withinMillis) {}

    /**
     * The answer of one node.
     *
     * @param activations see {@code ActiveRules.activation}; fewer than asked for if the node lacks a rule
     */
    record Said(List<Long> activations, List<InstanceKey> passed) {}

    void answerPeers() {
        node.peers().questions().answer(QUESTION, asked -> Optional.of(answer(asked)));
    }

    private Said answer(Asked asked) {
        ActiveRules active = node.rules().active();
        return new Said(
                asked.rules.stream()
                        .flatMap(target -> active.activation(target).stream())
                        .toList(),
                asked.entries.stream()
                        .filter(key -> hasPassed(key, asked.withinMillis))
                        .toList());
    }

    private boolean hasPassed(InstanceKey entry, long withinMillis) {
        return node.registry()
                .check(entry)
                .map(CheckState::findings)
                .filter(findings -> findings.goods() > 0)
                .map(CheckState.Findings::lastResultAgo)
                .filter(age -> age.toMillis() < withinMillis)
                .isPresent();
    }

    CompletionStage<PeerAnswers<Said>> ask(Asked asked, Executor executor) {
        return node.peers()
                .questions()
                .ask(QUESTION, asked, executor)
                .thenApplyAsync(
                        peers -> {
                            Map<String, Said> all = new TreeMap<>(peers.byNode());
                            all.put(node.config().get(Keys.NAME), answer(asked));
                            return new PeerAnswers<>(all, peers.missing(), peers.withoutAnswer());
                        },
                        executor);
    }
}
