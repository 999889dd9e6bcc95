package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.internal.HostAndPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options of a Kubernetes remote. The constructor throws {@link IllegalArgumentException} for a wrong option.
 *
 * @param namespaces sorted names, or only {@code *} for all
 * @param labels the requirements of a label selector, all of which a Service must meet
 * @param isExternal whether callers get load balancers and node ports in place of pods
 * @param isShared whether other regions and {@code export} get the joined instances
 */
public record KubernetesSource(
        List<String> namespaces,
        List<String> labels,
        boolean isExternal,
        List<String> nodeHosts,
        Optional<Path> tokenFile,
        boolean isShared) {

    /** The API server, as a pod reaches it. */
    public static final String POD_URL = "https://kubernetes.default.svc/";

    /** The folder in which a pod has its token and the certificate of its CA. */
    public static final String POD_FILES = "/var/run/secrets/kubernetes.io/serviceaccount/";

    static final String ALL = "*";

    /** Each named namespace costs two requests in each poll. */
    private static final int MAX_NAMESPACES = 256;

    public KubernetesSource {
        namespaces = namespaces.stream().distinct().sorted().toList();
        labels = List.copyOf(labels);
        nodeHosts = List.copyOf(nodeHosts);
        requireValid(namespaces);
        if (!labels.stream().allMatch(label -> label.matches("![\\w./-]+|[\\w./-]+([!=]?=[\\w.-]*)?"))) {
            throw new IllegalArgumentException("label= takes KEY=VALUE, KEY!=VALUE, KEY or !KEY");
        }
        if (!nodeHosts.isEmpty() && !isExternal) {
            throw new IllegalArgumentException("node-host has no effect without addresses=external");
        }
        if (!nodeHosts.stream().allMatch(KubernetesSource::isHost)) {
            throw new IllegalArgumentException("node-host= takes a host name or an IP address, without a port");
        }
    }

    private static void requireValid(List<String> namespaces) {
        if (namespaces.isEmpty()
                || !namespaces.stream().allMatch(name -> name.matches("\\*|[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"))) {
            throw new IllegalArgumentException(
                    "namespace= must name a Kubernetes namespace, in lower-case letters, digits and dashes, or be * for all");
        }
        if (namespaces.size() > 1 && namespaces.contains(ALL)) {
            throw new IllegalArgumentException("namespace=* reads all namespaces; remove it or the names");
        }
        if (namespaces.size() > MAX_NAMESPACES) {
            throw new IllegalArgumentException(
                    "it names more than " + MAX_NAMESPACES + " namespaces; use namespace=* with label=");
        }
    }

    boolean readsSeveralNamespaces() {
        return namespaces.size() > 1 || namespaces.contains(ALL);
    }

    private static boolean isHost(String text) {
        return text.matches("[\\w.-]+") || HostAndPort.ipAddress(text).isPresent();
    }
}
