package io.rollcall.server.cli.console;

import picocli.CommandLine.Option;

/** The option {@code --json}. */
public final class JsonOption {
    @Option(names = "--json", description = "Prints only JSON on standard output.")
    private boolean wanted;

    public boolean isWanted() {
        return wanted;
    }
}
