package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.server.api.ApplicationDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.OverviewDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.PrintedText;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.MaintenanceNotes;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.diagnosis.why.Borrowed;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.outages.VerdictKind;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.compose.Origin;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "ls",
        aliases = "list",
        description = {
            "Lists all applications, or the instances of an application, a host or a zone.",
            "The column RENEWED has the time since the last heartbeat, the node that receives the heartbeats, or "
                    + "the instance's state. The exit code is 1 if no instance matches."
        })
public final class ListCommand extends NodeCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP",
            description = "Name of an application, in any letter case.")
    private @Nullable String app;

    @Mixin
    private final InstanceSelection selection = new InstanceSelection();

    @Option(
            names = "--verdicts",
            description =
                    "Adds the column VERDICT and the applications without instances, also in a pipe. Otherwise a pipe "
                            + "gets only warnings, on standard error.")
    private boolean wantsVerdicts;

    @Override
    public int run(Console console) {
        NodeClient node = at.connect(console);
        if (selection.isGiven()) {
            return selection.show(node, app, json, console);
        }
        boolean showsVerdicts = wantsVerdicts || console.terminal().get().isPresent();
        return app == null ? showAll(node, showsVerdicts, console) : show(node, app, showsVerdicts, console);
    }

    /**
     * Prints all applications. The table for scripts omits the verdicts, which add rows for applications without
     * instances. A script could mistake those for registered ones.
     */
    private int showAll(NodeClient node, boolean showsVerdicts, Console console) {
        JsonNode found = node.ask("GET", "applications");
        List<VerdictDocument> verdicts =
                node.get("verdicts", VerdictDocument.Listing.class).applications();
        if (json.isWanted()) {
            console.printJson(with(found, "verdicts", verdicts));
            return 0;
        }
        new ApplicationTable(node, node.as(OverviewDocument.class, found), verdicts)
                .print(showsVerdicts, console.out());
        MaintenanceNotes.of(node).warn(console);
        if (!showsVerdicts) {
            verdicts.forEach(verdict -> warnOfTrouble(verdict, console));
        }
        return 0;
    }

    private int show(NodeClient node, String app, boolean showsVerdict, Console console) {
        String name = InstanceClient.app(app);
        String path = "applications/" + NodeClient.path(name);
        Optional<JsonNode> listed = node.find("GET", path);
        Optional<VerdictDocument> verdict = node.findIfServed(path + "/verdict", VerdictDocument.class);
        JsonNode found = listed.orElseThrow(() -> verdict.map(lost -> CommandFailedException.refused(
                        "no instance of " + Words.printable(name) + " is registered. " + sentence(lost)
                                + " To see the cause: rollcall why " + Words.argument(name) + node.namespaceOption()))
                .orElseGet(() -> new KnownNames(node).unknownApplication(name)));
        if (json.isWanted()) {
            console.printJson(verdict.map(one -> with(found, "verdict", one)).orElse(found));
            return 0;
        }
        print(node.as(ApplicationDocument.class, found), node, console.out());
        if (showsVerdict) {
            verdict.map(ListCommand::sentence).ifPresent(console.out()::println);
        } else {
            verdict.ifPresent(one -> warnOfTrouble(one, console));
        }
        return 0;
    }

    private static JsonNode with(JsonNode document, String field, Object value) {
        return document instanceof ObjectNode object ? object.set(field, Documents.tree(value)) : document;
    }

    private static void warnOfTrouble(VerdictDocument verdict, Console console) {
        if (!verdict.verdict().equals(VerdictKind.HEALTHY.name())) {
            console.warn(sentence(verdict));
        }
    }

    private static String sentence(VerdictDocument verdict) {
        return Words.printable(
                verdict.name() + " is " + Words.words(verdict.verdict()) + ": " + verdict.reason() + ".");
    }

    private static void print(ApplicationDocument application, NodeClient node, PrintWriter out) {
        // An unlisted instance that is UP is held behind a fallback. Its row would look as if it got calls.
        List<ListedInstance> instances = Stream.concat(
                        application.instances().stream(),
                        application.unlisted().stream()
                                .filter(each -> !each.status().equals("UP")))
                .toList();
        Map<String, Function<ListedInstance, PrintedText>> columns = new LinkedHashMap<>();
        columns.put("INSTANCE", instance -> PrintedText.of(instance.id()));
        columns.put(
                "STATUS",
                instance -> PrintedText.status(instance.skipped() ? ListedInstance.SKIPPED : instance.status()));
        columns.put("ADDRESS", instance -> PrintedText.of(address(instance)));
        if (instances.stream().anyMatch(instance -> !weight(instance).equals("1"))) {
            columns.put("WEIGHT", instance -> PrintedText.of(weight(instance)));
        }
        if (instances.stream().map(ListCommand::version).distinct().count() > 1) {
            columns.put("VERSION", instance -> PrintedText.of(version(instance)));
        }
        columns.put("RENEWED", instance -> PrintedText.of(renewed(instance)));
        Function<ListedInstance, String> origin =
                instance -> Borrowed.origin(instance).orElse(node.namespace().name());
        List<String> origins = instances.stream().map(origin).distinct().toList();
        if (origins.size() > 1) {
            columns.put("FROM", origin.andThen(PrintedText::of));
        }
        TextTable table = new TextTable(columns.keySet().toArray(String[]::new));
        instances.stream()
                .sorted(Comparator.comparing(ListedInstance::id))
                .forEach(instance -> table.add(columns.values().stream()
                        .map(cell -> cell.apply(instance))
                        .toArray(PrintedText[]::new)));
        table.print(out);
        MaintenanceNotes.of(node)
                .filter(MaintenanceNotes.covering(instances)
                        .or(rule -> application.name().equals(rule.app())))
                .lines()
                .forEach(out::println);
        List<ListedInstance> up = instances.stream()
                .filter(instance -> instance.status().equals("UP"))
                .toList();
        if (up.stream().map(ListCommand::weight).distinct().count() > 1) {
            out.println(
                    up.stream().anyMatch(instance -> instance.metadata().containsKey(Destination.OPERATOR_WEIGHT))
                            ? "Netflix clients ignore these weights."
                            : "Netflix clients ignore these weights. By default, so does the starter until you"
                                    + " set one with rollcall set.");
        }
        if (origins.size() == 1 && !origins.contains(node.namespace().name())) {
            boolean arePods = instances.stream().allMatch(instance -> Origin.isPod(instance.metadata()));
            out.println("These instances are " + (arePods ? "pods of the Kubernetes remote " : "from the fallback ")
                    + origins.get(0) + ".");
        }
    }

    private static String version(ListedInstance instance) {
        return instance.metadata().getOrDefault("version", "-");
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
        if (instance.vouchedBy() != null) {
            return (instance.held() ? "held by node " : "at node ") + instance.vouchedBy();
        }
        return Words.time(instance.sinceRenewal()) + (instance.held() ? " ago, held" : " ago");
    }
}
