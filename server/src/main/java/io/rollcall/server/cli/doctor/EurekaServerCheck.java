package io.rollcall.server.cli.doctor;

import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.remote.RegistryAddress;
import io.rollcall.server.cli.remote.RegistryHttp;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Asks the servers of {@code eureka-peers} whether they are Rollcall nodes, which belong in {@code peers}.
 *
 * @param servers without this node, which may be in the list
 */
record EurekaServerCheck(Config config, List<PeerAddress> servers, RegistryHttp http) implements Check {
    @Override
    public List<Finding> run() {
        return servers.stream().map(server -> check(server.address())).toList();
    }

    private Finding check(String url) {
        // Without credentials: every node refuses the request in the same recognizable way.
        RegistryAddress address = RegistryAddress.parse(Keys.EUREKA_PEERS.name(), url);
        try {
            if (!isNode(http.probe(address, "api/v1/version"))) {
                return Finding.ok(url + " responds, and is no Rollcall node.");
            }
        } catch (CommandFailedException failed) {
            return Finding.problem("eureka-peers: " + failed.getMessage(), correction(url));
        }
        return Finding.problem(
                "eureka-peers names a Rollcall node: " + url + ". It is for Eureka servers.",
                "peers: " + address.root().toString().replaceFirst("/$", "") + "   (and remove it from eureka-peers)");
    }

    /** Returns the setting, with the usual port for a URL that has none: people forget it, and mean 8761. */
    String correction(String url) {
        String likely = URI.create(url).getPort() >= 0 ? url : url.replaceFirst("(//[^/]+)", "$1:8761");
        return new ConfigLine(config)
                .with(
                        Keys.EUREKA_PEERS,
                        AddressCheck.entries(config.get(Keys.EUREKA_PEERS)).replace(url, likely));
    }

    private static boolean isNode(RegistryHttp.Answer answer) {
        return answer.header("WWW-Authenticate").contains("realm=\"rollcall\"")
                || (answer.status() == 200 && new String(answer.body(), StandardCharsets.UTF_8).contains("\"node\""));
    }
}
