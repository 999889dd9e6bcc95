package io.rollcall.server.cli;

import io.rollcall.server.platform.config.CommandVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** The options that the commands that ask a node share. They may stand before the name of the command. */
final class SharedOptions {
    private static final String JSON = "--json";

    private SharedOptions() {}

    static boolean isOne(String name) {
        return name.equals(JSON) || isForConnection(name);
    }

    /** Each of these options takes a value. */
    static boolean isForConnection(String name) {
        return Arrays.stream(CommandVariable.values())
                .anyMatch(variable -> variable.option().equals(name));
    }

    /** Moves them behind all other arguments, where the command reads them. What follows {@code --} stays as it is. */
    static List<String> moveBehindCommand(List<String> arguments) {
        int end = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
        List<String> ordered = new ArrayList<>();
        List<String> shared = new ArrayList<>();
        for (Iterator<String> rest = arguments.subList(0, end).iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            (isOne(argument.split("=", 2)[0]) ? shared : ordered).add(argument);
            if (isForConnection(argument) && rest.hasNext()) {
                shared.add(rest.next());
            }
        }
        ordered.addAll(shared);
        ordered.addAll(arguments.subList(end, arguments.size()));
        return ordered;
    }
}
