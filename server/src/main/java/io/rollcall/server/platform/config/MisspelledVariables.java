package io.rollcall.server.platform.config;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the setting that an unknown {@code ROLLCALL_} variable probably means. */
final class MisspelledVariables {
    private MisspelledVariables() {}

    /** Returns the key whose variable differs in one or two letters, or in a plural such as {@code _EXCEPTIONS}. */
    private static Optional<String> meant(String variable, List<String> keys) {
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
