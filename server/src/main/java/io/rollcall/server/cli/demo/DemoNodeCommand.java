package io.rollcall.server.cli.demo;

import ch.qos.logback.classic.Level;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.serve.NodeProcess;
import io.rollcall.server.cli.serve.SettingsCommand;
import io.rollcall.server.node.Node;
import io.rollcall.server.node.WarmUp;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rollcall demo-node}: one node of a demo cluster. {@link DemoCluster} starts it; users do not. */
@Command(
        name = "demo-node",
        hidden = true,
        description = "Runs one node of a demo cluster; ends with its standard input.")
public final class DemoNodeCommand extends SettingsCommand {

    @Option(names = "--share")
    private String share = "1/1";

    @Option(names = "--database-port", required = true)
    private int databasePort;

    @Override
    public int run(Console console) {
        Config config = settings(console).onlyFlags().config();
        Node node = NodeProcess.start(config, WarmUp.NONE);
        // The other log lines are off by default.
        NodeProcess.setLogLevel(Demo.class.getName(), Level.INFO);
        Demo demo = DemoCommand.create(node, Demo.Share.parse(share), OptionalInt.of(databasePort), () -> {});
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
