package io.rollcall.server.cli.instances;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.api.NamespacesDocument;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cli.remote.NodeCommand;
import picocli.CommandLine.Command;

@Command(
        name = "namespaces",
        description = "Lists public and the other namespaces that have instances, if you may read them.")
public final class NamespacesCommand extends NodeCommand {
    @Override
    public int run(Console console) {
        NodeClient node = at.connect(console);
        JsonNode answer = node.ask("GET", "namespaces");
        if (json.isWanted()) {
            console.printJson(answer);
            return 0;
        }
        TextTable table = new TextTable("NAMESPACE", "APPLICATIONS", "INSTANCES");
        for (NamespacesDocument.Listed namespace :
                node.as(NamespacesDocument.class, answer).namespaces()) {
            table.add(
                    namespace.name(),
                    Integer.toString(namespace.applications()),
                    Integer.toString(namespace.instances()));
        }
        table.print(console.out());
        return 0;
    }
}
