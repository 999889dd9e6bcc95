package io.rollcall.server.platform.config;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the setting that an unknown {@code ROLLCALL_} variable probably means. */
final class MisspelledVariables {
    /**
     * A variable that resembles one of these keys stops the start. The list never grows: a new key must not stop a node
     * because of a variable that earlier releases ignored, such as {@code ROLLCALL_HTTP_PROXY}.
     */
    private static final String STRICT_KEYS =
            """
            bind port insecure access.file access.anonymous tls.key-file tls.certificates-file
            tls.required tls.trusted-file browser.origins name peers cluster-secret-file eureka-peers
            eureka-peers-credentials-file eureka-peers-certificates-file eureka-peers-delay data-dir
            persistent.applications raft.members raft.cluster raft.bind raft.tls-key-file
            raft.tls-certificates-file raft.tls-trusted-file raft.election-timeout raft.least-disk-mib
            raft.snapshot-entries start.warm-up sync.timeout lease.longest lease.eureka-double
            self-preservation.enabled self-preservation.silent-home clock.max-skew delta.enabled
            delta.retention limits.instances limits.document-kib limits.batch-kib limits.body-time
            limits.connections limits.connections-per-address limits.queue limits.watchers
            limits.watchers-per-address limits.watcher-lag workers cache-mib health.enabled health.checks
            health.allow health.parallel shutdown.grace log.level log.format log.requests""";

    private MisspelledVariables() {}

    /** Whether a variable with a value that the key does not allow always stops the start. */
    static boolean isStrict(Key<?> key) {
        return List.of(STRICT_KEYS.split("\\s")).contains(key.name());
    }

    /** Whether a variable that sets nothing is certainly a mistake. */
    static boolean isStrict(String variable) {
        return hint(variable, List.of(STRICT_KEYS.split("\\s"))).isPresent();
    }

    /** Returns the key whose variable differs in one or two letters, or in a plural such as {@code _EXCEPTIONS}. */
    static Optional<String> meant(String variable, List<String> keys) {
        String singular = variable.replaceFirst("(?<=_EXCEPT)IONS?$", "");
        return keys.stream()
                .min(Comparator.comparingInt(key -> NearNames.distance(singular, Key.environmentName(key))))
                .filter(key -> NearNames.distance(singular, Key.environmentName(key)) <= NearNames.MAX_DISTANCE);
    }

    /** Returns a clause that names the setting; empty if the variable resembles none. */
    static Optional<String> hint(String variable, List<String> keys) {
        Optional<String> meant = meant(variable, keys);
        if (meant.isPresent()) {
            return Optional.of(Key.environmentName(meant.get()) + " is probably meant");
        }
        List<String> names = keys.stream().map(key -> Key.environmentName(key)).toList();
        return group(variable, keys, names).map(group -> {
            List<String> members =
                    names.stream().filter(name -> name.startsWith(group)).toList();
            return NearNames.closest(variable, members) + " is probably meant; settings that begin with " + group + ": "
                    + String.join(", ", members);
        });
    }

    /** Returns the prefix that the variable shares with a group of settings, such as ROLLCALL_RAFT_. */
    private static Optional<String> group(String variable, List<String> keys, List<String> names) {
        return keys.stream()
                .map(key -> Key.environmentName(key.replaceFirst("\\..*", "")) + "_")
                .filter(group -> (variable + "_").startsWith(group))
                .filter(group -> names.stream().anyMatch(name -> name.startsWith(group)))
                .findFirst();
    }
}
