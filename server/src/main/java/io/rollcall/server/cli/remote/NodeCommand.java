package io.rollcall.server.cli.remote;

import io.rollcall.server.cli.console.JsonOption;
import io.rollcall.server.cli.console.Subcommand;
import picocli.CommandLine.Mixin;

/** A command that asks a node, and prints its result as text or as JSON. */
public abstract class NodeCommand implements Subcommand {
    @Mixin
    protected final NodeOptions at = new NodeOptions();

    @Mixin
    protected final JsonOption json = new JsonOption();
}
