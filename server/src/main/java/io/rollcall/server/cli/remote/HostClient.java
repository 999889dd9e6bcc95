package io.rollcall.server.cli.remote;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.feature.http.Parameters;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.LastingDrainDocument;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Requests about all instances of a host. An action is {@code drain} or {@code undrain}.
 *
 * @param terms the query parameters of a lasting drain; empty for other requests
 */
public record HostClient(NodeClient node, String host, boolean allNamespaces, String terms) {
    /** A node answers a drain only after its wait for watchers. */
    public static final Duration TIMEOUT = NodeClient.TIMEOUT.plus(Parameters.LONGEST_DRAIN);

    /** Rejects a host name that would change the path of a request, such as one with a slash. */
    public HostClient {
        if (host.replace('.', ' ').isBlank() || host.contains("/")) {
            throw new CommandFailedException(
                    "'" + Words.printable(host) + "' is neither a host name nor an IP address");
        }
    }

    public HostClient(NodeClient node, String host, boolean allNamespaces) {
        this(node, host, allNamespaces, "");
    }

    public HostClient lasting(@Nullable String reason, @Nullable Duration length) {
        return new HostClient(
                node,
                host,
                allNamespaces,
                "&lasting=true" + (reason == null ? "" : "&reason=" + NodeClient.path(reason))
                        + (length == null ? "" : "&for=" + length.toSeconds() + "s"));
    }

    /** Returns the lasting drains that apply in the client's namespace; none at a node of an earlier release. */
    private static List<LastingDrainDocument> lastingDrains(NodeClient node) {
        return node.findIfServed("host-drains", LastingDrainDocument.Listing.class).stream()
                .flatMap(listing -> listing.drains().stream())
                .filter(drain -> drain.target().covers(node.namespace()))
                .toList();
    }

    /** Asks when a drain with a time limit ends. Returns nothing for other drains, or if no node answers. */
    public Optional<String> endOfDrain(HostChangeDocument result) {
        HostChangeDocument.Lasting lasting = result.lasting();
        if (lasting == null || !terms.contains("&for=")) {
            return Optional.empty();
        }
        return lastingDrains(node).stream()
                .filter(drain -> drain.host().equals(result.host())
                        && lasting.namespaces().contains(drain.namespace()))
                .findFirst()
                .map(LastingDrainDocument::until);
    }

    public HostChangeDocument preview(String action) {
        HostChangeDocument preview = ask("GET", action, "");
        if (!terms.isEmpty() && preview.lasting() == null) {
            throw new CommandFailedException(
                    node + " runs a release without lasting drains; upgrade all nodes, or leave out --lasting");
        }
        return preview;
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
        String path = NodeClient.path("hosts", host, action) + "?all-namespaces=" + allNamespaces + terms + parameters;
        return node.as(
                HostChangeDocument.class,
                node.askOrAdvise(method, path, "use rollcall " + action + " APP ID for each instance"));
    }
}
