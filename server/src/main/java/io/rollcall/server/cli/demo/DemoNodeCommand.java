package io.rollcall.server.cli.demo;

import ch.qos.logback.classic.Level;
import io.rollcall.server.cli.console.Command;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.serve.GivenSettings;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.node.Node;
import io.rollcall.server.node.WarmUp;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code rollcall demo-node}: one node of a demo cluster. {@link DemoCluster} starts it; users do not. */
public record DemoNodeCommand(Map<String, String> environment) implements Command {
    private static final String SHARE = "--share";

    @Override
    public CommandSpec spec() {
        CommandSpec spec = GivenSettings.command(
                        "demo-node", "Runs one node of a demo cluster; ends with its standard input.", Set.of())
                .addOption(OptionSpec.builder(SHARE).type(String.class).build());
        spec.usageMessage().hidden(true);
        return spec;
    }

    /** Runs the node until the process that started it ends. */
    @Override
    public int run(ParseResult parsed, Console console) {
        Config config = GivenSettings.of(parsed, environment).config();
        Node node = NodeProcess.start(config, WarmUp.NONE);
        // The other log lines are off by default.
        NodeProcess.setLogLevel(Demo.class.getName(), Level.INFO);
        Demo demo = DemoCommand.create(node, Demo.Share.parse(parsed.matchedOptionValue(SHARE, "1/1")));
        demo.start();
        try {
            // The demo writes nothing here, but its end closes the stream, even if the demo is killed.
            System.in.transferTo(OutputStream.nullOutputStream());
            Optional<Path> secret = config.get(Keys.CLUSTER_SECRET_FILE);
            if (secret.isPresent()) {
                Files.deleteIfExists(secret.get());
            }
        } catch (IOException cut) {
            LoggerFactory.getLogger(DemoNodeCommand.class).debug("the standard input was cut", cut);
        }
        return 0;
    }
}
