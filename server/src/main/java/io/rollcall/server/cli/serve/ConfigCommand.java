package io.rollcall.server.cli.serve;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.node.Node;
import io.rollcall.server.platform.config.Config;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "config", description = "Prints the effective settings and their sources.")
public final class ConfigCommand extends SettingsCommand {
    @Mixin
    private final JsonOption json = new JsonOption();

    record Shown(String value, String source) {}

    @Override
    public int run(Console console) {
        Config config = settings(console).config();
        Node.checkStorage(config);
        if (json.isWanted()) {
            Map<String, Shown> document = new LinkedHashMap<>();
            config.keys()
                    .forEach(key -> document.put(
                            key.name(),
                            new Shown(config.shown(key), config.setting(key).source())));
            console.printJson(document);
        } else {
            config.describe().forEach(console.out()::println);
        }
        return 0;
    }
}
