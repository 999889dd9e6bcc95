package io.rollcall.server.cli.doctor;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.crashes.CrashDetector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds settings that are given and have no effect, because of the value of another one. */
record EffectCheck(Config config) implements Check {
    /**
     * Settings with a condition.
     *
     * @param keys pattern for their names
     * @param because what the configuration lacks
     */
    private record Rule(String keys, Predicate<Config> hasEffect, String because) {}

    private static final Predicate<Config> HAS_PEERS = isGiven(Keys.PEERS);
    private static final Predicate<Config> HAS_MEMBERS = isGiven(Keys.RAFT_MEMBERS);

    private static final List<Rule> RULES = List.of(
            new Rule("access\\.(anonymous|strict-vips)", isPresent(Keys.ACCESS_FILE), "there is no access.file"),
            new Rule("fallback-except", config -> !config.fallbacks().isEmpty(), "there is no fallback"),
            new Rule("tls\\.required", isPresent(Keys.TLS_KEY_FILE), "there is no tls.key-file"),
            new Rule("tls\\.trusted-file", HAS_PEERS, "there are no peers"),
            new Rule("eureka-peers-(certificates-file|delay)", isGiven(Keys.EUREKA_PEERS), "there are no eureka-peers"),
            new Rule("raft\\.(tls-.*|election-timeout)", HAS_MEMBERS, "there are no raft.members"),
            new Rule(
                    "persistent\\.applications|raft\\.(cluster|least-disk-mib|snapshot-entries)|health\\.(checks|parallel)",
                    HAS_MEMBERS.or(HAS_PEERS.negate()),
                    "a node with peers stores persistent entries only if there are raft.members"),
            new Rule(
                    "health\\.(checks|parallel)", config -> config.get(Keys.HEALTH_ENABLED), "health.enabled is false"),
            new Rule(
                    "health\\.allow",
                    config -> config.get(Keys.HEALTH_ENABLED) || CrashDetector.isOn(config),
                    "health.enabled is false"));

    private static <T> Predicate<Config> isGiven(Key<List<T>> key) {
        return config -> !config.get(key).isEmpty();
    }

    private static <T> Predicate<Config> isPresent(Key<Optional<T>> key) {
        return config -> config.get(key).isPresent();
    }

    /** The first key of a feature turns it on, and the others need that. */
    private static Stream<Rule> whileOn(Feature feature) {
        List<Key<?>> keys = feature.keys();
        return keys.stream()
                .skip(1)
                .map(key -> new Rule(
                        Pattern.quote(key.name()), feature::isOn, keys.get(0).name() + " does not turn it on"));
    }

    @Override
    public List<Finding> run() {
        List<Finding> found = new ArrayList<>();
        for (Key<?> key : config.keys()) {
            if (config.setting(key).source().equals("default")) {
                continue;
            }
            Stream.concat(RULES.stream(), Features.ALL.stream().flatMap(EffectCheck::whileOn))
                    .filter(rule -> Pattern.matches(rule.keys, key.name()) && !rule.hasEffect.test(config))
                    .limit(1)
                    .forEach(rule -> found.add(Finding.problem(
                            key.name() + " has no effect, because " + rule.because + ".",
                            "remove: " + new ConfigLine(config).now(key))));
        }
        return found.isEmpty() ? List.of(Finding.ok("Every setting has an effect.")) : found;
    }
}
