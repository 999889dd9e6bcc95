package io.rollcall.server.outages;

import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.logging.Words;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when applications become unavailable, and when that ends. Confined to the thread of
 * {@link VerdictUpdates#update}.
 */
final class OutageLog {
    private static final Logger log = LoggerFactory.getLogger(OutageLog.class);

    /** Shorter outages are not logged, because a Eureka client reports DOWN just before a normal shutdown. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    /** If one update has more changes than this, they are logged in a single line. */
    private static final int MOST_LINES = 5;

    private static final int MOST_NAMES = 20;

    /** When each application became unavailable. Its entry moves to {@link #logged} once the outage is logged. */
    private final Map<StoredName, Long> waiting = new HashMap<>();

    private final Map<StoredName, Long> logged = new HashMap<>();

    /** The details of the new outages that are still to be logged, by the application's name as the log shows it. */
    private final Map<String, String> begun = new TreeMap<>();

    private final Map<String, String> returned = new TreeMap<>();
    private final Map<String, String> ended = new TreeMap<>();

    /** The applications that each update must pass to {@link #note}. */
    Set<StoredName> waiting() {
        return waiting.keySet();
    }

    void note(StoredName application, Facts facts, long now) {
        if (facts.verdict().equals(Optional.of(VerdictKind.UNAVAILABLE))) {
            if (!logged.containsKey(application)
                    && now - waiting.computeIfAbsent(application, first -> now) >= DELAY.toNanos()) {
                logged.put(application, waiting.remove(application));
                begun.put(
                        name(application),
                        facts.reason() + ". Look at rollcall why " + Words.argument(application.shown())
                                + (application.namespace().isPublic()
                                        ? ""
                                        : " --namespace " + application.namespace()));
            }
            return;
        }
        waiting.remove(application);
        boolean isServed = facts.census().living() > 0 || facts.fallback() != null;
        Long since = isServed || !facts.isCutOff() ? logged.remove(application) : null;
        if (since != null) {
            (isServed ? returned : ended)
                    .put(
                            name(application),
                            "after " + Words.time(Duration.ofNanos(now - since)) + ": " + facts.reason());
        }
    }

    /** Writes the noted changes, and forgets the applications that the node no longer remembers. */
    void flush(Predicate<StoredName> isRemembered) {
        waiting.keySet().removeIf(isRemembered.negate());
        logged.keySet().removeIf(isRemembered.negate());
        write(
                log::warn,
                begun,
                "application {} is unavailable: {}",
                "{} applications are unavailable: {}. Look at rollcall doctor");
        write(log::info, returned, "application {} is available again {}", "{} applications are available again: {}");
        write(
                log::info,
                ended,
                "the outage of application {} has ended {}",
                "the outages of {} applications have ended: {}");
    }

    private static void write(BiConsumer<String, Object[]> line, Map<String, String> details, String one, String many) {
        if (details.size() > MOST_LINES) {
            String names = details.keySet().stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
            line.accept(many, new Object[] {details.size(), names + (details.size() > MOST_NAMES ? " and more" : "")});
        } else {
            details.forEach((name, detail) -> line.accept(one, new Object[] {name, detail}));
        }
        details.clear();
    }

    private static String name(StoredName application) {
        return Words.printable(application.shown())
                + (application.namespace().isPublic() ? "" : " in namespace " + application.namespace());
    }
}
