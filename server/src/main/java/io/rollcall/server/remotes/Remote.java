package io.rollcall.server.remotes;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.remotes.kubernetes.KubernetesSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One entry of the setting {@code remotes}.
 *
 * @param name the namespace that shows the remote here
 * @param servers at least one, all of one kind
 * @param nacosNamespace what to read at a Nacos server; the URLs of other servers contain their namespace
 * @param nacosGroups empty for all that the server lists
 * @param kubernetes present if the servers are Kubernetes API servers
 */
record Remote(
        Namespace name,
        List<ServerAddress> servers,
        Optional<Path> credentialsFile,
        Optional<Path> trustedFile,
        String nacosNamespace,
        List<String> nacosGroups,
        Optional<KubernetesSource> kubernetes) {

    enum Kind {
        /** A Rollcall or Eureka server. */
        EUREKA,
        NACOS,
        KUBERNETES
    }

    Kind kind() {
        if (kubernetes.isPresent()) {
            return Kind.KUBERNETES;
        }
        return ServerReader.Source.isNacos(servers.get(0).base()) ? Kind.NACOS : Kind.EUREKA;
    }

    /** A hash of the options that select the instances. A saved copy with another hash is not used. */
    int sourceHash() {
        Set<String> urls = Set.copyOf(urls());
        return kubernetes
                .map(source -> Objects.hash(
                        urls,
                        String.join(",", source.namespaces()),
                        source.labels(),
                        source.isExternal(),
                        source.nodeHosts()))
                .orElseGet(() -> Objects.hash(urls, nacosNamespace, nacosGroups));
    }

    /** Returns the text that nodes compare. It omits logins and files. Each node may list the servers in its own order. */
    String sharedForm() {
        List<?> selection = kubernetes
                .<List<?>>map(source -> List.of(
                        source.namespaces(),
                        new TreeSet<>(source.labels()),
                        source.isExternal(),
                        new TreeSet<>(source.nodeHosts()),
                        source.isShared()))
                .orElseGet(() -> List.of(nacosNamespace, new TreeSet<>(nacosGroups)));
        return name + "=" + new TreeSet<>(urls()) + selection;
    }

    /** The URLs without their credentials. */
    List<String> urls() {
        return servers.stream().map(ServerAddress::toString).toList();
    }
}
