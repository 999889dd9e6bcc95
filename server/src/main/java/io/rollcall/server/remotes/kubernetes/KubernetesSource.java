package io.rollcall.server.remotes.kubernetes;

import io.rollcall.client.model.HostAndPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options of a Kubernetes remote. The constructor throws {@link IllegalArgumentException} for a wrong option.
 *
 * @param labels the requirements of a label selector, all of which a Service must meet
 * @param isExternal whether callers get load balancers and node ports in place of pods
 */
public record KubernetesSource(
        String namespace, List<String> labels, boolean isExternal, List<String> nodeHosts, Optional<Path> tokenFile) {

    /** The API server, as a pod reaches it. */
    public static final String POD_URL = "https://kubernetes.default.svc/";

    /** The folder in which a pod has its token and the certificate of its CA. */
    public static final String POD_FILES = "/var/run/secrets/kubernetes.io/serviceaccount/";

    public KubernetesSource {
        labels = List.copyOf(labels);
        nodeHosts = List.copyOf(nodeHosts);
        if (!namespace.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw new IllegalArgumentException(
                    "namespace= must name one Kubernetes namespace, in lower-case letters, digits and dashes");
        }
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

    private static boolean isHost(String text) {
        return text.matches("[\\w.-]+") || HostAndPort.ipAddress(text).isPresent();
    }
}
