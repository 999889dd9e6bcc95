package io.rollcall.server.node;

import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.cluster.settings.IneffectiveSetting.Cause;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.liveness.crashes.CrashDetector;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.remotes.RemotesFeature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the parts of a configuration that have no effect, without a look at the node or its machine. */
public record UnusedSettings(Config config) {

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
            new Rule(
                    "fallback-except(-persistent)?",
                    config -> !config.fallbacks().isEmpty() || RemotesFeature.hasRemotes(config),
                    "there is neither a fallback nor a remote"),
            new Rule("tls\\.required", isPresent(Keys.TLS_KEY_FILE), "there is no tls.key-file"),
            new Rule("tls\\.trusted-file", HAS_PEERS, "there are no peers"),
            new Rule("eureka-peers-(certificates-file|delay)", isGiven(Keys.EUREKA_PEERS), "there are no eureka-peers"),
            new Rule("raft\\.(tls-.*|election-timeout)", HAS_MEMBERS, "there are no raft.members"),
            new Rule(
                    "raft\\.(cluster|least-disk-mib|snapshot-entries)|health\\.(checks|parallel)",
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

    /** Returns the given keys that lack another setting, each with a clause that names it. */
    public Map<Key<?>, String> unmet() {
        Map<Key<?>, String> found = new LinkedHashMap<>();
        for (Key<?> key : config.keys()) {
            if (!config.setting(key).source().equals("default")) {
                Stream.concat(RULES.stream(), Features.ALL.stream().flatMap(UnusedSettings::whileOn))
                        .filter(rule -> Pattern.matches(rule.keys, key.name()) && !rule.hasEffect.test(config))
                        .findFirst()
                        .ifPresent(rule -> found.put(key, rule.because));
            }
        }
        return found;
    }

    /** Returns the ignored parts of the file. */
    public List<IneffectiveSetting> ignored() {
        List<IneffectiveSetting> found = new ArrayList<>();
        for (String warning : config.fileWarnings()) {
            found.add(new IneffectiveSetting(
                    Cause.IGNORED,
                    "",
                    atNode() + "a part of the configuration file is ignored or may be misread.",
                    "The warning is: " + warning + ".",
                    "Correct the file, and restart the node."));
        }
        return found;
    }

    /** Returns {@link #unmet} and {@link #ignored}. */
    List<IneffectiveSetting> all() {
        List<IneffectiveSetting> found = new ArrayList<>(ignored());
        unmet().forEach((key, because) -> found.add(new IneffectiveSetting(
                Cause.IGNORED,
                key,
                atNode() + "the setting '" + key.name() + "' has no effect, because " + because + ".",
                "Remove the setting, or add the one that it needs.")));
        return found;
    }

    private String atNode() {
        return "At node " + config.get(Keys.NAME) + ", ";
    }
}
