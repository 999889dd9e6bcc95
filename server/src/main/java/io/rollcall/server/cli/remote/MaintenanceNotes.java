package io.rollcall.server.cli.remote;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.MaintenanceRuleDocument;
import io.rollcall.server.cli.console.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The maintenance rules of a node, for the commands that mention them.
 *
 * @param problems why the rules may not hold
 */
public record MaintenanceNotes(List<MaintenanceRuleDocument> rules, List<String> problems) {
    private static final int MOST_NAMED = 10;

    /** Returns the rules of all readable namespaces; none if the node does not answer. */
    public static MaintenanceNotes ofAllNamespaces(NodeClient node) {
        return node.findDetail("maintenance", MaintenanceRuleDocument.Listing.class)
                .map(listing -> new MaintenanceNotes(
                        listing.rules().stream()
                                .map(MaintenanceRuleDocument.Entry::rule)
                                .toList(),
                        listing.problems()))
                .orElse(new MaintenanceNotes(List.of(), List.of()));
    }

    /** Returns the rules that apply in the client's namespace. */
    public static MaintenanceNotes of(NodeClient node) {
        return ofAllNamespaces(node).filter(rule -> appliesIn(rule, node.namespace()));
    }

    public static boolean appliesIn(MaintenanceRuleDocument rule, Namespace namespace) {
        return rule.namespace().equals("*") || rule.namespace().equals(namespace.name());
    }

    /** Accepts the rules that cover one of the instances. */
    public static Predicate<MaintenanceRuleDocument> covering(List<ListedInstance> instances) {
        return instances.stream().flatMap(each -> each.maintenance().stream()).collect(Collectors.toSet())::contains;
    }

    public MaintenanceNotes filter(Predicate<MaintenanceRuleDocument> wanted) {
        return new MaintenanceNotes(rules.stream().filter(wanted).toList(), problems);
    }

    /** Returns a line for each of the first rules, and one for all others. */
    public List<String> lines() {
        return describe((what, command) -> what + " " + command);
    }

    /** Same as {@link #lines}, but {@code line} gets the sentence and the advice apart. */
    public <T> List<T> describe(BiFunction<String, String, T> line) {
        List<T> lines = new ArrayList<>();
        rules.stream()
                .limit(MOST_NAMED)
                .forEach(rule ->
                        lines.add(line.apply("There is " + rule.describe() + ".", "To end it: " + rule.offCommand())));
        if (rules.size() > MOST_NAMED) {
            lines.add(line.apply(
                    "More maintenance rules: " + (rules.size() - MOST_NAMED) + ".",
                    "To list them: rollcall maintenance ls"));
        }
        return lines;
    }

    public void warn(Console console) {
        lines().forEach(console::warn);
    }
}
