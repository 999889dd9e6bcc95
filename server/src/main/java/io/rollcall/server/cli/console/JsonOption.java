package io.rollcall.server.cli.console;

import picocli.CommandLine.Option;

/** The option {@code --json}. */
public final class JsonOption {
    @Option(names = "--json", description = "Prints JSON and nothing else.")
    private boolean wanted;

    public boolean isWanted() {
        return wanted;
    }
}
