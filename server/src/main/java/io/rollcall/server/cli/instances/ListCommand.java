package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.HostAndPort;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.ApplicationDocument;
import io.rollcall.server.protocol.v1.document.ListedInstance;
import io.rollcall.server.protocol.v1.document.OverviewDocument;
import io.rollcall.server.protocol.v1.document.ProtectionDocument;
import io.rollcall.server.registry.compose.Origin;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "ls",
        aliases = "list",
        description = "Lists all applications, or the instances of an application, a host or a zone.")
public final class ListCommand extends NodeCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP",
            description = "Name of an application, in any letter case.")
    private @Nullable String app;

    @Mixin
    private final InstanceSelection selection = new InstanceSelection();

    @Override
    public int run(Console console) {
        NodeClient node = at.connect(console);
        return selection.isGiven() ? selection.show(node, app, json, console) : show(node, app, json, console);
    }

    static int show(NodeClient node, @Nullable String app, JsonOption json, Console console) {
        JsonNode found = app == null
                ? node.ask("GET", "applications")
                : new KnownNames(node).application(InstanceClient.app(app));
        if (json.isWanted()) {
            console.printJson(found);
        } else if (app == null) {
            print(node.as(OverviewDocument.class, found), node, console.out());
        } else {
            print(node.as(ApplicationDocument.class, found), node, console.out());
        }
        return 0;
    }

    private static void print(OverviewDocument overview, NodeClient node, PrintWriter out) {
        if (overview.applications().isEmpty()) {
            out.println(
                    new KnownNames(node).namespaces().isEmpty()
                            ? "No instance is registered."
                            : "No instance is registered in the namespace " + node.namespace()
                                    + ". Others have instances: rollcall namespaces");
            return;
        }
        Map<String, Long> held = held(node.get("protection", ProtectionDocument.class));
        TextTable table = new TextTable("APPLICATION", "INSTANCES", "STATUS");
        overview.applications().stream()
                .sorted(Comparator.comparing(OverviewDocument.Application::name))
                .forEach(application -> table.add(
                        application.name(),
                        application.statuses().values().stream()
                                .reduce(0, Integer::sum)
                                .toString(),
                        application.statuses().entrySet().stream()
                                        .map(count -> count.getValue() + " " + Words.words(count.getKey()))
                                        .collect(Collectors.joining(", "))
                                + remark(application, held)));
        table.print(out);
    }

    private static String remark(OverviewDocument.Application application, Map<String, Long> held) {
        if (application.origin() != null) {
            return "; borrowed from " + application.origin();
        }
        return held.containsKey(application.name()) ? "; " + held.get(application.name()) + " of them held" : "";
    }

    /** Counts by application the instances that the node lists without renewals. */
    private static Map<String, Long> held(ProtectionDocument protection) {
        return Stream.concat(
                        protection.held().stream(),
                        protection.silentNodes().stream().flatMap(silent -> silent.held().stream()))
                .distinct()
                .collect(Collectors.groupingBy(ProtectionDocument.Held::app, Collectors.counting()));
    }

    private static void print(ApplicationDocument application, NodeClient node, PrintWriter out) {
        Map<String, Function<ListedInstance, PrintedText>> columns = new LinkedHashMap<>();
        columns.put("INSTANCE", instance -> PrintedText.of(instance.id()));
        columns.put("STATUS", instance -> PrintedText.status(instance.status()));
        columns.put("ADDRESS", instance -> PrintedText.of(address(instance)));
        if (haveUnequalWeights(application.instances())) {
            columns.put("WEIGHT", instance -> PrintedText.of(weight(instance)));
        }
        columns.put("RENEWED", instance -> PrintedText.of(renewed(instance)));
        TextTable table = new TextTable(columns.keySet().toArray(String[]::new));
        application.instances().stream()
                .sorted(Comparator.comparing(ListedInstance::id))
                .forEach(instance -> table.add(columns.values().stream()
                        .map(cell -> cell.apply(instance))
                        .toArray(PrintedText[]::new)));
        table.print(out);
        List<ListedInstance> up = application.instances().stream()
                .filter(instance -> instance.status().equals("UP"))
                .toList();
        if (haveUnequalWeights(up)) {
            out.println(
                    up.stream().anyMatch(instance -> instance.metadata().containsKey(Destination.OPERATOR_WEIGHT))
                            ? "Netflix clients ignore these weights."
                            : "Netflix clients ignore these weights. By default, so does the starter until you"
                                    + " set one with rollcall set.");
        }
        application.instances().stream()
                .flatMap(instance -> Stream.ofNullable(instance.metadata().get(Origin.KEY)))
                .filter(origin -> !origin.equals(node.namespace().name()))
                .findFirst()
                .ifPresent(origin -> out.println("These instances are borrowed from " + Words.printable(origin) + "."));
    }

    private static boolean haveUnequalWeights(List<ListedInstance> instances) {
        return instances.stream().map(ListCommand::weight).distinct().count() > 1;
    }

    private static String weight(ListedInstance instance) {
        return BigDecimal.valueOf(Destination.weightOf(instance.metadata()))
                .stripTrailingZeros()
                .toPlainString();
    }

    private static String address(ListedInstance instance) {
        Integer port = instance.port() == null ? instance.securePort() : instance.port();
        return port == null ? instance.ipAddr() : HostAndPort.join(instance.ipAddr(), port);
    }

    private static String renewed(ListedInstance instance) {
        if (instance.isPersistent()) {
            return instance.checkProblem() == null ? "persistent" : "persistent; its health check cannot run";
        }
        if (!instance.hasLease()) {
            return "at a remote";
        }
        if (instance.remembered()) {
            return "not since the restart, remembered for " + Words.time(instance.leaseLeft()) + " more";
        }
        if (instance.vouchedBy() != null && !instance.held()) {
            return "at node " + instance.vouchedBy();
        }
        return Words.time(instance.sinceRenewal()) + (instance.held() ? " ago, held" : " ago");
    }
}
