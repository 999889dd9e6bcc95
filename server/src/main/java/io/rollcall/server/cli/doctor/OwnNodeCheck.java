package io.rollcall.server.cli.doctor;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.OptionValue;
import io.rollcall.server.cli.remote.NodeAccess;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.HttpAddress;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.InvalidConfigException;
import io.rollcall.server.platform.config.Keys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Asks the running node of a configuration file for the settings that are not in effect. The file alone cannot show that a
 * change still needs a restart. All findings are notes.
 */
record OwnNodeCheck(Config config, Supplier<NodeAccess> access) implements Check {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public List<Finding> run() {
        int port = config.get(Keys.PORT);
        if (config.file().isEmpty() || port == 0 || !isInUse(port)) {
            return List.of();
        }
        String url = HttpAddress.url(config, port);
        ClusterDocument cluster;
        try {
            cluster = NodeClient.of(access.get(), new OptionValue(Keys.PORT.name(), url), TIMEOUT)
                    .get("cluster", ClusterDocument.class);
        } catch (CommandFailedException | InvalidConfigException failed) {
            return List.of(Finding.note(
                    "The process at " + url + " did not say whether it has started with the present file.",
                    "If it is this node, add --at with its URL, and credentials."));
        }
        return cluster.notInEffect().stream()
                .filter(each -> !each.has(IneffectiveSetting.Cause.IGNORED))
                .map(each -> Finding.note(each.what(), each.remedy()))
                .toList();
    }

    private boolean isInUse(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(config.bindAddress(), port));
            return false;
        } catch (IOException failed) {
            return PortCheck.isInUse(failed);
        }
    }
}
