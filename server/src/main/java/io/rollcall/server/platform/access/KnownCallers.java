package io.rollcall.server.platform.access;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One version of the access file, prepared for look-ups, and the credentials that were checked against it. Thread-safe.
 */
final class KnownCallers {
    private final Map<Secret, AccessFile.Entry> generated = new HashMap<>();
    private final Map<String, List<AccessFile.Entry>> byName;

    private final Set<Identity> identities = new HashSet<>();

    /** At most a few for each line, because no others are right. */
    private final Map<HeaderHash, AccessFile.Entry> checked = new ConcurrentHashMap<>();

    KnownCallers(AccessFile file) {
        byName = file.entries().stream()
                .collect(Collectors.groupingBy(entry -> entry.identity().name(), Collectors.toUnmodifiableList()));
        file.rules().forEach(rule -> identities.add(rule.widest()));
        for (AccessFile.Entry entry : file.entries()) {
            identities.add(entry.identity());
            if (entry.secret() instanceof GeneratedSecret) {
                generated.put(entry.secret(), entry);
            }
        }
    }

    List<AccessFile.Entry> lines(String name) {
        return byName.getOrDefault(name, List.of());
    }

    /** Whether a name other than the caller's has a pattern for an application, other than one that matches all. */
    boolean isReserved(StoredName application, Identity caller) {
        Namespace namespace = application.namespace();
        String app = application.shown();
        return identities.stream()
                .filter(owner -> !owner.name().equals(caller.name()))
                .flatMap(owner -> owner.grants().stream())
                .filter(grant -> grant.mayRead(namespace))
                .flatMap(grant -> grant.patterns().stream())
                .anyMatch(pattern -> ApplicationPattern.matches(pattern, app)
                        && pattern.chars().anyMatch(c -> c != '*'));
    }

    /**
     * Creates the next version. Callers whose line still has the same secret need no new check: checking all chosen
     * passwords again would keep their clients waiting.
     */
    KnownCallers replacedBy(AccessFile file) {
        KnownCallers next = new KnownCallers(file);
        checked.forEach((hash, entry) -> {
            AccessFile.Entry current = next.current(entry);
            if (current != null) {
                next.checked.put(hash, current);
            }
        });
        return next;
    }

    AccessFile.@Nullable Entry checked(HeaderHash hash) {
        return checked.get(hash);
    }

    void remember(HeaderHash hash, AccessFile.Entry entry) {
        checked.put(hash, entry);
    }

    /** The line with the generated secret that a caller sent. */
    AccessFile.@Nullable Entry generated(SentCredentials sent) {
        AccessFile.Entry entry = generated.get(GeneratedSecret.of(sent.secret()));
        boolean isNamed =
                entry != null && (sent.name() == null || entry.identity().name().equals(sent.name()));
        return isNamed ? entry : null;
    }

    /** The lines of a name that have chosen passwords. */
    List<AccessFile.Entry> chosen(String name) {
        return lines(name).stream()
                .filter(line -> line.secret() instanceof ChosenSecret)
                .toList();
    }

    /** The line that now has the name and password of {@code entry}; null if there is none. */
    AccessFile.@Nullable Entry current(AccessFile.Entry entry) {
        for (AccessFile.Entry line : lines(entry.identity().name())) {
            if (line.secret().equals(entry.secret())) {
                return line;
            }
        }
        return null;
    }
}
