package io.rollcall.server.maintenance.rounds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.DocumentCodec;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.maintenance.rules.ActiveRules;
import io.rollcall.server.maintenance.rules.MaintenanceParts;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Asks all nodes, including this one, for what only each of them knows about a rule. Thread-safe. */
record NodeSurvey(MaintenanceParts node) {
    private static final PeerQuestion<Asked, Said> QUESTION =
            new PeerQuestion<>("maintenance-state", new DocumentCodec<>(Asked.class), new DocumentCodec<>(Said.class));

    private static final PeerQuestion<Doubted, Alive> SIGNS =
            new PeerQuestion<>("signs-of-life", new DocumentCodec<>(Doubted.class), new DocumentCodec<>(Alive.class));

    /** Asks which of some processes have shown within a time that they run. */
    record Doubted(List<Registered> processes, long withinMillis) {}

    /** A node may already list the next process of the instance, whose signs must not count. */
    record Registered(InstanceKey key, long process, long dirty) {
        static Registered of(LiveInstance instance) {
            return new Registered(
                    instance.key(), instance.process(), instance.encoded().lastDirtyTimestamp());
        }
    }

    record Alive(List<InstanceKey> instances) {}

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
        node.peers()
                .questions()
                .answer(SIGNS, doubted -> Optional.of(new Alive(alive(doubted).toList())));
    }

    private Stream<InstanceKey> alive(Doubted doubted) {
        return doubted.processes.stream()
                .filter(each -> hasSign(each, doubted.withinMillis))
                .map(Registered::key);
    }

    private boolean hasSign(Registered asked, long withinMillis) {
        LiveInstance own = node.registry().own(asked.key);
        if (own == null || own.kind().isPersistent()) {
            return hasPassed(asked.key, withinMillis);
        }
        boolean isOther = ProcessMatch.of(asked.process, own.process())
                .isOtherOr(asked.dirty != own.encoded().lastDirtyTimestamp());
        return !isOther && node.signs().hasSign(own, Duration.ofMillis(withinMillis));
    }

    /**
     * Returns those instances of which some node has had a sign of life within a time. A node of release 8 cannot say, so
     * the instances that it may watch need no sign.
     */
    CompletionStage<List<InstanceKey>> findAlive(List<LiveInstance> instances, Duration within, Executor executor) {
        Doubted doubted = new Doubted(instances.stream().map(Registered::of).toList(), within.toMillis());
        List<InstanceKey> alive = new ArrayList<>(alive(doubted).toList());
        return node.peers().questions().ask(SIGNS, doubted, executor).thenApply(peers -> {
            peers.byNode().values().forEach(answer -> alive.addAll(answer.instances));
            instances.stream()
                    .filter(each -> peers.withoutAnswer().stream().anyMatch(old -> mayWatch(old, each)))
                    .forEach(each -> alive.add(each.key()));
            return alive;
        });
    }

    private boolean mayWatch(String peer, LiveInstance instance) {
        return instance.kind().isPersistent()
                || node.registry()
                        .leases()
                        .otherHome(instance.lease())
                        .filter(home -> home.name().equals(peer))
                        .isPresent();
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
