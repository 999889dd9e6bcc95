package io.rollcall.server.cli.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.remote.InstanceFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Why callers see an instance as they do.
 *
 * @param cause the end of a sentence about the instance
 * @param next what to do about it; empty if nothing is wrong
 */
record Diagnosis(String cause, String next) {
    private static final String PROCESS_STOPPED =
            "See whether its process runs and reaches the registry. It is listed again when it registers.";

    /** Explains the status of an instance that a node lists. {@code past} names the author of a set status. */
    static Diagnosis ofListed(InstanceKey key, InstanceFacts facts, List<PastEvent> past, Instant now) {
        String command = " " + PrintedText.argument(key.app()) + " " + PrintedText.argument(key.id());
        if (facts.listed().held()) {
            return new Diagnosis(
                    "is still listed, although it has not renewed for "
                            + PrintedText.time(facts.listed().sinceRenewal()),
                    "See whether its process runs. If it does not: rollcall cancel" + command);
        }
        String own = PrintedText.words(facts.document().stated());
        String seen = facts.document().status().equals("UP")
                ? "is listed, and callers see it as up"
                : "is listed, but most clients leave it out, because it is "
                        + PrintedText.words(facts.document().status());
        if (facts.override().isPresent()) {
            Optional<PastEvent> set = last(past, "STATUS_SET");
            return new Diagnosis(
                    seen + ": " + set.flatMap(PastEvent::by).orElse("an operator") + " set "
                            + PrintedText.words(facts.override().get())
                            + set.map(event -> " " + ago(event, now)).orElse("") + ", and the instance says " + own,
                    "Remove what was set: rollcall override" + command + " none");
        }
        if (!facts.document().status().equals(facts.document().stated())) {
            return new Diagnosis(
                    seen + ", although the instance says " + own,
                    "See why the health check of the registry fails: rollcall get" + command);
        }
        return new Diagnosis(
                seen + ", as the instance says itself",
                facts.document().status().equals("UP") ? "" : "See what its own health check reports.");
    }

    private static Optional<PastEvent> last(List<PastEvent> past, String event) {
        return past.stream().filter(each -> each.event().equals(event)).reduce((first, second) -> second);
    }

    private static String ago(PastEvent event, Instant now) {
        return PrintedText.time(Duration.between(event.at(), now)) + " ago";
    }

    /**
     * Explains why no node lists an instance.
     *
     * @param unknown says that the instance is not known, with a name that was probably meant
     */
    static Diagnosis ofGone(List<PastEvent> past, String unknown, Instant now) {
        if (past.isEmpty()) {
            return new Diagnosis("is not registered, and no node remembers it", "Check the name: " + unknown + ".");
        }
        PastEvent last = past.get(past.size() - 1);
        String next =
                switch (last.event()) {
                    case "CANCELLED" ->
                        "It is listed again when its client registers. A client that ends cancels its instance.";
                    case "REFUSED" ->
                        "Raise limits.instances at every node, or find out who registers so many: rollcall ls";
                    case "HIDDEN", "ORPHANED" ->
                        "See which node is gone: rollcall cluster. Give its client the URLs of several nodes.";
                    default -> PROCESS_STOPPED;
                };
        return new Diagnosis("is not registered. " + ago(last, now) + ", it " + last.withAuthor(), next);
    }
}
