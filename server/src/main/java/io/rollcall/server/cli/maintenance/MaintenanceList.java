package io.rollcall.server.cli.maintenance;

import io.rollcall.server.api.MaintenanceRuleDocument;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.MaintenanceNotes;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.platform.logging.Words;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;

@Command(
        name = "ls",
        aliases = "list",
        description = "Lists the maintenance rules of all namespaces, or those that apply in --namespace.")
final class MaintenanceList extends NodeCommand {
    @Override
    public int run(Console console) {
        NodeClient node = at.connect(console);
        var all = node.get("maintenance", MaintenanceRuleDocument.Listing.class);
        boolean isLimited = at.hasNamespace(console) || !node.namespace().isPublic();
        List<MaintenanceRuleDocument.Entry> rules = all.rules().stream()
                .filter(entry -> !isLimited || MaintenanceNotes.appliesIn(entry.rule(), node.namespace()))
                .toList();
        if (json.isWanted()) {
            console.printJson(
                    new MaintenanceRuleDocument.Listing(rules, all.problems(), all.delaySeconds(), all.refusal()));
        } else if (rules.isEmpty()) {
            console.out().println("No maintenance rule applies" + (isLimited ? " in " + node.namespace() : "") + ".");
        } else {
            table(rules).print(console.out());
        }
        all.problems().forEach(problem -> console.err().println("rollcall: " + Words.printable(problem)));
        return 0;
    }

    private static TextTable table(List<MaintenanceRuleDocument.Entry> rules) {
        TextTable table = new TextTable("RULE", "INSTANCES", "EXPECTED", "SINCE", "UNTIL", "BY", "REASON");
        for (MaintenanceRuleDocument.Entry entry : rules) {
            MaintenanceRuleDocument rule = entry.rule();
            table.add(
                    rule.arguments(),
                    Integer.toString(entry.matches()),
                    entry.expected().values().stream().reduce(0, Integer::sum).toString(),
                    rule.since(),
                    Objects.toString(rule.until(), "-"),
                    rule.by().isEmpty() ? "-" : rule.by(),
                    rule.reason());
        }
        return table;
    }
}
