package io.rollcall.server.cli.instances;

import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.remote.HostClient;
import io.rollcall.server.cli.remote.NodeOptions;
import io.rollcall.server.feature.http.Parameters;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Runs the drain or the undrain of a host: the preview, the confirmation, the action and its report. */
record HostChange(HostClient client, NodeOptions at, JsonOption json, Console console, boolean isDryRun) {
    /**
     * The exit code if some instances of the host still need the change. It keeps a script from stopping a host that
     * still gets calls.
     */
    static final int OTHERS_REMAIN = 3;

    private static final String DRAIN = "drain";
    private static final String UNDRAIN = "undrain";

    /** How many previews the command tries while the instances of the host change. */
    private static final int MAX_PREVIEWS = 3;

    HostChange with(HostClient other) {
        return new HostChange(other, at, json, console, isDryRun);
    }

    int undrain() {
        if (isDryRun) {
            return dryRun(UNDRAIN);
        }
        HostChangeDocument result = perform(UNDRAIN, client::undrain);
        report(UNDRAIN, result);
        result.instances().stream()
                .filter(row -> row.has(Step.CHANGE) || row.has(Step.ALREADY))
                .map(HostChangeDocument.Row::instance)
                .filter(instance -> !instance.status().equals("UP") || instance.held())
                .findFirst()
                .ifPresent(
                        instance -> new DeploymentWarnings(console).notInService(instance.app() + " " + instance.id()));
        if (result.lasting() != null && !result.lasting().unconfirmed().isEmpty()) {
            throw CommandFailedException.refused("some nodes may keep the host drained; look at rollcall cluster");
        }
        return exitCode(UNDRAIN, result);
    }

    int drain(boolean takesLast, Duration wait) {
        if (isDryRun) {
            return dryRun(DRAIN);
        }
        HostChangeDocument result;
        Duration left = wait;
        List<HostChangeDocument> previews = new ArrayList<>();
        do {
            Duration atMost = left;
            result = perform(DRAIN, preview -> {
                confirm(preview, takesLast);
                previews.add(preview);
                return client.drain(preview, atMost);
            });
            left = left.minus(Parameters.LONGEST_DRAIN);
        } while (!new DrainReport(result.deliveries().values()).isComplete() && left.toSeconds() > 0);
        report(DRAIN, result);
        recommendMaintenance(previews.get(0));
        DrainReport deliveries = new DrainReport(result.deliveries().values());
        if (!json.isWanted()) {
            deliveries.lines(previews.stream().allMatch(HostChange::isAllHeld)).forEach(console.out()::println);
            if (result.lasting() == null) {
                console.out()
                        .println("A reboot of the host can end this drain. To keep it, use rollcall maintenance on.");
            }
            client.endOfDrain(result)
                    .ifPresent(end -> console.out().println("The drain ends at " + Words.printable(end) + "."));
            console.out().println("To put the host back: " + at.suggest(UNDRAIN, client));
        }
        int exitCode = exitCode(DRAIN, result);
        if (!deliveries.isComplete()) {
            throw CommandFailedException.refused("not all clients know of the drain: " + deliveries.missing()
                    + ". Repeat the command to wait longer");
        }
        requireNoNewInstance(result);
        return exitCode;
    }

    private static boolean isAllHeld(HostChangeDocument preview) {
        long held = preview.instances().stream()
                .filter(row -> row.instance().held())
                .count();
        return held > 0 && held == preview.steps().values().stream().reduce(0, Integer::sum);
    }

    private void recommendMaintenance(HostChangeDocument preview) {
        if (!preview.lastOf().isEmpty()) {
            new DeploymentWarnings(console).noneLives(preview.lastOf());
        } else if (preview.instances().isEmpty()) {
            new DeploymentWarnings(console).emptyHost();
        }
    }

    private int dryRun(String action) {
        HostChangeDocument preview = client.preview(action);
        if (json.isWanted()) {
            console.printJson(preview);
        } else {
            new HostReport(action, preview)
                    .printPreview(console.out(), client.node().namespace());
            console.out().println("This was a dry run, so nothing has changed.");
        }
        warn(action, preview);
        return 0;
    }

    /** Shows the preview and makes its changes. It starts again if the node finds the preview outdated. */
    private HostChangeDocument perform(String action, UnaryOperator<HostChangeDocument> request) {
        for (int previews = 1; ; previews++) {
            HostChangeDocument preview = client.preview(action);
            if (!json.isWanted()) {
                new HostReport(action, preview)
                        .printPreview(console.out(), client.node().namespace());
            }
            try {
                return request.apply(preview);
            } catch (CommandFailedException failed) {
                if (failed.problem() != ProblemCode.PRECONDITION_FAILED || previews == MAX_PREVIEWS) {
                    warn(action, preview);
                    throw failed;
                }
                console.err().println("The instances have changed since the preview. Starting again.");
            }
        }
    }

    private void confirm(HostChangeDocument preview, boolean takesLast) {
        if (takesLast || preview.lastOf().isEmpty()) {
            return;
        }
        Console.Prompt prompt = console.terminal()
                .get()
                .filter(any -> !json.isWanted())
                .orElseThrow(() -> CommandFailedException.refused("the drain would take the last living instance of "
                        + Words.printable(String.join(", ", preview.lastOf()))
                        + ", so nothing was changed; confirm it with --take-last"));
        if (!prompt.ask("Drain the host anyway? [y/N] ").strip().matches("(?i)y|yes")) {
            throw CommandFailedException.refused("the drain was not confirmed, so nothing was changed");
        }
    }

    /** Checks the host again, because a new instance may have registered there while the drain waited for watchers. */
    private void requireNoNewInstance(HostChangeDocument result) {
        HostChangeDocument now;
        try {
            now = client.preview(DRAIN);
        } catch (CommandFailedException failed) {
            if (failed.problem() == ProblemCode.NO_SUCH_HOST) {
                return;
            }
            throw failed;
        }
        if (now.count(Step.CHANGE) > 0 || now.remaining() > result.remaining()) {
            throw CommandFailedException.refused(
                    "an instance on the host has come into service during the drain; repeat the command");
        }
    }

    private void report(String action, HostChangeDocument result) {
        if (json.isWanted()) {
            console.printJson(result);
        } else {
            new HostReport(action, result).printResult(console.out());
        }
        warn(action, result);
    }

    private void warn(String action, HostChangeDocument document) {
        new HostReport(action, document).warnings().forEach(line -> console.err()
                .println("rollcall: " + Words.printable(line)));
    }

    private static int exitCode(String action, HostChangeDocument result) {
        int failed = result.count(Step.FAILED);
        if (failed > 0) {
            throw CommandFailedException.refused("the " + action + " has failed for " + HostReport.instances(failed)
                    + ". The other changes stay, and you can repeat the command");
        }
        boolean staysDrained =
                result.lasting() != null && !result.lasting().staying().isEmpty();
        return result.remaining() > 0 || staysDrained ? OTHERS_REMAIN : 0;
    }
}
