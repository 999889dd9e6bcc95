package io.rollcall.server.cli.serve;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.node.Node;
import io.rollcall.server.node.RaftConfig;
import io.rollcall.server.node.WarmUp;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.ProcessMemory;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;

@Command(name = "serve", description = "Runs a node until it is stopped. rollcall without a command does the same.")
public final class ServeCommand extends SettingsCommand {
    public ServeCommand() {
        super(Keys.PORT, Keys.BIND, Keys.NAME, Keys.PEERS, Keys.CLUSTER_SECRET_FILE, Keys.DATA_DIR);
    }

    @Override
    public int run(Console console) {
        Config config = settings(console).config();
        // The start of a Raft member creates a log, so look first.
        String data = dataDirectory(config);
        Node node = NodeProcess.start(config, new WarmUp(config.get(Keys.WARM_UP)));
        NodeProcess.closeAtExit(() -> {
            StopCause.log();
            node.close();
        });
        NodeProcess.greet(config, node.port(), console.out());
        console.out().println("Data directory:  " + data);
        node.tls().loadNativeLibraries();
        ProcessMemory.current()
                .shortage()
                .ifPresent(problem -> LoggerFactory.getLogger(ProcessMemory.class)
                        .warn("{} Add memory, or set {}", problem, ProcessMemory.ADVISED_OPTIONS));
        return NodeProcess.awaitExit();
    }

    /** A relative data-dir depends on the working directory, so a start from another one finds no entries. */
    private static String dataDirectory(Config config) {
        String content = RaftConfig.settings(config)
                .map(raft -> raft.hasLog() ? "has the log of the persistent entries" : "no persistent entries")
                .orElse("no persistent entries without raft.members");
        return config.get(Keys.DATA_DIR).toAbsolutePath().normalize() + " (" + content + ")";
    }
}
