package io.rollcall.server.cli.register;

import io.rollcall.client.model.Instance;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.config.checks.CheckSpec;
import java.time.Duration;
import java.util.Map;

/** Warns if the health check of a registration will not run. The registration stands, so the exit code stays 0. */
record CheckWarnings(Console console) {
    private static final Duration POLL = Duration.ofMillis(25);

    /** The node may have to look up the host first. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    void ofEphemeral(Map<String, String> metadata) {
        if (asksForCheck(metadata)) {
            console.warn(
                    "the metadata rollcall.check has an effect only on a persistent entry; --persistent stores one");
        }
    }

    void ofEntry(NodeClient node, Instance entry) {
        String path = "instances/" + NodeClient.path(entry.app(), entry.id());
        long start = console.nanos().getAsLong();
        for (int polls = 0;
                polls < PATIENCE.dividedBy(POLL) && console.since(start).compareTo(PATIENCE) < 0;
                polls++) {
            InstanceDocument.HealthCheck check;
            try {
                check = node.get(path, InstanceDocument.class).check();
            } catch (CommandFailedException failed) {
                break;
            }
            if (check != null && !check.pending()) {
                report(check, entry.metadata());
                return;
            }
            console.sleep(POLL);
        }
        if (asksForCheck(entry.metadata())) {
            console.warn("the node has not said yet whether the health check can run; ask it with rollcall get");
        }
    }

    private void report(InstanceDocument.HealthCheck check, Map<String, String> metadata) {
        boolean cannotRun = switch (check.standing()) {
            case "REFUSED", "BROKEN" -> true;
            case "UNCHECKED" -> asksForCheck(metadata);
            default -> false;
        };
        if (!cannotRun) {
            return;
        }
        console.warn(
                "the health check cannot run, so the entry stays UP whatever happens to its target: " + check.says());
    }

    /** The value {@code none} also turns off crash detection, so it has an effect on every instance. */
    private static boolean asksForCheck(Map<String, String> metadata) {
        return metadata.keySet().stream().anyMatch(CheckSpec::isSetting)
                && !"none".equalsIgnoreCase(metadata.get("rollcall.check"));
    }
}
