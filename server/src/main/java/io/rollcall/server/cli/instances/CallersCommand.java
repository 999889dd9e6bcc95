package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.api.CallersDocument;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "callers",
        description = {
            "Lists the callers of an application, and the applications that it calls.",
            "A caller is a client that watches the application, or has read it in the last five minutes. Clients "
                    + "of the native API count only if they watch. Needs the role operate."
        })
public final class CallersCommand extends NodeCommand {
    @Parameters(paramLabel = "APP", description = "The application.")
    private String app = "";

    @Override
    public int run(Console console) {
        NodeClient node = at.connect(console);
        JsonNode answer = node.ask("GET", NodeClient.path("applications", app, "callers"));
        if (json.isWanted()) {
            console.printJson(answer);
        } else {
            CallersDocument found = node.as(CallersDocument.class, answer);
            printDependencies(found, node.namespace().name(), console.out());
            printClients(found, console.out());
        }
        return 0;
    }

    private static void printDependencies(CallersDocument found, String namespace, PrintWriter out) {
        List<String> lines = new ArrayList<>();
        for (CallersDocument.Dependency caller : found.calledBy()) {
            String where = caller.namespace().equals(namespace) ? "" : " in " + caller.namespace();
            lines.add("is called by " + caller.name() + where + ", " + instances(caller.instances()));
        }
        found.calls()
                .forEach(called -> lines.add("calls " + called.name() + ", from " + instances(called.instances())));
        if (found.instancesWithWholeList() > 0) {
            lines.add("reads the whole list, and may call any application, from "
                    + instances(found.instancesWithWholeList()));
        }
        lines.forEach(line -> out.println(Words.printable(found.app() + " " + line + ".")));
        if (!lines.isEmpty()) {
            out.println();
        }
    }

    private static String instances(int count) {
        return count + (count == 1 ? " instance" : " instances");
    }

    private static void printClients(CallersDocument found, PrintWriter out) {
        TextTable table =
                new TextTable("ADDRESS", "IDENTITY", "PROTOCOL", "NAMESPACE", "READS", "NODES", "APPLICATION");
        for (CallersDocument.Client client : found.callers()) {
            Long ago = client.readSecondsAgo();
            table.add(
                    client.address(),
                    Objects.requireNonNullElse(client.identity(), "-"),
                    client.protocol(),
                    client.namespace(),
                    ago == null ? "subscribed" : Words.time(Duration.ofSeconds(ago)) + " ago",
                    String.join(",", client.nodes()),
                    Objects.requireNonNullElse(client.application(), "-"));
        }
        if (found.callers().isEmpty()) {
            String nobody = found.gaps().isEmpty() ? "No client" : "No known client";
            out.println(nobody + " asks for " + Words.printable(found.app()) + " by name.");
        } else {
            table.print(out);
        }
        if (!found.wholeList().isEmpty()) {
            out.println("Clients that read the whole list, and may call it too: "
                    + found.wholeList().entrySet().stream()
                            .map(each -> each.getValue() + " over " + Words.printable(each.getKey()))
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        found.gaps().forEach(gap -> out.println(Words.printable(gap)));
    }
}
