package io.rollcall.server.cli.remote;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.feature.http.Parameters;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.HostChangeDocument;
import java.time.Duration;

/** Requests about all instances of a host. An action is {@code drain} or {@code undrain}. */
public record HostClient(NodeClient node, String host, boolean allNamespaces) {
    /** A node answers a drain only after its wait for watchers. */
    public static final Duration TIMEOUT = NodeClient.TIMEOUT.plus(Parameters.LONGEST_DRAIN);

    /** Rejects a host name that would change the path of a request, such as one with a slash. */
    public HostClient {
        if (host.replace('.', ' ').isBlank() || host.contains("/")) {
            throw new CommandFailedException(
                    "'" + Words.printable(host) + "' is neither a host name nor an IP address");
        }
    }

    public HostChangeDocument preview(String action) {
        return ask("GET", action, "");
    }

    /** Applies exactly the previewed changes, even if the preview drains an application's last instance. */
    public HostChangeDocument drain(HostChangeDocument preview, Duration wait) {
        long seconds = Math.max(1, Math.min(wait.toSeconds(), Parameters.LONGEST_DRAIN.toSeconds()));
        return ask(
                "POST",
                "drain",
                plan(preview) + "&take-last=" + !preview.lastOf().isEmpty() + "&wait=" + seconds + "s");
    }

    public HostChangeDocument undrain(HostChangeDocument preview) {
        return ask("POST", "undrain", plan(preview));
    }

    private static String plan(HostChangeDocument preview) {
        return "&plan=" + NodeClient.path(preview.plan());
    }

    private HostChangeDocument ask(String method, String action, String parameters) {
        String path = NodeClient.path("hosts", host, action) + "?all-namespaces=" + allNamespaces + parameters;
        return node.as(
                HostChangeDocument.class,
                node.askOrAdvise(method, path, "use rollcall " + action + " APP ID for each instance"));
    }
}
