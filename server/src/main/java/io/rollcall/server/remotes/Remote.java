package io.rollcall.server.remotes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.ServerReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One entry of the setting {@code remotes}.
 *
 * @param name the namespace that shows the remote here
 * @param servers at least one, all of one kind
 * @param nacosNamespace what to read at a Nacos server; the URLs of other servers contain their namespace
 * @param nacosGroups empty for all that the server lists
 */
record Remote(
        Namespace name,
        List<ServerAddress> servers,
        Optional<Path> credentialsFile,
        Optional<Path> trustedFile,
        String nacosNamespace,
        List<String> nacosGroups) {

    boolean isNacos() {
        return ServerReader.Source.isNacos(servers.get(0).base());
    }

    /** The URLs without their credentials. */
    List<String> urls() {
        return servers.stream().map(ServerAddress::toString).toList();
    }
}
