package io.rollcall.server.cli.serve;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.config.Config;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall config}: prints the settings in force. */
public record ConfigCommand(Map<String, String> environment) implements Command {
    @Override
    public CommandSpec spec() {
        return GivenSettings.command("config", "Prints the settings in force and where each comes from.", Set.of())
                .addOption(NodeClient.json());
    }

    @Override
    public int run(ParseResult parsed, Console console) {
        Config config = GivenSettings.of(parsed, environment).config();
        if (parsed.hasMatchedOption(NodeClient.JSON)) {
            ObjectNode document = new ObjectMapper().createObjectNode();
            config.keys().forEach(key -> document.putObject(key.name())
                    .put("value", config.shown(key))
                    .put("source", config.setting(key).source()));
            console.out().println(document.toPrettyString());
        } else {
            config.describe().forEach(console.out()::println);
        }
        return 0;
    }
}
