package io.rollcall.server.protocol.v1.document;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.drains.LastingDrain;
import io.rollcall.server.registry.drains.RuleTarget;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LastingDrain} in the HTTP API. Times are in ISO 8601.
 *
 * @param namespace a name, or {@code *} for all
 * @param by empty unless the reader is an operator
 * @param until null if only an undrain ends it
 */
public record LastingDrainDocument(
        String host, String namespace, String reason, String by, String since, @Nullable String until) {
    /**
     * The drains that a reader may see.
     *
     * @param problems why they may not hold; each has a cause, a semicolon, and what to do
     */
    public record Listing(List<LastingDrainDocument> drains, List<String> problems) {}

    public static LastingDrainDocument of(LastingDrain drain, boolean showsAuthor) {
        return new LastingDrainDocument(
                drain.target().host(),
                drain.target().namespace(),
                drain.reason(),
                showsAuthor ? drain.author() : "",
                time(drain.stamp()),
                drain.until() == LastingDrain.FOREVER ? null : time(drain.until()));
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    public RuleTarget target() {
        return new RuleTarget(host, namespace);
    }

    /** Describes the drain with its author, time and reason. The text begins with the name of the host. */
    public String describe() {
        return Words.printable(host + " has a lasting drain" + scope(" in all namespaces", " in ")
                + (until == null ? "" : " until " + until) + ", set " + since + (by.isEmpty() ? "" : " by " + by)
                + (reason.isEmpty() ? "" : " (" + reason + ")"));
    }

    public String undrainCommand() {
        return "rollcall undrain --host " + Words.argument(host) + scope(" --all-namespaces", " --namespace ");
    }

    private String scope(String all, String beforeName) {
        if (target().isEverywhere()) {
            return all;
        }
        return namespace.equals(Namespace.PUBLIC.name()) ? "" : beforeName + Words.argument(namespace);
    }
}
