package io.rollcall.server.cli.instances;

import io.rollcall.server.cli.console.Console;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.outages.VerdictDocument;

/** The warnings of the commands that stop calls without the checks of {@code maintenance}. None changes an exit code. */
record DeploymentWarnings(Console console) {
    /** Call it after the change, so that a slow node does not delay the change. */
    void ifNoneLives(NodeClient node, String app) {
        node.findDetail(NodeClient.path("applications", app, "verdict"), VerdictDocument.class)
                .filter(verdict -> verdict.up() == 0)
                .ifPresent(verdict -> console.warn("no healthy instance of " + app
                        + " is left; for deployments, use rollcall maintenance on, which protects the last one"));
    }

    void notInService(String what) {
        console.warn(
                what
                        + " is not in service; for deployments, use rollcall maintenance on and off, which wait for the new process");
    }
}
