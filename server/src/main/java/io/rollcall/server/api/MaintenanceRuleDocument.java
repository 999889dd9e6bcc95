package io.rollcall.server.api;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.selectors.RuleTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A maintenance rule in the HTTP API. Times are in ISO 8601.
 *
 * @param namespace a name, or {@code *} for all
 * @param where conditions on metadata, each as {@code KEY=VALUE}
 * @param by empty unless the reader is an operator
 * @param hasLogin whether a login has set it. Other logins then need {@code take-over}
 * @param until null if the rule has no time limit
 */
public record MaintenanceRuleDocument(
        String namespace,
        @Nullable String app,
        @Nullable String id,
        @Nullable String host,
        @Nullable String zone,
        List<String> where,
        String reason,
        String by,
        boolean hasLogin,
        String since,
        @Nullable String until) {

    /**
     * The rules that a reader may see.
     *
     * @param problems why they may not hold; each has a cause, a semicolon, and what to do
     * @param refusal why the request's namespace can have no rules; null if it can
     */
    public record Listing(
            List<Entry> rules,
            List<String> problems,
            long delaySeconds,
            @Nullable String refusal) {}

    /**
     * A rule with its instances.
     *
     * @param expected how many instances the end of the rule waits for, by application
     */
    public record Entry(MaintenanceRuleDocument rule, int matches, Map<String, Integer> expected) {}

    /** The arguments that select this rule in a command. */
    public String arguments() {
        List<String> words = new ArrayList<>();
        add(words, "", app);
        add(words, "", id);
        add(words, "--host ", host);
        add(words, "--zone ", zone);
        for (String condition : where) {
            String[] sides = condition.split("=", 2);
            add(words, "--where " + Words.argument(sides[0]) + "=", sides[sides.length - 1]);
        }
        if (namespace.equals(RuleTarget.ALL)) {
            words.add("--all-namespaces");
        } else if (!namespace.equals(Namespace.PUBLIC.name())) {
            add(words, "--namespace ", namespace);
        }
        return String.join(" ", words);
    }

    private static void add(List<String> words, String option, @Nullable String value) {
        if (value != null) {
            words.add(option + Words.argument(value));
        }
    }

    /** Returns a command that works for each login, and whatever namespace a variable names. */
    public String offCommand() {
        return "rollcall maintenance off " + arguments()
                + (namespace.equals(Namespace.PUBLIC.name()) ? " --namespace " + namespace : "")
                + (hasLogin || !reason.isEmpty() ? " --take-over" : "");
    }

    /** Returns the reason in brackets for a message with {@link #offCommand}, which does not show it; or else nothing. */
    public String reasonNote() {
        return reason.isEmpty() ? "" : " (reason '" + Excerpt.of(reason, 120) + "')";
    }

    /** Returns a text such as "maintenance of ORDERS --host web-1, set TIME by ann (kernel)". */
    public String describe() {
        return Words.printable("maintenance of " + arguments() + (until == null ? "" : " until " + until) + ", set "
                + since + (by.isEmpty() ? "" : " by " + by) + (reason.isEmpty() ? "" : " (" + reason + ")"));
    }
}
