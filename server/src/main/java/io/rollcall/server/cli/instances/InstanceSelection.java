package io.rollcall.server.cli.instances;

import io.rollcall.server.api.MaintenanceRuleDocument;
import io.rollcall.server.api.SelectionDocument;
import io.rollcall.server.api.SelectionDocument.Located;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.MaintenanceNotes;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.SelectionPages;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.selectors.InstanceSelector;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The selectors of {@code ls}, and the list of the instances that match. */
final class InstanceSelection {

    @Option(
            names = "--where",
            paramLabel = "NAME=VALUE",
            description = "Lists the instances with this host, zone or metadata value. Repeatable.")
    private List<String> where = new ArrayList<>();

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description = "Short for --where host=HOST: a host name or an IP address.")
    private @Nullable String host;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Short for --where zone=ZONE.")
    private @Nullable String zone;

    private List<String> conditions() {
        List<String> all = new ArrayList<>(where);
        if (host != null) {
            all.add("host=" + host);
        }
        if (zone != null) {
            all.add("zone=" + zone);
        }
        return all;
    }

    boolean isGiven() {
        return !conditions().isEmpty();
    }

    int show(NodeClient node, @Nullable String app, JsonOption json, Console console) {
        MetadataOption.warnOfLists("--where", where, console);
        SelectionDocument all = find(node, app);
        List<Located> found = all.instances();
        MaintenanceNotes.of(node).filter(rule -> concerns(rule, found)).warn(console);
        List<String> notes = all.notes();
        if (found.isEmpty()) {
            String problem = "no instance of the namespace " + node.namespace() + " matches "
                    + String.join(" and ", conditions())
                    + InstanceSelector.metadataNote(InstanceSelector.metadataKeys(where));
            throw CommandFailedException.refused(
                    Words.printable(notes.stream().reduce(problem, (text, note) -> text + "; " + note)));
        }
        if (json.isWanted()) {
            console.printJson(all);
        } else {
            print(found, console.out());
        }
        notes.forEach(console::warn);
        return 0;
    }

    /** The list has no metadata, so a rule with conditions counts if an instance in maintenance matches its other parts. */
    private boolean concerns(MaintenanceRuleDocument rule, List<Located> found) {
        String ruleHost = rule.host();
        if (ruleHost != null) {
            return InstanceSelector.hosts(conditions())
                            .map(Placement::normalize)
                            .anyMatch(ruleHost::equals)
                    || found.stream().anyMatch(each -> each.host().equals(ruleHost) && names(rule, each));
        }
        return found.stream().anyMatch(each -> each.inMaintenance() && names(rule, each));
    }

    private static boolean names(MaintenanceRuleDocument rule, Located instance) {
        return (rule.app() == null || rule.app().equals(instance.app()))
                && (rule.id() == null || rule.id().equals(instance.id()))
                && (rule.zone() == null || rule.zone().equalsIgnoreCase(instance.zone()));
    }

    private SelectionDocument find(NodeClient node, @Nullable String app) {
        StringJoiner query = new StringJoiner("&");
        conditions().forEach(condition -> query.add("where=" + NodeClient.path(condition)));
        if (app != null) {
            query.add("app=" + NodeClient.path(InstanceClient.app(app)));
        }
        return SelectionPages.read(node, query.toString());
    }

    private static void print(List<Located> instances, PrintWriter out) {
        TextTable table = new TextTable("APPLICATION", "INSTANCE", "HOST", "ZONE", "ADDRESS", "STATUS");
        for (Located instance : instances) {
            table.add(
                    PrintedText.of(instance.app()),
                    PrintedText.of(instance.id()),
                    PrintedText.of(instance.host()),
                    PrintedText.of(Objects.requireNonNullElse(instance.zone(), "-")),
                    PrintedText.of(instance.address()),
                    InstanceCells.status(instance));
        }
        table.print(out);
    }
}
